package io.throughline.cli.audit;

import com.hazelcast.client.HazelcastClientNotActiveException;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.PartitionPredicate;
import com.hazelcast.query.Predicate;
import com.hazelcast.query.Predicates;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.node.RawEntries;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.PlainObjects;
import io.throughline.mapstore.table.HeldValue;
import io.throughline.mapstore.table.Table;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the members hold of some partitions, as their owners have it; a client can't reach backups. A query looks at memory
 * alone: it loads nothing, leaves each entry's life as it is, skips expired ones, and doesn't queue behind a store of its
 * partition (Hazelcast 5.7, PartitionScanRunner, QueryOperation and QueryPartitionOperation). Its predicates are Hazelcast's own, which a
 * member knows without Java serialization. Thread-safe.
 */
final class MemberEntries {

    private static final String KEY = "__key";

    /**
     * An entry in memory. Keys of two types can have the same text.
     *
     * @param bytes of its key and value, as they were sent
     */
    record Held(String key, HeldValue value, long bytes) {}

    private final Table table;
    private final Evictor evictor;
    private final RawEntries entries;
    private final Serialization serialization;
    private final PartitionService partitions;
    private final boolean withBeginning;
    private final Map<Integer, String> keyOfPartition;

    MemberEntries(HazelcastInstance client, Table table, int partitionCount, boolean withBeginning) {
        this.table = table;
        this.evictor = Evictor.of(client);
        this.entries = new RawEntries(client, client.getMap(table.map()));
        this.serialization = Serialization.of(client);
        this.partitions = client.getPartitionService();
        this.withBeginning = withBeginning;
        this.keyOfPartition = keys(partitionCount);
    }

    /** A partition is named by a key in it. */
    private Map<Integer, String> keys(int partitionCount) {
        Map<Integer, String> keys = new LinkedHashMap<>();
        for (int number = 0; keys.size() < partitionCount; number++) {
            String key = String.valueOf(number);
            keys.putIfAbsent(partitions.getPartition(key).getPartitionId(), key);
        }
        return keys;
    }

    /** {@code putTransient} can leave a key of any type or spelling in memory. It has no row, and is treated as its text. */
    private Object parse(String key) {
        return Serialization.forHazelcast(table.keyType()
                .find(key)
                .map(Key::toObject)
                .filter(found -> !(found instanceof String))
                .orElse(key));
    }

    /** Gives the object as the map's format has it. Objects of other classes stay serialized. */
    private static Object inFormat(boolean serialized, Serialized object) {
        return serialized ? object : PlainObjects.deserialize(object).orElse(object);
    }

    private Object valueOf(Serialized value) {
        return table.config().hasRecords() && value.compactSchema().isPresent()
                ? serialization.deserialize(value)
                : inFormat(table.valueType().isSerialized(), value);
    }

    /** By Hazelcast's own hash. */
    int partitionOf(String key) {
        return partitions.getPartition(parse(key)).getPartitionId();
    }

    /** @throws CommandFailed if the members can't tell */
    List<Held> of(List<Integer> some) {
        if (some.size() == 1) {
            return query(some.get(0), Predicates.alwaysTrue());
        }
        try {
            Set<Object> keys = some.stream().map(this::keyIn).collect(Collectors.toSet());
            return matching(Predicates.multiPartitionPredicate(keys, Predicates.alwaysTrue()));
        } catch (HazelcastException | HazelcastClientNotActiveException together) {
            // The answer may be too large for a member. Any other failure comes again, and is reported with its
            // partition.
            return some.stream()
                    .flatMap(partition -> query(partition, Predicates.alwaysTrue()).stream())
                    .toList();
        }
    }

    /** Of these keys, which are all in the partition; those that aren't in memory are left out. */
    Map<String, HeldValue> of(int partition, Collection<String> keys) {
        // A predicate on a serialized key would make the member deserialize it.
        Predicate<Object, Object> which = table.keyType().isSerialized()
                ? Predicates.alwaysTrue()
                : Predicates.in(KEY, keys.stream().map(this::parse).toArray(Comparable<?>[]::new));
        Map<String, HeldValue> held = new LinkedHashMap<>();
        query(partition, which).forEach(entry -> held.put(entry.key(), entry.value()));
        held.keySet().retainAll(Set.copyOf(keys));
        return held;
    }

    private List<Held> query(int partition, Predicate<Object, Object> which) {
        try {
            return matching(Predicates.partitionPredicate(keyIn(partition), which));
        } catch (HazelcastException | HazelcastClientNotActiveException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "The members don't tell what they hold of partition " + partition + " (" + e.getMessage()
                            + "). './grid status' shows what runs; audit again when the grid is ready.",
                    e);
        }
    }

    private String keyIn(int partition) {
        return keyOfPartition.getOrDefault(partition, "");
    }

    private List<Held> matching(PartitionPredicate<Object, Object> predicate) {
        return entries.matching(predicate).stream()
                .map(entry -> new Held(
                        table.keyType().print(inFormat(table.keyType().isSerialized(), entry.getKey())),
                        HeldValue.of(valueOf(entry.getValue()), withBeginning),
                        (long) entry.getKey().bytes().length + entry.getValue().bytes().length))
                .toList();
    }

    void dropCopy(String key) {
        evictor.evict(table.map(), parse(key)).join();
    }
}
