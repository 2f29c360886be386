package io.throughline.mapstore.table.entries;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;

/** Members keep a statement's plan while its table grows. No member runs here, so nothing else reads or changes the rows. */
@ExtendWith(SharedShards.class)
class PlainStatementsTest {

    private static final int ROWS = 10_000;

    private static final String INSERT = """
            INSERT INTO app.entries (map, key, partition, value, written_at)
            SELECT 'app', number, number %% 1000, 'v', now() FROM generate_series(%s, %s) AS number""";

    private static final String ROWS_READ = """
            SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM pg_class WHERE relnamespace = 'app'::regnamespace""";

    @Test
    void plans_that_were_made_for_a_small_table_do_not_read_all_of_a_large_one(GridDatabase database)
            throws SQLException {
        GridConfig config =
                database.config(database.yaml() + "  'app*': {value-format: text, semantics: plain, schema: app}\n");
        SchemaMigration.migrate(config);
        Table table = Tables.of(config.map("app").orElseThrow());
        database.execute("shard-1", "ALTER TABLE app.entries SET (autovacuum_enabled = off)");
        database.execute(
                "shard-1",
                INSERT.formatted(1, 20)
                        + "; UPDATE app.entries SET max_idle_ms = 0 WHERE partition > 1; ANALYZE app.entries");

        try (Connection connection = database.connect("shard-1");
                Statement session = connection.createStatement()) {
            connection.unwrap(PGConnection.class).setPrepareThreshold(1);
            connection.setAutoCommit(false);
            session.execute("SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET jit = off");
            maintain(table, connection);
            connection.commit();
            database.execute("shard-1", INSERT.formatted(21, ROWS));

            maintain(table, connection);

            assertThat(Sql.of(ROWS_READ).number(connection)).isBetween(1L, ROWS / 10L);
        }
    }

    @Test
    void members_and_shards_agree_on_the_end_of_a_row(GridDatabase database) throws SQLException {
        String end = EntriesLayout.endIfUsedNow("to_timestamp(0)", "ttl", "idle")
                .replace("clock_timestamp()", "to_timestamp(used)");
        String query =
                "SELECT coalesce(round(extract(epoch FROM %s) * 1000), %s)::bigint FROM (VALUES (?, ?, ?)) AS given (ttl, idle, used)"
                        .formatted(end, Long.MAX_VALUE);
        Random random = new Random(54);
        LongSupplier time = () -> random.nextInt(5) == 0 ? 0 : random.nextLong(1L << random.nextInt(41));
        try (Connection connection = database.connect("shard-1")) {
            for (int round = 0; round < 1_000; round++) {
                Lifetime lifetime = new Lifetime(time.getAsLong(), time.getAsLong());
                long second = time.getAsLong() / 1_000;
                assertThat(Sql.of(query)
                                .with(lifetime.ttlMillis())
                                .with(lifetime.maxIdleMillis())
                                .with(second)
                                .number(connection))
                        .as("%s, used at second %s", lifetime, second)
                        .isEqualTo(lifetime.end(0, second * 1_000));
            }
        }
    }

    private static void maintain(Table table, Connection connection) throws SQLException {
        RowAddress row = RowAddress.of(Verb.PUT, table, "1", 1, "shard-1");
        table.lifetimes().complete(connection, List.of(1), Set.of(), map -> new Lifetime(0, 3_600_000));
        table.lifetimes().renew(connection, List.of(row));
        Sql expire = Sql.of("SET LOCAL throughline.may_write = 'true'")
                .then(table.ends().expire(List.of(new RowWrite(row, null, null))));
        try (PreparedStatement statement = expire.prepare(connection)) {
            statement.execute();
        }
    }
}
