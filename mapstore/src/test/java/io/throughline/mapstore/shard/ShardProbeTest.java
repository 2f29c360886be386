package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.Secrets;
import io.throughline.mapstore.ShardHealth;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.EOFException;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/** What of a shard's standbys counts. */
@ExtendWith(SharedShards.class)
class ShardProbeTest {

    private static final String SHARD = "shard-1";

    private GridDatabase database;
    private ShardPool pool;

    @BeforeEach
    void open(GridDatabase gridDatabase) {
        database = gridDatabase;
        GridConfig config = database.config();
        pool = new ShardPool(
                SHARD,
                new ShardConnections(database.name(), config.database().credentials(), config.connections(), "a test")
                        .primaryOf(config.shards().get(0)),
                1,
                1,
                PATIENCE,
                new SimpleMeterRegistry());
    }

    @AfterEach
    void restore() {
        database.restoreStandbyNames(SHARD);
        pool.close();
    }

    @Test
    void both_standbys_count() {
        await().untilAsserted(() -> {
            ShardHealth health = ShardProbe.of(pool, database.config());
            assertThat(health.writable()).as(health.reason()).isTrue();
            assertThat(health.synchronousStandbys()).isEqualTo(2);
            assertThat(health.streamingStandbys()).isEqualTo(2);
        });
    }

    @Test
    void why_none_answers_is_what_was_met_and_not_what_the_pool_counts() {
        SQLException silent = new SQLException("an I/O error", new SocketTimeoutException("Read timed out"));

        assertThat(ShardProbe.cause(new SQLTransientConnectionException("total=5, active=5", silent)))
                .isEqualTo(": Read timed out");
        assertThat(ShardProbe.cause(new SQLTransientConnectionException("total=5, active=5")))
                .isEmpty();
        assertThat(ShardProbe.cause(new SQLException("permission denied"))).isEqualTo(": permission denied");
        assertThat(ShardProbe.cause(new SQLException("an I/O error", new EOFException())))
                .isEqualTo(": an I/O error");
    }

    /** As pg_basebackup does it: PostgreSQL takes its word for a standby's. */
    @Test
    void a_standby_that_is_being_cloned_does_not() throws SQLException {
        database.standbyNames(SHARD, "ANY 1 (a_clone)");
        try (Connection clone = replicating("a_clone");
                PGReplicationStream wal = temporarySlot(clone)) {
            await().untilAsserted(() -> {
                wal.readPending();
                wal.setFlushedLSN(wal.getLastReceiveLSN());
                wal.forceUpdateStatus();
                assertThat(database.query(
                                SHARD,
                                "SELECT sync_state FROM pg_stat_replication"
                                        + " WHERE application_name = 'a_clone' AND state = 'streaming'"))
                        .containsExactly("quorum");
            });
            ShardHealth health = ShardProbe.of(pool, database.config());
            assertThat(health.writable()).isFalse();
            assertThat(health.reason()).contains("a_clone (a base backup)", "none in that list is connected");
            assertThat(health.streamingStandbys()).isEqualTo(2);
        }
    }

    private Connection replicating(String name) throws SQLException {
        Properties properties = new Properties();
        PGProperty.USER.set(properties, "postgres");
        PGProperty.PASSWORD.set(
                properties, Secrets.read(database.shards().secrets().postgres()));
        PGProperty.APPLICATION_NAME.set(properties, name);
        PGProperty.REPLICATION.set(properties, "database");
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "10");
        String primary = database.shards().shard(SHARD).primary().address();
        return DriverManager.getConnection("jdbc:postgresql://" + primary + "/" + database.name(), properties);
    }

    private PGReplicationStream temporarySlot(Connection connection) throws SQLException {
        PGConnection postgres = connection.unwrap(PGConnection.class);
        postgres.getReplicationAPI()
                .createReplicationSlot()
                .physical()
                .withSlotName("pg_basebackup_1")
                .withTemporaryOption()
                .make();
        return postgres.getReplicationAPI()
                .replicationStream()
                .physical()
                .withSlotName("pg_basebackup_1")
                .withStartPosition(LogSequenceNumber.valueOf(database.query(SHARD, "SELECT pg_current_wal_flush_lsn()")
                        .get(0)))
                .start();
    }
}
