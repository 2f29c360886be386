package io.throughline.conformance;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import com.hazelcast.aggregation.Aggregators;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.QueryCache;
import com.hazelcast.projection.Projections;
import com.hazelcast.query.PagingPredicate;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import com.hazelcast.transaction.HazelcastXAResource;
import com.hazelcast.transaction.TransactionContext;
import com.hazelcast.transaction.TransactionOptions;
import com.hazelcast.transaction.TransactionOptions.TransactionType;
import com.hazelcast.transaction.TransactionalMap;
import com.hazelcast.transaction.impl.xa.SerializableXID;
import io.throughline.mapstore.XaResources;
import io.throughline.mapstore.hazelcast.access.Evictor;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** Makes the calls of one scenario. They depend only on the seed and on the entries of the stock members. Not thread-safe. */
final class RandomCalls {

    /** @param keys empty for a call on the whole map */
    record Call<T>(String text, List<Object> keys, Action<T> action) {

        /** Returns the described answer, or the exception's class, followed by its message on further lines. */
        String answerOf(T target) {
            try {
                return Values.describe(action.on(target));
            } catch (RuntimeException | XAException failure) {
                return "throws " + failure.getClass().getSimpleName() + "\n" + failure.getMessage();
            }
        }
    }

    interface Action<T> {
        @Nullable
        Object on(T target) throws XAException;
    }

    /** Calls with the same arguments, of which one will be made. */
    private final class Choice<T> {

        private final List<Call<T>> calls = new ArrayList<>();
        private final List<Object> touched;

        Choice(List<Object> touched) {
            this.touched = touched;
        }

        void ask(String name, Action<T> action, Object... arguments) {
            calls.add(new Call<>(
                    Stream.of(arguments).map(Values::describe).collect(joining(", ", name + "(", ")")),
                    touched,
                    action));
        }

        void tell(String name, Consumer<T> action, Object... arguments) {
            ask(
                    name,
                    target -> {
                        action.accept(target);
                        return "done";
                    },
                    arguments);
        }

        Call<T> any() {
            return pick(calls);
        }
    }

    record Append(Values values) implements EntryProcessor<Object, Object, String>, BiFunction<Object, Object, Object> {
        @Override
        public String process(Map.Entry<Object, Object> entry) {
            return Values.describe(entry.setValue(apply(entry.getKey(), entry.getValue())));
        }

        @Override
        public Object apply(Object key, @Nullable Object value) {
            return values.of((value == null ? "" : values.textOf(value)) + "+");
        }
    }

    record Remove() implements EntryProcessor<Object, Object, String> {
        @Override
        public String process(Map.Entry<Object, Object> entry) {
            return Values.describe(entry.setValue(null));
        }
    }

    record Read() implements EntryProcessor<Object, Object, String>, ReadOnly {
        @Override
        public String process(Map.Entry<Object, Object> entry) {
            return Values.describe(entry.getValue());
        }

        @Override
        public @Nullable EntryProcessor<Object, Object, String> getBackupProcessor() {
            return null;
        }
    }

    private record Contains(Values values, String part) implements Predicate<Object, Object> {
        @Override
        public boolean apply(Map.Entry<Object, Object> entry) {
            return values.textOf(entry.getValue()).contains(part);
        }
    }

    private record ByKey() implements Comparator<Map.Entry<Object, Object>>, Serializable {
        @Override
        public int compare(Map.Entry<Object, Object> one, Map.Entry<Object, Object> other) {
            return Values.describe(one.getKey()).compareTo(Values.describe(other.getKey()));
        }
    }

    private final RandomGenerator random;
    private final Setup setup;
    private final Values values;
    private final List<Object> keys;
    private final IMap<Object, Object> stock;

    RandomCalls(RandomGenerator random, Setup setup, List<Object> keys, IMap<Object, Object> stock) {
        this.random = random;
        this.setup = setup;
        this.values = setup.values();
        this.keys = keys;
        this.stock = stock;
    }

    Call<HazelcastInstance> next() {
        if (random.nextInt(3) == 0) {
            return aboutMemory();
        }
        int kind = random.nextInt(setup.transactions() == Setup.Transactions.NONE ? 10 : 12);
        if (kind >= 10) {
            return transaction();
        }
        return onMap(kind < 5 ? onOneKey() : kind < 7 ? onSomeKeys() : onWholeMap());
    }

