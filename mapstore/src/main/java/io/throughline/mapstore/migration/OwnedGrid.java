package io.throughline.mapstore.migration;

import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.routing.Placement;
import io.throughline.mapstore.schema.CheckedGrid;
import io.throughline.mapstore.schema.GridAgreement;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.Refusals;
import io.throughline.mapstore.schema.SchemaCheck;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.StartConnector;
import io.throughline.mapstore.schema.StoredShards;
import io.throughline.mapstore.shard.SchemaVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/** The owner's sessions on all shards of a grid, for a command that changes the shards. Not thread-safe. */
public final class OwnedGrid {

    private static final String MAP_SCHEMAS = """
        SELECT nspname FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
        WHERE relname IN ('entries', 'flyway_schema_history') AND pg_has_role(relowner, 'USAGE')
        GROUP BY 1 HAVING count(*) = 2 ORDER BY 1""";

    private static final String RUNNING = """
        SELECT address FROM throughline.writer JOIN throughline.writer_seen USING (member)
        WHERE NOT fenced AND address <> '' AND seen_at > now() - interval '30 seconds' ORDER BY 1""";

    private final GridConfig config;
    private final ShardSessions sessions;
    private final CheckedGrid checked;

    private OwnedGrid(GridConfig config, ShardSessions sessions) {
        this.config = config;
        this.sessions = sessions;
        this.checked = SchemaCheck.agreed(config, sessions);
        Refusals refusals = new Refusals();
        sessions.onEach("looking at the schema", SchemaVersion::isCurrent).forEach((shard, isCurrent) -> {
            if (!isCurrent) {
                refusals.add(shard + ": " + SchemaVersion.OUTDATED);
            }
        });
        refusals.throwIfAny();
    }

    /**
     * @param exclusive whether migrations and changes of the users must wait until the work has ended
     * @param withoutLost whether the work can do without shards that have no partitions and do not answer
     */
    public static <T> T with(GridConfig file, boolean exclusive, boolean withoutLost, Function<OwnedGrid, T> work) {
        GridConfig current = new StoredShards(file).config();
        return new StoredShards(current, connector(current))
                .<Supplier<T>>withSessions(withoutLost, (config, sessions) -> {
                    if (exclusive) {
                        String decider = GridAgreement.decider(config);
                        sessions.run(
                                decider,
                                "waiting for other migrations",
                                owner -> MigrationLock.take(owner, decider, InstantSource.system()));
                    }
                    OwnedGrid grid = new OwnedGrid(config, sessions);
                    try {
                        T result = work.apply(grid);
                        return () -> result;
                    } catch (StartRefusedException failure) {
                        // Work that has itself changed the shards must not run again.
                        return () -> {
                            throw failure;
                        };
                    }
                })
                .get();
    }

    public static StartConnector connector(GridConfig config) {
        return SchemaMigration.connector(config, SchemaMigration.ownerOf(config, null));
    }

    /** Returns the settings with the shards that the grid has, except for the lost. */
    public GridConfig config() {
        return config;
    }

    public Placement placement() {
        return checked.placement();
    }

    public UUID id() {
        return checked.gridId();
    }

    public ShardSessions sessions() {
        return sessions;
    }

    public boolean isEnabled() {
        return !sessions.onEach("reading the routes", RoutesSetup::isComplete).containsValue(false);
    }

    /** Tells whether every shard has the newest routes. */
    public boolean isPublished() {
        return GridTables.readAll(sessions).values().stream()
                .allMatch(record -> record.version() == placement().version());
    }

    /** Returns what the shards answer, sorted and without repetitions. */
    public List<String> collect(String what, ShardSessions.Work<List<String>> question) {
        return sessions.onEach(what, question).values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the schemas of all maps that a shard has, whether the file declares them or not. */
    public static List<String> mapSchemas(Connection owner) throws SQLException {
        return Queries.column(owner, MAP_SCHEMAS);
    }

    public static List<String> tablesWithRows(Connection owner) throws SQLException {
        List<String> tables = new ArrayList<>();
        for (String schema : mapSchemas(owner)) {
            if (Queries.holds(owner, "SELECT EXISTS (SELECT FROM " + TableShape.quoted(schema) + ".entries)")) {
                tables.add(schema + ".entries");
            }
        }
        return tables;
    }

    /** Returns the addresses of the members that have lately used a shard, and have not left it. */
    public static List<String> runningMembers(Connection connection) throws SQLException {
        return Queries.column(connection, RUNNING);
    }
}
