package io.throughline.mapstore.table.user;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.Shop;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.schema.UserTables;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members keep their plans, so a plan for an empty table must still find a key of several columns through the index. */
@ExtendWith(SharedShards.class)
class KeyPlansTest {

    private static final int KEYS = 100;

    private static final String ROWS_READ = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relnamespace = 'shop'::regnamespace""";

    private record Parameters(String keys, String documents, String deadlines, String ids)
            implements UserStatements.Arrays {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT                            | SELECT
            SELECT                            | VACUUM ANALYZE shop.lines
            CREATE INDEX ON lines (line)      | SELECT
            CREATE INDEX ON lines (line)      | INSERT INTO shop.lines VALUES (-1, 1), (-1, 2), (-2, 1); ANALYZE shop.lines
            """)
    void a_batch_of_100_keys_reads_about_100_rows_of_200_000(String index, String statistics, GridDatabase database)
            throws SQLException {
        database.execute(Shop.SHARD, "DROP SCHEMA IF EXISTS shop CASCADE");
        Shop shop = Shop.create(database, """
                CREATE TABLE lines (tenant bigint, line integer, amount integer, PRIMARY KEY (tenant, line))
                    WITH (autovacuum_enabled = off);""" + index);
        shop.execute(statistics);
        List<String> statements = statements(database);

        try (Connection connection = database.connect(Shop.SHARD);
                Statement session = connection.createStatement()) {
            session.execute("SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET jit = off");
            for (int each = 0; each < statements.size(); each++) {
                session.execute("PREPARE p%d (text[], text[]) AS %s".formatted(each, statements.get(each)));
                session.execute("EXECUTE p%d ('{}', '{}')".formatted(each));
            }
            shop.execute("INSERT INTO shop.lines SELECT n / 2000, n % 2000 FROM generate_series(0, 199999) AS n");
            String keys = IntStream.range(0, KEYS)
                    .mapToObj(number -> "'[%d, %d]'".formatted(number, number * 19))
                    .collect(joining(", "));

            connection.setAutoCommit(false);
            for (int each = 0; each < statements.size(); each++) {
                long before = rowsRead(session);
                session.execute(
                        "EXECUTE p%d (ARRAY[%s], array_fill('{\"amount\": 1}'::text, '{100}'))".formatted(each, keys));
                // A write also meets the version that the one before it has left.
                assertThat(rowsRead(session) - before).as(statements.get(each)).isBetween((long) KEYS, 3L * KEYS);
            }
            connection.rollback();
        }
    }

    /** Returns a load, a write and a delete. */
    private static List<String> statements(GridDatabase database) {
        GridMapConfig map = UserTables.lookUp(database.config(database.yaml() + Shop.map("lines")))
                .map("lines")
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

    private static long rowsRead(Statement session) throws SQLException {
        try (ResultSet row = session.executeQuery(ROWS_READ)) {
            row.next();
            return row.getLong(1);
        }
    }
}