    private Call<HazelcastInstance> onMap(Call<IMap<Object, Object>> call) {
        return new Call<>(call.text(), call.keys(), hazelcast -> call.action().on(hazelcast.getMap(stock.getName())));
    }

    /** Returns a call that takes entries out of memory. Only the grid gets it. */
    Call<IMap<Object, Object>> eviction(Cluster grid) {
        boolean rowsStay = IntendedDifference.ROWS_STAY.appliesTo(setup);
        if (random.nextInt(4) == 0) {
            Choice<IMap<Object, Object>> all = new Choice<>(List.of());
            all.tell("drop all copies", rowsStay ? IMap::evictAll : map -> grid.dropCopies(map.getName()));
            return all.any();
        }
        Object key = pick(keys);
        Choice<IMap<Object, Object>> calls = new Choice<>(List.of(key));
        calls.ask(
                "drop the copy",
                map -> Evictor.of(grid.member(0)).evict(map.getName(), key).join(),
                key);
        if (rowsStay) {
            calls.ask("drop the copy by evict", map -> map.evict(key), key);
        }
        return calls.any();
    }

    /** Returns a call that writes with a lifetime, for a map that must refuse it. */
    Call<HazelcastInstance> withLifetime() {
        Object key = pick(keys);
        Object value = values.of(text());
        EntryProcessor<Object, Object, String> processor = new Burst.SetFor(values, text(), 1);
        Choice<IMap<Object, Object>> calls = new Choice<>(List.of(key));
        calls.ask("put", map -> map.put(key, value, 1, HOURS), key, value, "1 h");
        calls.tell("set", map -> map.set(key, value, 0, HOURS, 1, HOURS), key, value, "idle 1 h");
        calls.ask("setTtl", map -> map.setTtl(key, 1, HOURS), key, "1 h");
        calls.ask("executeOnKey", map -> map.executeOnKey(key, processor), key, processor);
        calls.ask("executeOnKeys", map -> map.executeOnKeys(Set.of(key), processor), key, processor);
        if (stock.getEntryView(key) == null) {
            calls.ask("putIfAbsent", map -> map.putIfAbsent(key, value, 1, HOURS), key, value, "1 h");
        }
        if (setup.transactions() == Setup.Transactions.NONE || random.nextInt(4) > 0) {
            return onMap(calls.any());
        }
        Choice<TransactionalMap<Object, Object>> steps = new Choice<>(List.of(key));
        steps.ask("put", map -> map.put(key, value, 1, HOURS), key, value, "1 h");
        return transaction(List.of(key), List.of(steps.any()), true);
    }

    /** Returns one of the calls that concern only memory in a map with an ordinary {@code MapStore}. */
    private Call<HazelcastInstance> aboutMemory() {
        Object key = pick(keys);
        return switch (random.nextInt(10)) {
            case 0, 1 -> onWholeMemory(key);
            case 2, 3, 4 ->
                onMap(new Call<>(
                        "getEntryView of each key",
                        List.of(),
                        map -> keys.stream()
                                .map(each -> describe(map.getEntryView(each)))
                                .collect(joining("; "))));
            default -> onMap(withTimes(key));
        };
    }

    private Call<HazelcastInstance> onWholeMemory(Object key) {
        String name = stock.getName();
        String cache = "cache" + random.nextLong();
        Predicate<Object, Object> filter = predicate();
        Choice<HazelcastInstance> calls = new Choice<>(List.of());
        if (!IntendedDifference.ROWS_STAY.appliesTo(setup)) {
            calls.tell(
                    "evictAll with a lock",
                    hazelcast -> whileLocked(key, hazelcast.getMap(name), hazelcast.getMap(name)::evictAll),
                    key);
        }
        // The two clusters assign their partitions differently.
        calls.ask(
                "localKeySet of all members",
                hazelcast -> Cluster.membersOf(hazelcast)
                        .flatMap(member -> member.getMap(name).localKeySet(filter).stream())
                        .toList(),
                filter);
        calls.ask(
                "localValues of all members",
                hazelcast -> Cluster.membersOf(hazelcast)
                        .flatMap(member -> member.getMap(name).localValues(filter).stream())
                        .toList(),
                filter);
        calls.ask(
                "a new query cache",
                hazelcast -> entriesOnce(hazelcast.getMap(name).getQueryCache(cache, filter, true)),
                filter);
        return calls.any();
    }

    private static String entriesOnce(QueryCache<Object, Object> cache) {
        try {
            return Values.describe(cache.entrySet());
        } finally {
            cache.destroy();
        }
    }

