package io.throughline.cli.command.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.throughline.cli.options.JsonOption;
import io.throughline.cli.running.RunningGrid;
import io.throughline.cli.shards.ExistingMaps;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Screen;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MapPatterns;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.json.Json;
import java.time.Duration;
import java.util.Locale;

/** Shows the maps that exist, for {@code status} and {@code export}. */
public final class MapList {

    /** A failover takes a few seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private MapList() {}

    /** Prints one name on each line. A script may export what it reads here, so an incomplete list is an error. */
    public static void print(RunningGrid grid, Screen screen, JsonOption json) {
        print(ExistingMaps.find(grid.config(), PATIENCE), screen, json);
    }

    public static void print(ExistingMaps existing, Screen screen, JsonOption json) {
        existing.unread().forEach((shard, reason) -> {
            throw new CommandFailed(ExitCode.FAILED, "The maps on " + shard + " cannot be listed: " + reason);
        });
        if (json.wanted()) {
            json.print(addTo(Json.object(), existing));
        } else {
            existing.names().forEach(screen::printRaw);
        }
    }

    static ObjectNode addTo(ObjectNode root, ExistingMaps existing) {
        ArrayNode maps = root.putArray("maps");
        for (GridMapConfig map : existing.maps()) {
            UserTableConfig table = map.userTable();
            maps.addObject()
                    .put("name", map.name())
                    .put("declaredAs", map.declaredAs())
                    .put("table", table == null ? null : table.table())
                    .put("schema", table == null ? map.schema() : null)
                    .put("keyFormat", table == null ? map.keyFormat().name().toLowerCase(Locale.ROOT) : null)
                    .put(
                            "valueFormat",
                            map.hasRecords()
                                    ? "columns"
                                    : map.valueFormat().name().toLowerCase(Locale.ROOT));
        }
        return root;
    }

    /** A pattern also matches a misspelt name, whose export would be an empty file. */
    public static GridMapConfig existing(RunningGrid grid, String name) {
        GridMapConfig map = grid.map(name);
        if (map.sharesTable()) {
            ExistingMaps existing = ExistingMaps.find(grid.config(), Duration.ZERO);
            if (existing.unread().isEmpty() && !existing.names().contains(name)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "Map '" + name
                                + (MapPatterns.yields(map)
                                        ? "' has no entries, or the members keep it in memory, which 'status' shows. The stored maps: "
                                        : "' has no entries. The maps that exist: ")
                                + existing.summary() + ".");
            }
        }
        return map;
    }
}
