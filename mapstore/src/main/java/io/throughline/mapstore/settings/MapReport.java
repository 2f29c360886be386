package io.throughline.mapstore.settings;

import com.hazelcast.config.CacheDeserializedValues;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.MapConfig;
import com.hazelcast.spi.merge.DiscardMergePolicy;
import com.hazelcast.spi.merge.PutIfAbsentMergePolicy;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.Columns;
import io.throughline.mapstore.inventory.Structure;
import io.throughline.mapstore.writer.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Says for each configured map whether it is stored, and what differs from a member without Throughline. It needs no member. */
public final class MapReport {

    private record Line(String map, String stored, List<String> differences) {}

    private MapReport() {}

    /** Returns the lines of the table for the start log, which joins the lines of one message. */
    public static List<String> table(Config hazelcast, GridConfig grid) {
        List<StoredMap> stored = StoredMap.allOf(hazelcast, grid);
        List<Line> lines = new ArrayList<>();
        for (StoredMap map : stored) {
            GridMapConfig declaration = map.declaration();
            boolean unnamed = declaration.sharesTable() && map.name().equals(GivenSettings.DEFAULT);
            lines.add(
                    unnamed
                            ? line(
                                    declaration.declaredAs() + " (without an entry)",
                                    GivenSettings.ofUnnamed(hazelcast, declaration),
                                    declaration,
                                    grid)
                            : line(map.name(), map.given(), declaration, grid));
        }
        new TreeMap<>(hazelcast.getMapConfigs()).forEach((key, entry) -> {
            List<GridMapConfig> patterns = StoredMap.patternsOf(key, grid);
            patterns.stream()
                    .filter(pattern -> !StoredMap.takes(pattern, entry))
                    .forEach(pattern -> lines.add(line(key, entry, pattern, grid)));
            if (patterns.isEmpty()
                    && !Structure.isHazelcasts(key)
                    && !key.equals(UndeclaredMapSettings.INTERNAL + "*")
                    && !key.equals(GivenSettings.DEFAULT)
                    && !GivenSettings.hasOurStore(entry)
                    && stored.stream().noneMatch(map -> map.name().equals(key))) {
                lines.add(line(key, entry, null, grid));
            }
        });
        return format(lines);
    }

    /** Returns the same about one map, in one line. */
    public static String of(String map, MapConfig entry, GridConfig grid) {
        Line line = grid.map(map)
                .map(declaration -> storedLine(map, entry, declaration, grid))
                .orElseGet(() -> unstoredLine(map, entry, grid, grid.whyLeftInMemory(map)));
        return shown(map + ". Stored: " + line.stored() + ". " + String.join(" ", line.differences()))
                .strip();
    }

    private static Line line(String map, MapConfig entry, @Nullable GridMapConfig declaration, GridConfig grid) {
        return declaration != null && StoredMap.takes(declaration, entry)
                ? storedLine(map, entry, declaration, grid)
                : unstoredLine(
                        map, entry, grid, GivenSettings.whyInMemory(entry).filter(reason -> declaration != null));
    }

    private static Line unstoredLine(String map, MapConfig entry, GridConfig grid, Optional<String> reason) {
        if (UndeclaredMapSettings.refusesDespite(entry, map, grid)) {
            return new Line(
                    map, "no", List.of("It is refused, because throughline.yaml neither declares nor excludes it."));
        }
        return new Line(
                map,
                "no",
                List.of("It stays in memory, because " + reason.orElse("throughline.yaml does not store it") + "."));
    }

    private static Line storedLine(String map, MapConfig entry, GridMapConfig declaration, GridConfig grid) {
        List<String> differences = new ArrayList<>();
        BiConsumer<Boolean, String> note = (applies, text) -> {
            if (applies) {
                differences.add(text);
            }
        };
        boolean plain = declaration.isPlain();
        String merge = entry.getMergePolicyConfig().getPolicy();
        String protection = entry.getSplitBrainProtectionName();
        note.accept(
                plain && GivenSettings.hasLifetime(entry),
                "Rows are deleted by " + GivenSettings.lifetime(entry) + ".");
        note.accept(!plain, "evict, destroy and the map's lifetime remove only the cached entry.");
        note.accept(
                !entry.getIndexConfigs().isEmpty() && declaration.isScanned(),
                "Queries scan the table, and do not use the indexes.");
        note.accept(
                !entry.getIndexConfigs().isEmpty() && !declaration.isScanned(),
                "The indexes hold only the entries that are in memory.");
        note.accept(GivenSettings.isBounded(entry), "The eviction policy bounds memory, and not the table.");
        note.accept(GivenSettings.hasOwnStore(entry), "The map's own store is not used.");
        note.accept(entry.isPerEntryStatsEnabled(), "Statistics and versions describe only the entry in memory.");
        note.accept(
                entry.getInMemoryFormat() == InMemoryFormat.OBJECT,
                "The heap limits do not count objects, and a processor must call setValue.");
        note.accept(
                declaration.isSerialized() && entry.getCacheDeserializedValues() == CacheDeserializedValues.ALWAYS,
                "Deserialized values are not cached.");
        note.accept(
                entry.isReadBackupData(), "A backup replica may answer with an old value, and has only recent writes.");
        note.accept(
                !merge.endsWith(PutIfAbsentMergePolicy.class.getSimpleName())
                        && !merge.endsWith(DiscardMergePolicy.class.getSimpleName()),
                "The merge policy is not used, because the rows decide after a split.");
        note.accept(
                grid.majority() > 1 && protection != null && !protection.equals(Membership.MAJORITY),
                "The grid's majority replaces the split-brain protection " + protection + ".");
        note.accept(
                entry.getEventJournalConfig().isEnabled(),
                "The event journal is not stored, and also records entries that enter and leave memory.");
        note.accept(entry.getWanReplicationRef() != null, "WAN replication sees memory, and not the table.");
        note.accept(
                !declaration.hasSerializedKeys() && MapSettings.hasStrategy(entry),
                "The partitioning strategy needs key-format: any, so the keys that it moves are refused.");
        return new Line(map, (plain ? "plain" : "cache") + " (" + declaration.setting() + ")", differences);
    }

    private static List<String> format(List<Line> lines) {
        Columns table = new Columns("  %-3s  %-6s  %s");
        table.add("map", "stored", "what differs");
        for (Line line : lines) {
            table.add(
                    shown(line.map()),
                    line.stored(),
                    shown(line.differences().stream().findFirst().orElse("-")));
            line.differences().stream().skip(1).forEach(more -> table.add("", "", shown(more)));
        }
        return table.lines();
    }

    /** Any client can choose a name. */
    private static String shown(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
