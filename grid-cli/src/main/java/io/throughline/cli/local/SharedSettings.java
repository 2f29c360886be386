package io.throughline.cli.local;

import io.throughline.mapstore.config.EntryTtl;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings on which all running members must agree. If one of them changed in a rolling restart, the members would form two
 * clusters, or would look for one key in different places.
 *
 * @param values by a description of the setting
 */
record SharedSettings(Map<String, String> values) {

    static final SharedSettings NONE = new SharedSettings(Map.of());

    /** A user's table and the type of its keys count only once the table has been looked up. */
    static SharedSettings of(GridConfig grid, String cluster) {
        Map<String, String> values = new TreeMap<>();
        values.put("cluster-name in hazelcast.yaml", cluster);
        values.put("database.name", grid.database().name());
        for (GridMapConfig map : grid.tables()) {
            UserTableConfig table = map.userTable();
            values.put(map.setting() + ".semantics", word(map.semantics()));
            values.put(map.setting() + ".entry-ttl", word(map.entryTtl()));
            values.put(
                    "The storage of " + map.setting(),
                    table == null ? "the schema " + map.schema() : "your table on " + table.shard());
            if (table != null) {
                values.put(map.setting() + ".value-format", table.recordType() == null ? "json" : "columns");
                TableShape shape = table.shape();
                if (shape != null) {
                    values.put(map.setting() + ".table", shape.name());
                    values.put("The key of " + map.setting(), key(map, shape));
                }
            }
        }
        return new SharedSettings(values);
    }

    private static String key(GridMapConfig map, TableShape shape) {
        return shape.keyColumns().stream()
                .map(column -> column.name() + " (" + word(shape.hasSpeltKey() ? column.kind() : map.keyFormat()) + ")")
                .collect(Collectors.joining(", "));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Describes each setting that has another value in {@code next}. Maps may be added and removed, and may gain expiry. */
    List<String> conflictsWith(SharedSettings next) {
        List<String> conflicts = new ArrayList<>();
        values.forEach((setting, value) -> {
            String wanted = next.values.getOrDefault(setting, value);
            boolean gainsExpiry = setting.endsWith(".entry-ttl") && wanted.equals(word(EntryTtl.ROW));
            if (!wanted.equals(value) && !gainsExpiry) {
                conflicts.add(
                        setting + " has changed from " + value + " to " + wanted
                                + ", and members that differ in this cannot run side by side. Undo the change, or apply it with './grid down' and './grid up'.");
            }
        });
        return conflicts;
    }

    /** Returns what holds while members with either settings are running. */
    SharedSettings and(SharedSettings next) {
        Map<String, String> both = new TreeMap<>(values);
        both.putAll(next.values);
        return new SharedSettings(both);
    }
}
