package io.throughline.mapstore.member;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.migration.SchemaMigration;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.open.Tables;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
class TombstonePurgeTest {

    @Test
    void old_tombstones_go_and_nothing_else_does(GridDatabase database) throws SQLException {
        GridConfig config = database.config();
        SchemaMigration.migrate(config);
        // Enough rows for several slices of the table.
        database.execute("shard-1", """
                INSERT INTO blobs.entries (key, partition, value, written_at)
                SELECT 'filler-' || n, 1, decode(repeat(md5(n::text), 60), 'hex'), now() - interval '2 hours'
                FROM generate_series(1, 20000) AS n;
                INSERT INTO blobs.entries (key, partition, value, attempts, written_at)
                SELECT 'old-' || n, 1, NULL, ARRAY[n], now() - interval '61 minutes' FROM generate_series(1, 50) AS n;
                INSERT INTO blobs.entries (key, partition, value, attempts, written_at)
                SELECT 'young-' || n, 1, NULL, ARRAY[n], now() - interval '59 minutes' FROM generate_series(1, 50) AS n""");
        try (ShardPool pool = pool(config);
                TombstonePurge purge = new TombstonePurge(
                        List.of(pool),
                        config.maps().stream().map(Tables::of).toList(),
                        Duration.ofHours(1),
                        () -> true)) {
            try (Connection other = database.connect("shard-1");
                    Statement lock = other.createStatement()) {
                other.setAutoCommit(false);
                lock.execute("SELECT FROM blobs.entries WHERE key = 'old-1' FOR UPDATE");
                assertThat(purge.purge()).as("all but one that is locked").isEqualTo(49);
            }
            assertThat(purge.purge()).isEqualTo(1);
            assertThat(purge.purge()).isZero();
        }
        assertThat(database.query("shard-1", "SELECT count(*) FROM blobs.entries WHERE key LIKE 'young-%'"))
                .containsExactly("50");
        assertThat(database.query("shard-1", "SELECT count(*) FROM blobs.entries WHERE key LIKE 'filler-%'"))
                .containsExactly("20000");
    }

    @Test
    void what_is_thrown_at_one_look_does_not_keep_it_from_the_next() throws InterruptedException {
        CountDownLatch looks = new CountDownLatch(2);
        try (TombstonePurge purge = new TombstonePurge(List.of(), List.of(), Duration.ofMillis(40), () -> {
            looks.countDown();
            throw new StackOverflowError("of a test");
        })) {
            purge.start();
            assertThat(looks.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    private static ShardPool pool(GridConfig config) {
        ShardConnections connections = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "test");
        return new ShardPool(
                "shard-1",
                connections.primaryOf(config.shards().get(0)),
                1,
                1,
                Duration.ofSeconds(2),
                new SimpleMeterRegistry());
    }
}
