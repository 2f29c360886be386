package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.internal.SubscriberNeeds;
import io.throughline.mapstore.schema.GridTables;
import io.throughline.mapstore.schema.SqlFiles;
import io.throughline.mapstore.schema.TableScript;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;

/**
 * Finds the publications that would take in a table or a column of the next migration. PostgreSQL replicates no DDL, and a subscriber
 * stops at the first row that it has no place for.
 *
 * <p>The migrations are compared with the catalog and not with Flyway's history. So every role can ask, even before the grid's roles
 * exist, and a migration that adds nothing to a table holds nobody up.
 */
public final class Publications {

    private static final String WAY_OUT = "Once the subscribers have that SQL, or if they need none, run"
            + " 'grid-member migrate --subscribers-ready', './grid up --subscribers-ready' or './grid restart --subscribers-ready' (docs/operations/postgresql.md#logical-replication)";

    private static final String EXISTING = """
            SELECT unnest(ARRAY[relname::text, relname || '.' || attname])
            FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
            WHERE relnamespace = to_regnamespace(quote_ident(?)) AND relkind IN ('r', 'p') AND attnum > 0""";

    /** A publication that lists a table's columns does not take in a new one. */
    private static final String OF_TABLE = """
            SELECT quote_ident(pubname)
            FROM pg_publication AS publication, (VALUES (to_regnamespace(quote_ident(?)), ?)) AS given (schema, name)
            WHERE puballtables
               OR EXISTS (SELECT FROM pg_publication_namespace WHERE pnpubid = publication.oid AND pnnspid = schema)
               OR EXISTS (SELECT FROM pg_publication_rel JOIN pg_class ON pg_class.oid = prrelid
                          WHERE prpubid = publication.oid AND relnamespace = schema AND relname = name AND prattrs IS NULL)""";

    /** A slot does not say which publications it serves. It counts while it is idle, because its subscriber will come back. */
    private static final String SUBSCRIBED =
            "SELECT EXISTS (SELECT FROM pg_replication_slots WHERE database = current_database() AND plugin = 'pgoutput')";

    private final Connection connection;
    private final Set<String> publications = new TreeSet<>();
    private final Set<String> schemas = new LinkedHashSet<>();
    private final Set<String> statements = new LinkedHashSet<>();

    private Publications(Connection connection) {
        this.connection = connection;
    }

    /** @param source opens further connections like the given one */
    public static Optional<SubscriberNeeds> needs(
            GridConfig config, String shard, Connection connection, DataSource source) throws SQLException {
        return Queries.holds(connection, "SELECT EXISTS (SELECT FROM pg_publication)")
                ? new Publications(connection).find(config, shard, source)
                : Optional.empty();
    }

    /** Returns what subscribers need before a shard gets the tables of sql/routes. */
    public static Optional<SubscriberNeeds> ofRoutes(String shard, Connection connection) throws SQLException {
        Publications found = new Publications(connection);
        found.compare(
                GridTables.SCHEMA,
                RoutesSetup.SCRIPTS.stream()
                        .map(file ->
                                TableScript.of(SqlFiles.script(file, Map.of())).onlyNewTables())
                        .toList());
        return found.result(shard);
    }

    /** Returns why a command of {@code shards} must wait for the subscribers, if there are any. */
    public static Optional<String> obstacle(SubscriberNeeds needs) {
        return needs.subscribed()
                ? Optional.of(needs.warning() + "\n" + needs.script()
                        + "\nOnce the subscribers have that SQL, or if they need none, add --subscribers-ready.")
                : Optional.empty();
    }

    public static String advice(SubscriberNeeds needs) {
        return needs.warning() + "\n" + needs.script() + "\n" + WAY_OUT;
    }

    private Optional<SubscriberNeeds> find(GridConfig config, String shard, DataSource source) throws SQLException {
        compare(GridTables.SCHEMA, SchemaHistory.versioned(source, "shard"), Map.of("schema", GridTables.SCHEMA));
        List<String> ofEveryMap = SchemaHistory.versioned(source, "map");
        for (GridMapConfig map : config.createdTables()) {
            Table table = Tables.of(map);
            List<String> files = new ArrayList<>(ofEveryMap);
            files.addAll(SqlFiles.laterScripts(table));
            compare(map.schema(), files, SchemaHistory.placeholders(table));
        }
        return result(shard);
    }

    private Optional<SubscriberNeeds> result(String shard) throws SQLException {
        return statements.isEmpty()
                ? Optional.empty()
                : Optional.of(new SubscriberNeeds(
                        shard,
                        List.copyOf(publications),
                        List.copyOf(schemas),
                        "BEGIN;\n" + String.join("\n", statements) + "\nCOMMIT;",
                        Queries.holds(connection, SUBSCRIBED)));
    }

    private void compare(String schema, List<String> migrations, Map<String, String> placeholders) throws SQLException {

        List<String> files = new ArrayList<>(List.of("subscriber/history.sql"));
        files.addAll(migrations);
        compare(
                schema,
                files.stream()
                        .map(file -> TableScript.of(SqlFiles.script(file, placeholders)))
                        .toList());
    }

    private void compare(String schema, List<TableScript> scripts) throws SQLException {
        Set<String> existing = Set.copyOf(Queries.column(connection, EXISTING, schema));
        for (TableScript script : scripts) {
            for (String table : script.grows(existing)) {
                List<String> publishing = Queries.column(connection, OF_TABLE, schema, table);
                if (!publishing.isEmpty()) {
                    publications.addAll(publishing);
                    schemas.add(schema);
                    statements.add(script.sql());
                }
            }
        }
    }
}
