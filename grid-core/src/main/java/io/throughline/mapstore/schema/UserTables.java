package io.throughline.mapstore.schema;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.config.UserTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Looks the users' own tables up on their shards. It changes nothing. */
public final class UserTables {

    /**
     * What one shard has.
     *
     * @param maps those whose tables fit, completed with their shapes
     * @param unfit why the others do not, each reason with the way out, by the maps' names
     * @param grants the statements that give the members' role the rights that it lacks, by the maps' names
     */
    public record Found(
            Map<String, GridMapConfig> maps, Map<String, List<String>> unfit, Map<String, List<String>> grants) {

        private void add(GridMapConfig map, String fault) {
            unfit.computeIfAbsent(map.name(), name -> new ArrayList<>()).add(map.setting() + ": " + fault);
        }

        public List<String> faults() {
            return unfit.values().stream().flatMap(List::stream).toList();
        }

        /** Returns everything that keeps the maps from being used. */
        public List<String> refusals(GridConfig config) {
            return config.maps().stream()
                    .flatMap(map -> refusals(config, map).stream())
                    .toList();
        }

        public List<String> refusals(GridConfig config, GridMapConfig map) {
            List<String> refusals = new ArrayList<>(unfit.getOrDefault(map.name(), List.of()));
            List<String> statements = grants.get(map.name());
            if (statements != null) {
                refusals.add(map.setting() + ": role "
                        + config.database().credentials().user() + " lacks rights. Run as the table's owner: "
                        + String.join("; ", statements) + "; A map with read-only: true needs only SELECT");
            }
            return refusals;
        }
    }

    private UserTables() {}

    /**
     * Returns the configuration with the shape of every user's table. It waits up to {@code connections.start-timeout} for their shards.
     *
     * @throws io.throughline.mapstore.StartRefusedException if a shard does not answer, or a table does not fit
     */
    public static GridConfig lookUp(GridConfig config) {
        Map<String, GridMapConfig> found =
                lookUp(config, config.maps(), config.connections().startTimeout());
        return config.withMaps(config.maps().stream()
                .map(map -> found.getOrDefault(map.name(), map))
                .toList());
    }

    /** As {@link #lookUp(GridConfig)}, for one map. A map on a table of ours is returned as it is. */
    public static GridMapConfig lookUp(GridConfig config, GridMapConfig map, Duration patience) {
        return lookUp(config, List.of(map), patience).getOrDefault(map.name(), map);
    }

    private static Map<String, GridMapConfig> lookUp(GridConfig config, List<GridMapConfig> maps, Duration patience) {
        List<ShardConfig> shards = config.shards().stream()
                .filter(shard -> !of(shard.name(), maps).isEmpty())
                .toList();
        Map<String, GridMapConfig> all = new HashMap<>();
        Refusals refusals = new Refusals();
        try (ShardSessions sessions = SchemaCheck.connector(config, patience).openToRead(shards)) {
            for (ShardConfig shard : shards) {
                Found found = sessions.on(
                        shard.name(),
                        "looking at your tables",
                        connection -> on(connection, config, of(shard.name(), maps)));
                found.refusals(config).forEach(reason -> refusals.add(shard.name() + ": " + reason));
                all.putAll(found.maps());
            }
        }
        if (!refusals.reasons().isEmpty()) {
            throw new StartRefusedException("[REFUSED " + ErrorCode.MAP_OUT_OF_SERVICE
                    + "] A map cannot be opened until its table is corrected:\n  "
                    + String.join("\n  ", refusals.reasons()));
        }
        return all;
    }

    /** Returns those of the maps that are on a user's table of this shard. */
    public static List<GridMapConfig> of(String shard, List<GridMapConfig> maps) {
        return maps.stream()
                .filter(map -> map.hasUserTable() && map.isOn(shard))
                .toList();
    }

