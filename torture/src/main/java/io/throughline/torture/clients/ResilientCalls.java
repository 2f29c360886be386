package io.throughline.torture.clients;

import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientMap;
import io.throughline.client.ServedBy;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.util.Map;

/** The resilient map. It has no entry processors. */
public final class ResilientCalls implements GridCalls {

    private final ResilientMap<String> map;

    public ResilientCalls(ResilientMap<String> map) {
        this.map = map;
    }

    @Override
    public Done call(Request request) {
        String key = request.key();
        Action asked = request.action();
        if (asked instanceof Action.Get) {
            Reading<String> reading = map.get(key);
            return done(key, new Action.Get(reading.value()), reading.servedBy());
        } else if (asked instanceof Action.Put put) {
            return done(key, put, map.put(key, put.value()));
        } else if (asked instanceof Action.Remove) {
            return done(key, asked, map.remove(key));
        } else if (asked instanceof Action.ReplaceIfSame replace) {
            Decision<String> decision = decided(key, replace);
            return done(
                    key,
                    new Action.ReplaceIfSame(replace.expected(), replace.value(), decision.applied()),
                    decision.servedBy());
        }
        throw new IllegalArgumentException("the resilient map can't do " + asked);
    }

    private Decision<String> decided(String key, Action.ReplaceIfSame replace) {
        String expected = replace.expected();
        return expected == null ? map.putIfAbsent(key, replace.value()) : map.replace(key, expected, replace.value());
    }

    private static Done done(String key, Action action, ServedBy servedBy) {
        return new Done(Map.of(key, action), servedBy == ServedBy.SHARD);
    }

    @Override
    public boolean mayGoDirectly() {
        return true;
    }
}
