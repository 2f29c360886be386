package io.throughline.cli.transfer.exporting;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.routing.PartitionRanges;
import io.throughline.mapstore.row.InvalidRowException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.table.Table;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The keys that one export takes. It notes which of the named keys and prefixes it has met. Thread-safe. */
public final class KeyChoice {

    private final KeyType type;
    private final int partitionCount;
    private final Map<String, Integer> partitionsByKey;
    private final List<String> prefixes;
    private final Set<Integer> namedPartitions;
    private final Set<Integer> partitions;
    private final Set<String> metKeys = ConcurrentHashMap.newKeySet();
    private final Set<String> metPrefixes = ConcurrentHashMap.newKeySet();

    private KeyChoice(
            KeyType type,
            int partitionCount,
            Map<String, Integer> partitionsByKey,
            List<String> prefixes,
            Set<Integer> namedPartitions,
            Set<Integer> partitions) {
        this.type = type;
        this.partitionCount = partitionCount;
        this.partitionsByKey = partitionsByKey;
        this.prefixes = prefixes;
        this.namedPartitions = namedPartitions;
        this.partitions = partitions;
    }

    /**
     * Chooses the keys that are named or have one of the prefixes, or all keys if both lists are empty.
     *
     * @param partitions limits the choice, unless it is empty
     * @throws CommandFailed if the map or those partitions cannot have a named key
     */
    public static KeyChoice of(
            Table table, int partitionCount, List<String> keys, List<String> prefixes, Set<Integer> partitions) {
        Set<Integer> toRead = partitions.isEmpty()
                ? IntStream.range(0, partitionCount).boxed().collect(Collectors.toSet())
                : partitions;
        Map<String, Integer> partitionsByKey = new LinkedHashMap<>();
        for (String text : keys) {
            Key key = parse(table, text);
            int partition = KeyPartition.of(table.keyType(), key.toObject(), partitionCount);
            if (!toRead.contains(partition)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "The key '" + text + "' is in partition " + partition + ", which --partitions leaves out.");
            }
            partitionsByKey.put(key.text(), partition);
        }
        if (!keys.isEmpty() && prefixes.isEmpty()) {
            toRead = new HashSet<>(partitionsByKey.values());
        }
        return new KeyChoice(table.keyType(), partitionCount, partitionsByKey, prefixes, partitions, toRead);
    }

    private static Key parse(Table table, String text) {
        try {
            return table.keyType().check(table.keyType().parse(text));
        } catch (InvalidRowException | IllegalArgumentException e) {
            String fault = e instanceof InvalidRowException invalid ? invalid.fault() : e.getMessage();
            throw new CommandFailed(ExitCode.USAGE, "In map '" + table.map() + "', " + fault + ".", e);
        }
    }

    /** Returns the partitions that must be read. */
    Set<Integer> partitions() {
        return partitions;
    }

    KeyChoice within(Set<Integer> fewer) {
        return new KeyChoice(type, partitionCount, partitionsByKey, prefixes, namedPartitions, fewer);
    }

    boolean namesPartitions() {
        return !namedPartitions.isEmpty();
    }

    boolean namesKeys() {
        return !partitionsByKey.isEmpty() || !prefixes.isEmpty();
    }

    /** Returns words for the keys, or else the partitions, that the user has named among these partitions. */
    Optional<String> namedIn(Set<Integer> some) {
        String keys = partitionsByKey.entrySet().stream()
                .filter(key -> some.contains(key.getValue()))
                .map(key -> "the key '" + key.getKey() + "'")
                .collect(Collectors.joining(", "));
        if (!keys.isEmpty()) {
            return Optional.of(keys);
        }
        return namesPartitions() ? Optional.of("the partitions " + PartitionRanges.of(some)) : Optional.empty();
    }

    boolean takes(Key key) {
        if (partitions.size() < partitionCount
                && !partitions.contains(KeyPartition.of(type, key.toObject(), partitionCount))) {
            return false;
        }
        if (!namesKeys()) {
            return true;
        }
        String text = key.text();
        boolean taken = partitionsByKey.containsKey(text);
        if (taken) {
            metKeys.add(text);
        }
        // A partitioning strategy gives a string a partition hash, with which it is printed as Base64.
        String readable = key.toObject() instanceof Serialized object && object.partitionHash() != 0
                ? type.print(Serialized.of(object.type(), object.payload()))
                : text;
        for (String prefix : prefixes) {
            if (text.startsWith(prefix) || readable.startsWith(prefix)) {
                metPrefixes.add(prefix);
                taken = true;
            }
        }
        return taken;
    }

    /** After the export, returns the named keys that have no entry. */
    public List<String> absentKeys() {
        return partitionsByKey.keySet().stream()
                .filter(key -> !metKeys.contains(key))
                .toList();
    }

    /** After the export, returns the prefixes that no entry has. */
    public List<String> absentPrefixes() {
        return prefixes.stream().filter(prefix -> !metPrefixes.contains(prefix)).toList();
    }

    /** As {@link ExportSource#inCheckpoint}. It is empty for all keys. */
    String inCheckpoint() {
        return (namesKeys() ? " for the keys " + partitionsByKey.keySet() + " and prefixes " + prefixes : "")
                + (namesPartitions() ? " in the partitions " + PartitionRanges.of(namedPartitions) : "");
    }
}
