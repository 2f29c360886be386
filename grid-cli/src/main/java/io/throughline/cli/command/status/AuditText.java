package io.throughline.cli.command.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.audit.AuditResult;
import io.throughline.cli.audit.Difference;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What an audit found, for people and for scripts.
 *
 * @param maps each map's result by its name
 */
record AuditText(Map<String, AuditResult> maps) {

    private static final int SHOWN_OF_KEY = 60;
    private static final int SHOWN_MAPS = 20;
    private static final int SHOWN_DIFFERENCES = 20;

    void print(Screen screen) {
        AuditResult result = AuditResult.sum(maps.values());
        maps.forEach((map, found) -> list(screen, "red", map, found.differences()));
        maps.forEach((map, found) -> list(screen, "yellow", map, found.undecided()));
        result.notCompared().forEach((node, reason) -> {
            screen.print("@|yellow not compared|@");
            screen.printRaw("  " + node + ": " + reason);
        });
        screen.print(verdict(result)
                + String.format(
                        Locale.ROOT,
                        ": %,d entries in the memory of %d partitions and %,d rows of %s in %.1f s; %,d differed for a moment",
                        result.entries(),
                        result.partitions(),
                        result.rows(),
                        maps.isEmpty() || maps.size() > SHOWN_MAPS
                                ? maps.size() + " maps"
                                : String.join(", ", maps.keySet()),
                        result.took().toMillis() / 1e3,
                        result.passing()));
    }

    private static String verdict(AuditResult result) {
        int differences = result.differences().size();
        if (differences > 0) {
            return "@|bold,red " + differences + (differences == 1 ? " difference|@" : " differences|@");
        }
        return result.complete() ? "@|bold,green all agree|@" : "@|bold,yellow not all could be compared|@";
    }

    private static void list(Screen screen, String colour, String map, List<Difference> differences) {
        differences.stream().limit(SHOWN_DIFFERENCES).forEach(difference -> {
            screen.print("@|" + colour + " " + difference.meaning() + "|@");
            screen.printRaw(String.format(
                    Locale.ROOT,
                    "  map %s, key %s, partition %d, %s%s, for %.1f s",
                    map,
                    shortened(difference.key()),
                    difference.partition(),
                    difference.shard(),
                    remark(difference),
                    difference.observed().toMillis() / 1e3));
            screen.printRaw("  memory   " + difference.memory());
            screen.printRaw("  primary  " + difference.primary());
            difference.standbys().forEach((node, row) -> screen.printRaw("  " + node + "  " + row));
            screen.printRaw("  " + difference.advice());
        });
        if (differences.size() > SHOWN_DIFFERENCES) {
            screen.print("and " + (differences.size() - SHOWN_DIFFERENCES) + " more; --json shows them all");
        }
    }

    private static String remark(Difference difference) {
        boolean elsewhere = difference.rowPartition() >= 0 && difference.rowPartition() != difference.partition();
        return elsewhere ? " (its row says " + difference.rowPartition() + ")" : "";
    }

    private static String shortened(String key) {
        return key.length() <= SHOWN_OF_KEY ? key : key.substring(0, SHOWN_OF_KEY) + "…";
    }

    /** The top level adds all maps up, and {@code maps} has each one's figures. */
    ObjectNode toJson() {
        ObjectNode root = Json.object();
        addFigures(root, String.join(",", maps.keySet()), AuditResult.sum(maps.values()));
        ArrayNode differences = root.putArray("differences");
        ArrayNode undecided = root.putArray("undecided");
        ArrayNode each = root.putArray("maps");
        maps.forEach((map, result) -> {
            add(differences, map, result.differences());
            add(undecided, map, result.undecided());
            addFigures(each.addObject(), map, result);
        });
        return root;
    }

    private static void addFigures(ObjectNode json, String map, AuditResult result) {
        json.put("map", map)
                .put("agrees", result.agrees())
                .put("partitions", result.partitions())
                .put("entries", result.entries())
                .put("rows", result.rows())
                .put("passing", result.passing())
                .put("seconds", result.took().toMillis() / 1e3);
        result.notCompared().forEach(json.putObject("notCompared")::put);
    }

    private static void add(ArrayNode array, String map, List<Difference> differences) {
        for (Difference difference : differences) {
            ObjectNode entry = array.addObject()
                    .put("map", map)
                    .put("kind", difference.kind())
                    .put("node", difference.node())
                    .put("shard", difference.shard())
                    .put("partition", difference.partition())
                    .put("rowPartition", difference.rowPartition())
                    .put("key", difference.key())
                    .put("memory", difference.memory())
                    .put("primary", difference.primary())
                    .put("seconds", difference.observed().toMillis() / 1e3)
                    .put("advice", difference.advice());
            ObjectNode standbys = entry.putObject("standbys");
            difference.standbys().forEach(standbys::put);
        }
    }
}
