package io.throughline.conformance;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.stream.Collectors.joining;

import com.hazelcast.core.Offloadable;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Random calls on one key, with lifetimes. The grid gets them all at once, so that they share commits. Stock members get them one by one. */
final class Burst {

    /** The members run in this JVM. */
    private static final Semaphore GATE = new Semaphore(0);

    private record Part(String text, Function<IMap<Object, Object>, CompletionStage<?>> send) {}

    /** Holds its partition's queue. */
    private record Gate() implements EntryProcessor<Object, Object, Boolean>, Offloadable {
        @Override
        public Boolean process(Map.Entry<Object, Object> entry) {
            GATE.acquireUninterruptibly();
            return true;
        }

        @Override
        public String getExecutorName() {
            return OFFLOADABLE_EXECUTOR;
        }
    }

    record SetFor(Values values, String text, int hours) implements EntryProcessor<Object, Object, String> {
        @Override
        public String process(Map.Entry<Object, Object> entry) {
            return Values.describe(((ExtendedMapEntry<Object, Object>) entry).setValue(values.of(text), hours, HOURS));
        }
    }

    private record SetKeepingEnd(Values values, String text) implements EntryProcessor<Object, Object, String> {
        @Override
        public String process(Map.Entry<Object, Object> entry) {
            return Values.describe(
                    ((ExtendedMapEntry<Object, Object>) entry).setValueWithoutChangingExpiryTime(values.of(text)));
        }
    }

    private final Object key;
    private final List<Part> parts;

    Burst(RandomGenerator random, Setup setup, Object key) {
        this.key = key;
        this.parts = Stream.generate(() -> part(random, setup, key))
                .limit(random.nextInt(2, 10))
                .toList();
    }

    /** A time of 0 means none, and a negative one means the map's. */
    private static Part part(RandomGenerator random, Setup setup, Object key) {
        Values values = setup.values();
        String text = "b" + random.nextInt(1000);
        Object value = values.of(text);
        int ttl = List.of(-1, 0, 2, 6).get(random.nextInt(4));
        int idle = List.of(-1, 0, 3).get(random.nextInt(3));
        String arguments = "(" + text + ", " + ttl + ", " + idle + ")";

        List<Part> parts = new ArrayList<>();
        parts.add(new Part("put(" + text + ")", map -> map.putAsync(key, value)));
        parts.add(new Part("put" + arguments, map -> map.putAsync(key, value, ttl, HOURS, idle, HOURS)));
        parts.add(new Part("set" + arguments, map -> map.setAsync(key, value, ttl, HOURS, idle, HOURS)));
        // A member's read of its own backup does not wait for the writes before it.
        if (setup.memory() != Setup.Memory.READ_BACKUPS) {
            parts.add(new Part("get", map -> map.getAsync(key)));
        }
        Stream.of(
                        new SetFor(values, text, ttl),
                        new SetKeepingEnd(values, text),
                        new RandomCalls.Append(values),
                        new RandomCalls.Remove(),
                        new RandomCalls.Read())
                .forEach(
                        processor -> parts.add(new Part(processor.toString(), map -> map.submitToKey(key, processor))));
        return parts.get(random.nextInt(parts.size()));
    }

    RandomCalls.Call<IMap<Object, Object>> oneByOne() {
        return call(map ->
                parts.stream().map(part -> answer(part.send().apply(map))).collect(joining("; ")));
    }

    RandomCalls.Call<IMap<Object, Object>> queued() {
        return call(map -> {
            map.submitToKey(key, new Gate());
            List<CompletionStage<?>> sent = parts.stream()
                    .<CompletionStage<?>>map(part -> part.send().apply(map))
                    .toList();
            // This call does not wait in the queue, and arrives after the others.
            map.isLocked(key);
            GATE.release();
            return sent.stream().map(Burst::answer).collect(joining("; "));
        });
    }

    private RandomCalls.Call<IMap<Object, Object>> call(RandomCalls.Action<IMap<Object, Object>> action) {
        String text =
                parts.stream().map(Part::text).collect(joining("; ", "burst on " + Values.describe(key) + ": ", ""));
        return new RandomCalls.Call<>(text, List.of(key), action);
    }

    private static String answer(CompletionStage<?> sent) {
        return Values.describe(sent.toCompletableFuture().join());
    }
}
