package io.throughline.torture.clients;

import io.throughline.client.Decision;
import io.throughline.client.Reading;
import io.throughline.client.ResilientKeyedMap;
import io.throughline.client.ServedBy;
import io.throughline.torture.format.KeyTexts;
import io.throughline.torture.format.ValueTexts;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;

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
        if (request.call() == Call.GET_ALL || request.call() == Call.GET_ALL_DIRECT) {
            return getAll(request);
        } else if (request.call() == Call.PUT_ALL || request.call() == Call.PUT_ALL_DIRECT) {
            return putAll(request);
        }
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

    @Override
    public Supplier<Done> send(Request request) {
        String name = request.key();
        Object key = KeyTexts.key(name);
        Action asked = request.action();
        if (asked instanceof Action.Get) {
            CompletionStage<Reading<Object>> get = map.getAsync(key);
            return () -> {
                Reading<Object> reading = join(get);
                return done(name, new Action.Get(ValueTexts.text(reading.value())), reading.servedBy());
            };
        }
        CompletionStage<ServedBy> write =
                asked instanceof Action.Put put ? map.putAsync(key, values.value(put.value())) : map.removeAsync(key);
        return () -> done(name, asked, join(write));
    }

    private static <T> T join(CompletionStage<T> sent) {
        try {
            return sent.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private Done getAll(Request request) {
        List<Object> keys =
                request.actions().keySet().stream().map(KeyTexts::key).toList();
        Map<Object, Reading<Object>> readings =
                request.call() == Call.GET_ALL ? map.getAll(keys) : map.getAllDirect(keys);
        Map<String, Action> seen = new HashMap<>();
        for (String name : request.actions().keySet()) {
            Reading<Object> reading =
                    Objects.requireNonNull(readings.get(KeyTexts.key(name)), "no reading for key " + name);
            seen.put(name, new Action.Get(ValueTexts.text(reading.value())));
        }
        return new Done(seen, readings.values().stream().anyMatch(reading -> reading.servedBy() == ServedBy.SHARD));
    }

    private Done putAll(Request request) {
        Map<Object, Object> entries = new HashMap<>();
        request.actions()
                .forEach((name, put) -> entries.put(KeyTexts.key(name), values.value(((Action.Put) put).value())));
        Map<Object, ServedBy> served = request.call() == Call.PUT_ALL ? map.putAll(entries) : map.putAllDirect(entries);
        return new Done(
                request.actions(),
                true,
                request.actions().keySet().stream()
                        .filter(name -> served.get(KeyTexts.key(name)) == ServedBy.CACHE)
                        .collect(Collectors.toSet()));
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
