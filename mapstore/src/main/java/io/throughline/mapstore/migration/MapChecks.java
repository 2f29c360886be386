package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.table.ChangeNotes;
import io.throughline.mapstore.table.TableCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which maps on the users' tables of one shard can be served. A starting member, {@code doctor} and a restart all ask this, so they agree.
 *
 * @param usable the maps without a fault, completed with their tables' shapes
 * @param faults why each other map cannot be served, with the way out, by the map's name
 */
public record MapChecks(List<GridMapConfig> usable, Map<String, List<String>> faults) {

    private static final String OWNER =
            "SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'throughline'";

    private static final String ENABLE_TRIGGERS = """
            SELECT format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', tgrelid::regclass, tgname)
            FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid
            WHERE format('%s.%s', pronamespace::regnamespace, proname) = ? AND tgenabled <> 'A' ORDER BY 1""";

    /** Reads only the catalog. Triggers that the configuration's migration could create count as present. */
    public static MapChecks on(Connection connection, GridConfig config, String shard) throws SQLException {
        List<GridMapConfig> maps = UserTables.of(shard, config.maps());
        UserTables.Found found = UserTables.on(connection, config, maps);
        MigrationConfig migration = config.migration();
        MapChecks checks = new MapChecks(new ArrayList<>(), new LinkedHashMap<>());
        for (GridMapConfig declared : maps) {
            List<String> faults = new ArrayList<>(found.refusals(config, declared));
            GridMapConfig map = found.maps().get(declared.name());
            if (map != null && map.isWatched() && migration != null) {
                faults.addAll(FeedTriggers.obstacles(
                        connection, map, migration.credentials().user()));
            }
            if (map != null && faults.isEmpty()) {
                checks.usable.add(map);
            } else {
                checks.faults.put(declared.name(), faults);
            }
        }
        return checks;
    }

    /** Returns why the change feed misses writes to a watched table now. Members serve such a map nevertheless. */
    public static List<String> feedFaults(Connection connection, GridMapConfig map) throws SQLException {
        String because = map.setting() + ": changes by others are seen only after the time to live, because ";
        String migrate = ". Run grid-member migrate, or restart a member that has a migration block";
        List<String> missing = FeedTriggers.missing(connection, map);
        if (!missing.isEmpty()) {
            List<String> faults = new ArrayList<>();
            for (String owner : Queries.column(connection, OWNER)) {
                faults.addAll(FeedTriggers.obstacles(connection, map, owner));
            }
            faults.add(because + map.table() + " lacks the triggers " + String.join(", ", missing) + migrate);
            return faults;
        }
        for (String relation : List.of("throughline.change", "throughline.change_read_at")) {
            if (Queries.holds(connection, "SELECT to_regclass(?) IS NULL", relation)) {
                return List.of(because + relation + " is missing" + migrate);
            }
        }
        return TableCatalog.read(connection, map).watched()
                ? List.of()
                : List.of(because
                        + "the triggers do not fire for every write. Run as the table's owner: "
                        + String.join(" ", Queries.column(connection, ENABLE_TRIGGERS, ChangeNotes.function(map))));
    }
}