    /** A time of 0 means none, and a negative one means the map's. */
    private Call<IMap<Object, Object>> withTimes(Object key) {
        Object value = values.of(text());
        int ttl = hours(pick(List.of(-1, 0, 2, 6)));
        int idle = hours(pick(List.of(-1, 0, 3)));
        Choice<IMap<Object, Object>> calls = new Choice<>(List.of(key));
        calls.ask("put", map -> map.put(key, value, ttl, HOURS, idle, HOURS), key, value, ttl, idle);
        calls.ask("putIfAbsent", map -> map.putIfAbsent(key, value, ttl, HOURS, idle, HOURS), key, value, ttl, idle);
        calls.tell("set", map -> map.set(key, value, ttl, HOURS), key, value, ttl);
        if (!IntendedDifference.ROWS_STAY.appliesTo(setup)) {
            calls.ask("evict", map -> map.evict(key), key);
            calls.tell(
                    "putTransient",
                    map -> map.putTransient(key, value, ttl, HOURS, idle, HOURS),
                    key,
                    value,
                    ttl,
                    idle);
        }
        if (!IntendedDifference.SET_TTL.appliesTo(setup)) {
            calls.ask("setTtl", map -> map.setTtl(key, ttl, HOURS), key, ttl);
        }
        if (IntendedDifference.NO_LIFETIMES.appliesTo(setup)) {
            return calls.any();
        }
        boolean byIdling = random.nextInt(5) == 0; // That takes the grid half a second.
        calls.tell(
                byIdling ? "set and let idle" : "set and let expire",
                map -> {
                    map.set(key, value, byIdling ? 0 : 1, MILLISECONDS, byIdling ? 1 : 0, MILLISECONDS);
                    await().pollInSameThread()
                            .pollInterval(Duration.ofMillis(10))
                            .atMost(Cluster.NEVER)
                            .until(() -> map.getEntryView(key) == null);
                },
                key,
                value);
        return calls.any();
    }

    /** Returns no lifetime where the map would refuse one. */
    private int hours(int wanted) {
        return IntendedDifference.NO_LIFETIMES.appliesTo(setup) ? Math.min(wanted, 0) : wanted;
    }

    private static String describe(@Nullable EntryView<Object, Object> view) {
        return view == null
                ? "absent"
                : Values.describe(view.getValue()) + ", ttl " + view.getTtl() + ", idle " + view.getMaxIdle() + ", "
                        + describeEnd(view.getExpirationTime());
    }

    /** All lasting times are whole hours, and a scenario takes minutes at most. */
    static String describeEnd(long end) {
        return end == Long.MAX_VALUE
                ? "endless"
                : Duration.ofMillis(end - System.currentTimeMillis())
                                .plusMinutes(30)
                                .toHours() + " h left";
    }

    private Call<IMap<Object, Object>> onOneKey() {
        Object key = pick(keys);
        Object value = values.of(text());
        int ttl = hours(1);
        Object tried = values.of(text() + EventLog.BY_TRY_PUT);
        Object old = likelyValueOf(key);
        EntryProcessor<Object, Object, String> processor = processor();
        Choice<IMap<Object, Object>> calls = new Choice<>(List.of(key));
        calls.ask("get", map -> map.get(key), key);
        calls.ask("getAsync", map -> map.getAsync(key).toCompletableFuture().join(), key);
        calls.ask("containsKey", map -> map.containsKey(key), key);
        calls.ask("put", map -> map.put(key, value), key, value);
        calls.ask("put", map -> map.put(key, value, ttl, HOURS), key, value, ttl);
        calls.ask("tryPut", map -> map.tryPut(key, tried, 1, HOURS), key, tried);
        calls.tell("set", map -> map.set(key, value), key, value);
        calls.ask("putIfAbsent", map -> map.putIfAbsent(key, value), key, value);
        calls.ask("replace", map -> map.replace(key, value), key, value);
        calls.ask("replace", map -> map.replace(key, old, value), key, old, value);
        calls.ask("remove", map -> map.remove(key), key);
        calls.ask("remove", map -> map.remove(key, old), key, old);
        calls.ask(
                "deleteAsync", map -> map.deleteAsync(key).toCompletableFuture().join(), key);
        calls.ask("tryRemove", map -> map.tryRemove(key, 1, HOURS), key);
        calls.tell("delete", map -> map.delete(key), key);
        calls.ask("executeOnKey", map -> map.executeOnKey(key, processor), key, processor);
        if (!IntendedDifference.SET_TTL.appliesTo(setup)) {
            calls.ask("setTtl", map -> map.setTtl(key, ttl, HOURS), key, ttl);
        }
        // A client repeats get and replace until they agree. With brackets they never do, on stock members either.
        if (setup.embedded() || setup.interceptor() != Interceptor.BRACKETS) {
            calls.ask("compute", map -> map.compute(key, new Append(values)), key);
            calls.ask("merge", map -> map.merge(key, value, new Append(values)), key, value);
        }
        return calls.any();
    }

