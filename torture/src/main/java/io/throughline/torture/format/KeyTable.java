package io.throughline.torture.format;

import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import io.throughline.mapstore.row.KeyType;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.MapName;
import io.throughline.torture.workload.KeyGroups;
import io.throughline.torture.workload.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Gives each name in the history a key of the map's format, as one of the {@link KeyTexts}. A hash of the name would not do, because the
 * names of a long run collide in 32 bits.
 *
 * <p>A key is in the partition that its name would have as a text key, so that the {@link KeyGroups} still share their partitions. Only
 * Compact keys are not, and no group has any. Thread-safe.
 */
public final class KeyTable {

    /** Multiplying by an odd number repeats no result, and spreads the numbers over both signs and all bits. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final KeyFormat format;
    private final boolean withPython;
    private final Map<String, String> keysByName = new HashMap<>();
    private final Map<String, String> namesByKey = new HashMap<>();
    private long lastNumber;

    public KeyTable(KeyFormat format, Collection<ClientKind> clients) {
        this.format = format;
        this.withPython = clients.contains(ClientKind.PYTHON);
    }

    public synchronized String key(String name) {
        String key = keysByName.get(name);
        if (key == null) {
            key = Workload.ofKey(name).map() == MapName.ORDERS ? newKeyOfOrder(name) : newKey(name, format);
            if (!key.equals(name)) {
                keysByName.put(name, key);
                namesByKey.put(key, name);
            }
        }
        return key;
    }

    /** Reverses {@link #key}. Any other text is returned as it is. */
    public synchronized String name(String key) {
        return namesByKey.getOrDefault(key, key);
    }

    /** Returns the keys that differ from their names, by name. */
    public synchronized Map<String, String> all() {
        return new TreeMap<>(keysByName);
    }

    private String newKey(String name, KeyFormat as) {
        return switch (as) {
            case TEXT -> name;
            case LONG -> nextInPartitionOf(name, as, number -> number);
            case INTEGER -> nextInPartitionOf(name, as, number -> (int) number);
            case UUID -> nextInPartitionOf(name, as, number -> new UUID(number, ~number));
            case ANY -> newKeyOfAnyType(name);
        };
    }

    /** Many composite keys share each part, so a statement that compared only one part would reach other keys' rows. */
    private String newKeyOfOrder(String name) {
        return Formats.hasCompositeOrders(format)
                ? nextInPartitionOf(name, KeyFormat.TEXT, number -> OrderRows.compositeKey(lastNumber))
                : newKey(name, KeyFormat.LONG);
    }

    private String newKeyOfAnyType(String name) {
        Workload workload = Workload.ofKey(name);
        if (workload == Workload.ROUTED) {
            return name; // the partitioning strategy acts only on strings
        }
        List<Supplier<String>> types = new ArrayList<>(
                List.of(() -> name, () -> newKey(name, KeyFormat.LONG), () -> newKey(name, KeyFormat.UUID)));
        if (!workload.isGrouped()) {
            types.add(() -> "compact:" + name);
        }
        // Python has no Java serialization.
        if (!withPython || !Workload.of(ClientKind.PYTHON).contains(workload)) {
            types.add(() -> "aware:" + name);
        }
        return types.get(Math.floorMod(name.hashCode(), types.size())).get();
    }

    private String nextInPartitionOf(String name, KeyFormat as, LongFunction<Object> keyOfNumber) {
        int partition = KeyPartition.of(name, KeyGroups.PARTITIONS);
        while (true) {
            Object key = keyOfNumber.apply(++lastNumber * SPREAD);
            if (KeyPartition.of(KeyType.of(as), key, KeyGroups.PARTITIONS) == partition) {
                return KeyTexts.text(key);
            }
        }
    }
}
