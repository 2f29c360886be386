package io.throughline.mapstore.table.entries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.EntryEnd;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowDigest;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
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

    @Test
    void a_cache_maps_row_has_its_max_idle_time_until_somebody_sets_only_its_end(GridDatabase database)
            throws SQLException {
        GridConfig config =
                database.config(database.yaml() + "  'own*': {value-format: text, entry-ttl: row, schema: own}\n");
        SchemaMigration.migrate(config);
        Table table = Tables.of(config.map("own").orElseThrow());
        RowAddress row = RowAddress.of(Verb.PUT, table, "1", 1, "shard-1");
        String end = "SELECT (extract(epoch FROM expires_at) * 1e6)::bigint FROM own.entries";
        try (Connection connection = database.connect("shard-1")) {
            put(connection, row, new Expiry(Expiry.Change.WITH_VALUE, 7_200_000, 600_000));
            long written = Sql.of(end).number(connection);
            table.lifetimes().renew(connection, List.of(row));

            assertThat(Sql.of(end).number(connection)).isBetween(written + 1, written + 60_000_000);
            EntryEnd renewed = endOf(connection, row);
            assertThat(renewed.maxIdleMillis()).isEqualTo(600_000);
            assertThat(renewed.ttlEndsAt()).isCloseTo(Instant.now().plusSeconds(7_200), within(1, ChronoUnit.MINUTES));

            // This is what a resilient client or a member of 0.6.0 does.
            database.execute("shard-1", "UPDATE own.entries SET value = 'new', expires_at = now() + interval '1 day'");
            long given = Sql.of(end).number(connection);
            table.lifetimes().renew(connection, List.of(row));

            assertThat(Sql.of(end).number(connection)).isEqualTo(given);
            assertThat(endOf(connection, row).maxIdleMillis()).isZero();

            put(connection, row, Expiry.NONE);
            assertThat(endOf(connection, row)).isEqualTo(EntryEnd.NEVER);
        }
    }

    private static void put(Connection connection, RowAddress row, Expiry expiry) throws SQLException {
        Sql put = Sql.of("SELECT set_config('throughline.may_write', 'true', true)")
                .then(row.table().batches().put(List.of(new RowWrite(row, row.check("v"), null, expiry))));
        try (PreparedStatement statement = put.prepare(connection)) {
            statement.execute();
        }
    }

    private static EntryEnd endOf(Connection connection, RowAddress row) throws SQLException {
        return Objects.requireNonNull(RowDigest.read(connection, row.table(), List.of(row.key()))
                        .get(row.key()))
                .end();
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