    private Call<IMap<Object, Object>> onSomeKeys() {
        Set<Object> some =
                new LinkedHashSet<>(Stream.generate(() -> pick(keys)).limit(5).toList());
        Map<Object, Object> entries = new LinkedHashMap<>();
        some.forEach(key -> entries.put(key, values.of(text())));
        EntryProcessor<Object, Object, String> processor = processor();
        Choice<IMap<Object, Object>> calls = new Choice<>(List.copyOf(some));
        calls.ask("getAll", map -> map.getAll(some), some);
        calls.tell("putAll", map -> map.putAll(entries), entries);
        calls.tell("setAll", map -> map.setAll(entries), entries);
        calls.ask("executeOnKeys", map -> map.executeOnKeys(some, processor), some, processor);
        return calls.any();
    }

    private Call<IMap<Object, Object>> onWholeMap() {
        Object key = pick(keys);
        Object value = likelyValueOf(key);
        Predicate<Object, Object> filter = predicate();
        EntryProcessor<Object, Object, String> processor = processor();
        Choice<IMap<Object, Object>> calls = new Choice<>(List.of());
        calls.ask("size", IMap::size);
        calls.ask("isEmpty", IMap::isEmpty);
        calls.ask("containsValue", map -> map.containsValue(value), value);
        calls.ask("entrySet", IMap::entrySet);
        calls.ask("iterator", map -> (Iterable<Map.Entry<Object, Object>>) () -> map.iterator(3));
        calls.ask("keySet", map -> map.keySet(filter), filter);
        calls.ask("values", map -> map.values(filter), filter);
        calls.ask(
                "entrySet of a partition",
                map -> map.entrySet(Predicates.partitionPredicate(key, filter)),
                key,
                filter);
        calls.ask("entrySet of the second page", map -> map.entrySet(secondPage(filter)), filter);
        calls.ask("count", map -> map.aggregate(Aggregators.count(), filter), filter);
        calls.ask("project", map -> map.project(Projections.singleAttribute(values.attribute()), filter), filter);
        calls.ask("executeOnEntries", map -> map.executeOnEntries(processor), processor);
        calls.ask("executeOnEntries", map -> map.executeOnEntries(processor, filter), processor, filter);
        calls.tell("removeAll", map -> map.removeAll(filter), filter);
        calls.tell("replaceAll", map -> map.replaceAll(new Append(values)));
        calls.tell("clear with a lock", map -> whileLocked(key, map, map::clear), key);
        if (IntendedDifference.LARGE_INTEGERS.appliesTo(setup)) {
            // No index and no writing call reads this attribute.
            calls.ask("keySet", map -> map.keySet(Predicates.greaterThan(Values.ID, 2)), "id>2");
            calls.ask("max", map -> map.aggregate(Aggregators.longMax(Values.ID)), Values.ID);
        }
        return calls.any();
    }

    private static Predicate<Object, Object> secondPage(Predicate<Object, Object> filter) {
        PagingPredicate<Object, Object> paging = Predicates.pagingPredicate(filter, new ByKey(), 2);
        paging.nextPage();
        return paging;
    }

    private static void whileLocked(Object key, IMap<Object, Object> map, Runnable call) {
        map.lock(key);
        call.run();
        map.unlock(key);
    }

    /** A thread can have only one transaction at a time, so a whole transaction is one call. */
    private Call<HazelcastInstance> transaction() {
        List<Object> pair = List.of(pick(keys), pick(keys));
        Set<Object> used = new HashSet<>();
        List<Call<TransactionalMap<Object, Object>>> steps = new ArrayList<>();
        for (int left = random.nextInt(1, 6); left > 0; left--) {
            Object key = pick(pair);
            steps.add(inTransaction(key, used.add(key)));
        }
        steps.add(new Call<>("size()", List.of(), TransactionalMap::size));
        return transaction(pair, steps, random.nextInt(5) > 0);
    }

