package io.throughline.mapstore.table.user;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.schema.UserTables;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members keep their plans, so a plan for an empty table must still find a key of several columns through the index. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KeyPlansTest {

    private static final int KEYS = 100;

    private static final String TABLE = """
            CREATE TABLE shop.lines (tenant bigint, line integer, amount integer, PRIMARY KEY (tenant, line))
                WITH (autovacuum_enabled = off)""";

    private static final String SPELT_TABLES = """
            CREATE TYPE shop.channel AS ENUM ('mail', 'push');
            CREATE DOMAIN shop.way AS shop.channel;
            CREATE TABLE shop.links (channel shop.way, urgent boolean, amount integer, code char(9), PRIMARY KEY (channel, urgent, code))
                WITH (autovacuum_enabled = off);
            CREATE TABLE shop.codes (code char(9) PRIMARY KEY, name text, amount integer) WITH (autovacuum_enabled = off)""";

    /** Only the pages show a scan that passes over entries of the index. */
    private static final String READ = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid)), sum(pg_stat_get_xact_blocks_fetched(oid))
            FROM pg_class WHERE relnamespace = 'shop'::regnamespace""";

    private record Parameters(String keys, String documents, String deadlines, String ids)
            implements UserStatements.Arrays {}

    private record Read(long rows, long pages) {}

    private final List<HandMadeServer> servers = new ArrayList<>();
    private final Map<String, List<String>> statementsByTable = new HashMap<>();

    /** PostgreSQL 17 has changed how an index is searched, so Debian's older version runs too. */
    @BeforeAll
    void start(GridDatabase database) {
        Shop.create(database, TABLE + ";" + SPELT_TABLES);
        List.of("lines", "links", "codes").forEach(table -> statementsByTable.put(table, statements(database, table)));
        servers.add(HandMadeServer.start("fsync = off"));
        if (Files.exists(HandMadeServer.installedPrograms())) {
            servers.add(HandMadeServer.start(HandMadeServer.installedPrograms(), "fsync = off"));
        }
    }

    @AfterAll
    void stop() {
        servers.forEach(HandMadeServer::close);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT                            | SELECT
            SELECT                            | VACUUM ANALYZE shop.lines
            CREATE INDEX ON shop.lines (line) | INSERT INTO shop.lines VALUES (-1, 1), (-1, 2), (-2, 1); ANALYZE shop.lines
            """)
    void a_batch_of_100_keys_reads_about_100_rows_of_200_000(String index, String statistics) throws SQLException {
        assertPlansHold(
                "lines",
                "n / 20000, n % 20000 FROM generate_series(0, 199999) AS n",
                number -> "[%d, %d]".formatted(number % 10, number * 199),
                TABLE,
                index,
                statistics);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            links | 'push', true, 0, n | ["push", true, "#"]
            codes | n                  | #
            """)
    void so_does_a_batch_with_enums_booleans_or_padded_texts(String table, String row, String key) throws SQLException {
        assertPlansHold(
                table,
                row + " FROM generate_series(0, 9999) AS n",
                number -> key.replace("#", Integer.toString(number * 99)),
                SPELT_TABLES);
    }

    private void assertPlansHold(String table, String rows, IntFunction<String> key, String... setup)
            throws SQLException {
        List<String> statements = Objects.requireNonNull(statementsByTable.get(table));
        for (HandMadeServer server : servers) {
            server.execute("postgres", "DROP SCHEMA IF EXISTS shop CASCADE", "CREATE SCHEMA shop");
            server.execute("postgres", setup);
            try (Connection connection = server.connect("postgres");
                    Statement session = connection.createStatement()) {
                session.execute("SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET jit = off");
                for (int each = 0; each < statements.size(); each++) {
                    session.execute("PREPARE p%d (text[], text[]) AS %s".formatted(each, statements.get(each)));
                    session.execute("EXECUTE p%d ('{}', '{}')".formatted(each));
                }
                server.execute("postgres", "INSERT INTO shop." + table + " SELECT " + rows);
                connection.setAutoCommit(false);
                assertReadLittle(session, statements, key);
                connection.rollback();
            }
        }
    }

    private static void assertReadLittle(Statement session, List<String> statements, IntFunction<String> key)
            throws SQLException {
        String keys = IntStream.range(0, KEYS)
                .mapToObj(number -> "'" + key.apply(number) + "'")
                .collect(joining(", "));
        for (int each = 0; each < statements.size(); each++) {
            Read before = read(session);
            session.execute(
                    "EXECUTE p%d (ARRAY[%s], array_fill('{\"amount\": 1}'::text, '{100}'))".formatted(each, keys));
            Read after = read(session);
            // A write also meets the version that the one before it has left.
            assertThat(after.rows() - before.rows()).as(statements.get(each)).isBetween((long) KEYS, 3L * KEYS);
            assertThat(after.pages() - before.pages()).as(statements.get(each)).isLessThan(20L * KEYS);
        }
    }

    /** Returns a load, a write and a delete. */
    private static List<String> statements(GridDatabase database, String table) {
        GridMapConfig map = UserTables.lookUp(database.config(database.yaml() + Shop.map(table)))
                .map(table)
                .orElseThrow();
        TableShape shape = Objects.requireNonNull(map.userTable()).knownShape();
        UserLayout layout = new UserLayout(shape, KeyType.of(map));
        UserStatements writes = new UserStatements(layout, true);
        Parameters parameters = new Parameters("$1", "$2", "", "");
        return List.of(
                new UserReads(layout).values(List.of()).text().replace("?::text[]", "$1"),
                writes.merge(parameters, shape.columns().subList(2, 3), "true"),
                writes.delete(parameters, "true"));
    }

    private static Read read(Statement session) throws SQLException {
        try (ResultSet row = session.executeQuery(READ)) {
            row.next();
            return new Read(row.getLong(1), row.getLong(2));
        }
    }
}
