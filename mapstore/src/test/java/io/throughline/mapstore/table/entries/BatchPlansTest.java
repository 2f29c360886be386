package io.throughline.mapstore.table.entries;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.Fingerprint;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;

/** Members keep a statement's plan while its table grows. No member runs here, so nothing else reads or changes the rows. */
@ExtendWith(SharedShards.class)
class BatchPlansTest {

    private static final int ROWS = 5_000;

    /** Only the pages show a scan that passes over entries of the index. */
    private static final String PAGES_READ = """
            SELECT sum(pg_stat_get_xact_blocks_fetched(oid)) + sum(pg_stat_get_xact_tuples_returned(oid))
            FROM pg_class WHERE relnamespace = ?::regnamespace""";

    @ParameterizedTest
    @CsvSource({"bare, bare, 0", "few, few, 20", "unused*, unused, 0", "little*, little, 20"})
    void plans_that_were_made_for_a_small_table_do_not_read_all_of_a_large_one(
            String declared, String map, int small, GridDatabase database) throws SQLException {
        GridConfig config = database.config(database.yaml()
                + "  '%s': {value-format: text, semantics: plain, schema: %s}\n".formatted(declared, map));
        SchemaMigration.migrate(config);
        Table table = Tables.of(config.map(map).orElseThrow());
        String insert = declared.equals(map)
                ? "INSERT INTO %1$s.entries (key, partition, value, written_at) SELECT n, 1, 'v', now()"
                : "INSERT INTO %1$s.entries (map, key, partition, value, written_at) SELECT '%1$s', n, 1, 'v', now()";
        insert += " FROM generate_series(%2$s, %3$s) AS n";
        database.execute("shard-1", "ALTER TABLE %s.entries SET (autovacuum_enabled = off)".formatted(map));
        database.execute("shard-1", insert.formatted(map, 1, small) + "; ANALYZE %s.entries".formatted(map));

        try (Connection connection = database.connect("shard-1");
                Statement session = connection.createStatement()) {
            connection.unwrap(PGConnection.class).setPrepareThreshold(1);
            session.execute("SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off; SET jit = off");
            session.execute("SET throughline.may_write = 'true'");
            connection.setAutoCommit(false);
            for (Sql write : writes(table)) {
                readBy(write, map, connection);
            }
            database.execute("shard-1", insert.formatted(map, small + 1, ROWS));

            SoftAssertions softly = new SoftAssertions();
            for (Sql write : writes(table)) {
                softly.assertThat(readBy(write, map, connection))
                        .as(write.text())
                        .isBetween(1L, 100L);
            }
            softly.assertAll();
        }
    }

    private static List<Sql> writes(Table table) {
        long deadline = System.currentTimeMillis() + 60_000;
        Duration skew = Duration.ofMinutes(2);
        List<RowWrite> plain = rows(table, List.of());
        return List.of(
                table.batches().delete(plain),
                table.batches().conditional(plain),
                table.batches().attempt(plain, skew),
                table.batches().attempt(rows(table, List.of(new Attempt(deadline, 4))), skew),
                table.ends().changeValues(plain),
                table.ends().changeEnds(plain),
                table.batches().put(plain).then(table.lifetimes().leaveIncomplete(plain)));
    }

    /** These keys come last in the index, where a merge join would end. */
    private static List<RowWrite> rows(Table table, List<Attempt> overwritten) {
        return Stream.of("998", "999")
                .map(key -> new RowWrite(
                        RowAddress.of(Verb.PUT, table, key, 1, "shard-1"),
                        new ColumnValue("w", 1),
                        new Attempt(System.currentTimeMillis() + 60_000, 2),
                        Expiry.NONE,
                        Fingerprint.ABSENT,
                        overwritten))
                .toList();
    }

    private static long readBy(Sql write, String schema, Connection connection) throws SQLException {
        long before = Sql.of(PAGES_READ).with(schema).number(connection);
        try (PreparedStatement statement = write.prepare(connection)) {
            statement.execute();
        }
        long read = Sql.of(PAGES_READ).with(schema).number(connection) - before;
        connection.rollback();
        return read;
    }
}