    private Call<HazelcastInstance> transaction(
            List<Object> touched, List<Call<TransactionalMap<Object, Object>>> steps, boolean commits) {
        return new Call<>(
                steps.stream().map(Call::text).collect(joining("; ", "begin; ", commits ? "; commit" : "; rollback")),
                touched,
                hazelcast -> transact(
                        hazelcast,
                        commits,
                        context -> steps.stream()
                                .map(step -> step.answerOf(context.getMap(stock.getName())))
                                .collect(joining("; "))));
    }

    private String transact(HazelcastInstance hazelcast, boolean commits, Function<TransactionContext, String> steps)
            throws XAException {
        if (setup.transactions() == Setup.Transactions.XA) {
            HazelcastXAResource resource = XaResources.of(hazelcast);
            Xid id = new SerializableXID(1, UUID.randomUUID().toString().getBytes(UTF_8), new byte[1]);
            resource.start(id, XAResource.TMNOFLAGS);
            String answers = steps.apply(resource.getTransactionContext());
            resource.end(id, XAResource.TMSUCCESS);
            resource.prepare(id);
            if (commits) {
                resource.commit(id, false);
            } else {
                resource.rollback(id);
            }
            return answers;
        }
        TransactionContext context = hazelcast.newTransactionContext(new TransactionOptions()
                .setTransactionType(TransactionType.valueOf(setup.transactions().name())));
        context.beginTransaction();
        String answers = steps.apply(context);
        if (commits) {
            context.commitTransaction();
        } else {
            context.rollbackTransaction();
        }
        return answers;
    }

    private Call<TransactionalMap<Object, Object>> inTransaction(Object key, boolean firstUse) {
        Object value = values.of(text());
        Object old = likelyValueOf(key);
        Predicate<Object, Object> filter = predicate();
        Choice<TransactionalMap<Object, Object>> calls = new Choice<>(List.of(key));
        if (firstUse || !IntendedDifference.OWN_LOCKS.appliesTo(setup)) {
            calls.ask("get", map -> map.get(key), key);
            calls.ask("containsKey", map -> map.containsKey(key), key);
        }
        calls.tell("set", map -> map.set(key, value), key, value);
        calls.tell("delete", map -> map.delete(key), key);
        calls.ask("values", map -> map.values(filter), filter);
        if (!IntendedDifference.OWN_KEYS.appliesTo(setup)) {
            calls.ask("keySet", TransactionalMap::keySet); // With a predicate, that difference applies to all keys.
        }
        if (!IntendedDifference.LOCKING_READS.appliesTo(setup)) {
            calls.ask("getForUpdate", map -> map.getForUpdate(key), key);
            calls.ask("put", map -> map.put(key, value, hours(1), HOURS), key, value, hours(1));
            calls.ask("remove", map -> map.remove(key), key);
            calls.ask("remove", map -> map.remove(key, old), key, old);
            if (firstUse || !IntendedDifference.OWN_WRITES.appliesTo(setup)) {
                calls.ask("putIfAbsent", map -> map.putIfAbsent(key, value), key, value);
                calls.ask("replace", map -> map.replace(key, value), key, value);
                calls.ask("replace", map -> map.replace(key, old, value), key, old, value);
            }
        }
        return calls.any();
    }

    private EntryProcessor<Object, Object, String> processor() {
        return pick(List.of(new Append(values), new Append(values), new Remove(), new Read()));
    }

    private Predicate<Object, Object> predicate() {
        String text = values.textOf(likelyValueOf(pick(keys)));
        return switch (random.nextInt(values == Values.BYTES ? 2 : 6)) {
            case 0 -> Predicates.alwaysTrue();
            case 1 -> new Contains(values, Integer.toString(random.nextInt(10)));
            case 2 -> Predicates.equal(values.attribute(), text);
            case 3 -> Predicates.greaterEqual(values.attribute(), text);
            case 4 -> Predicates.like(values.attribute(), "%+%");
            default -> Predicates.not(predicate());
        };
    }

    /** Returns the key's stored value, the value that a get returns, or another one. */
    private Object likelyValueOf(Object key) {
        EntryView<Object, Object> entry = stock.getEntryView(key);
        if (entry == null || random.nextInt(4) == 0) {
            return values.of(text());
        }
        return random.nextBoolean() ? entry.getValue() : Objects.requireNonNull(stock.get(key));
    }

    private String text() {
        return "v" + random.nextInt(1000);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