    public static Found on(Connection connection, GridConfig config, List<GridMapConfig> maps) throws SQLException {
        Found found = new Found(new HashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
        Map<String, GridMapConfig> mapByOid = new HashMap<>();
        Map<String, String> mapByTable = new HashMap<>();
        for (GridMapConfig map : maps) {
            Consumer<String> fault = reason -> found.add(map, reason);
            UserTableConfig settings = Objects.requireNonNull(map.userTable());
            UserTableCatalog catalog =
                    find(connection, config, settings.table(), fault).orElse(null);
            if (catalog == null) {
                continue;
            }
            String table = catalog.relation().name();
            String other = mapByTable.putIfAbsent(table, map.name());
            if (other != null) {
                fault.accept(table + " is the table of maps." + other
                        + " too, and neither map would see the other's puts. Remove one of them");
            }
            mapByOid.put(Long.toString(catalog.relation().oid()), map);
            UserTableFit fit = new UserTableFit(map, catalog);
            fit.shape().ifPresent(shape -> found.maps().put(map.name(), map.with(shape)));
            fit.faults().forEach(reason -> fault.accept(table + " " + reason));
            List<String> grants = catalog.missingGrants(
                    connection, config.database().credentials().user(), settings.readOnly());
            // A user need not have every right. PostgreSQL denies each call for which it lacks one.
            if (!grants.isEmpty() && !catalog.relation().ownGuardsOnly()) {
                found.grants().put(map.name(), grants);
            }
        }
        refuseWatchedWithinEachOther(connection, mapByOid, found);
        return found;
    }

    /**
     * Returns the statements that open the schemas of the columns' types to the members' role, which may not exist yet. Only queries name
     * those types, so a map is served without these grants.
     *
     * @param map with its shape
     */
    public static List<String> missingForQueries(Connection connection, GridConfig config, GridMapConfig map)
            throws SQLException {
        Object[] schemas = Objects.requireNonNull(map.userTable()).knownShape().columns().stream()
                .map(column -> column.type().schema())
                .toArray();
        return Queries.column(
                connection,
                """
                SELECT format('GRANT USAGE ON SCHEMA %s TO %I', oid::regnamespace, name) FROM pg_namespace, (VALUES (?)) AS given (name)
                WHERE nspname = ANY (?::text[]) AND NOT has_schema_privilege(
                    CASE WHEN to_regrole(quote_ident(name)) IS NULL THEN 'public' ELSE name END::name, oid, 'USAGE')
                ORDER BY 1""",
                config.database().credentials().user(),
                String.valueOf(connection.createArrayOf("text", schemas)));
    }

    /** No trigger notes a member's put, so a map on a table would not see one that went through the map on its partition. */
    private static void refuseWatchedWithinEachOther(
            Connection connection, Map<String, GridMapConfig> mapByOid, Found found) throws SQLException {
        if (mapByOid.values().stream().noneMatch(GridMapConfig::isWatched)) {
            return;
        }
        for (Map.Entry<String, GridMapConfig> part : mapByOid.entrySet()) {
            for (String ancestor : Queries.column(
                    connection, "SELECT relid::oid FROM pg_partition_ancestors(?::oid)", part.getKey())) {
                GridMapConfig whole = ancestor.equals(part.getKey()) ? null : mapByOid.get(ancestor);
                if (whole != null && (whole.isWatched() || part.getValue().isWatched())) {
                    String harm = ", and neither map would see the other's puts at once. Remove one of them";
                    found.add(part.getValue(), "its table is a partition of the table of " + whole.setting() + harm);
                    found.add(
                            whole,
                            "a partition of its table is the table of "
                                    + part.getValue().setting() + harm);
                }
            }
        }
    }

    private static Optional<UserTableCatalog> find(
            Connection connection, GridConfig config, String written, Consumer<String> fault) throws SQLException {
        TableName name = TableName.parse(written).orElse(null);
        if (name == null) {
            fault.accept(written
                    + " is no table's name. Write it as in SQL, such as public.customers or \"Sales\".\"Open orders\"");
            return Optional.empty();
        }
        Optional<UserTableCatalog> catalog = UserTableCatalog.read(connection, name);
        if (catalog.isEmpty()) {
            List<String> similar = UserTableCatalog.similarTo(connection, name);
            fault.accept("the database " + config.database().name() + " has no table " + written + ". "
                    + (similar.isEmpty()
                            ? "Correct the name, or create the table"
                            : "Did you mean " + String.join(" or ", similar) + "?"));
        } else if (isOurs(catalog.get().relation().schema(), config)) {
            fault.accept(written + " is in a schema of Throughline's own. Name a table of yours");
            return Optional.empty();
        }
        return catalog;
    }

    private static boolean isOurs(String schema, GridConfig config) {
        return config.tables().stream().anyMatch(map -> map.schema().equals(schema));
    }

    /** Returns the kind of a built-in type, by its name in {@code pg_type}. */
    public static Kind kindOf(String type) {
        return UserTableCatalog.kindOf(type);
    }
}
