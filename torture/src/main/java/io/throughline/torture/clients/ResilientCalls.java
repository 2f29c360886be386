package io.throughline.torture.clients;

import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.client.ServedBy;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.Map;

/** The resilient map. It has no entry processors. */
public final class ResilientCalls implements GridCalls {

    private final ResilientKeyedMap<Object, Object> map;
    private final ValueTexts values;

    public ResilientCalls(ResilientKeyedMap<Object, Object> map, ValueTexts values) {
        this.map = map;
        this.values = values;
    }

    @Override
    public Done call(Request request) {
        String name = request.key();
        Object key = KeyTexts.key(name);
        Action asked = request.action();
        if (asked instanceof Action.Get) {
            Reading<Object> reading = map.get(key);
            return done(name, new Action.Get(ValueTexts.text(reading.value())), reading.servedBy());
        } else if (asked instanceof Action.Put put) {
            Object value = values.value(put.value());
            return done(
                    name,
                    put,
                    put.ttlMillis() == Action.PERMANENT
                            ? map.put(key, value)
                            : map.put(key, value, Duration.ofMillis(put.ttlMillis())));
        } else if (asked instanceof Action.Remove) {
            return done(name, asked, map.remove(key));
        } else if (asked instanceof Action.ReplaceIfSame replace) {
            Decision<Object> decision = decided(key, replace);
            return done(name, replace.answered(decision.applied()), decision.servedBy());
        }
        throw new IllegalArgumentException("the resilient map can't do " + asked);
    }

    private Decision<Object> decided(Object key, Action.ReplaceIfSame replace) {
        String expected = replace.expected();
        Object value = values.value(replace.value());
        if (replace.ttlMillis() != Action.PERMANENT) {
            return map.putIfAbsent(key, value, Duration.ofMillis(replace.ttlMillis()));
        }
        return expected == null ? map.putIfAbsent(key, value) : map.replace(key, values.stored(key, expected), value);
    }

    private static Done done(String key, Action action, ServedBy servedBy) {
        return new Done(Map.of(key, action), servedBy == ServedBy.SHARD);
    }

    @Override
    public boolean mayGoDirectly() {
        return true;
    }
}
