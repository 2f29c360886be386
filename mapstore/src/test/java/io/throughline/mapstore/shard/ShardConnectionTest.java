package io.throughline.mapstore.shard;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What PostgreSQL says of a write that fails, in the transaction or behind its COMMIT. */
@ExtendWith(SharedShards.class)
class ShardConnectionTest {

    private static final String SHARD = "shard-1";
    private static final String CANCELLED = "SELECT pg_cancel_backend(pg_backend_pid()), pg_sleep(5)";

    private GridDatabase database;
    private ShardPool pool;

    @BeforeEach
    void open(GridDatabase gridDatabase) {
        database = gridDatabase;
        database.execute(
                SHARD,
                "CREATE SCHEMA kv; CREATE TABLE kv.told (word text); GRANT ALL ON SCHEMA kv TO throughline;"
                        + " GRANT ALL ON kv.told TO throughline");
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
    void close() {
        pool.close();
    }

    private FailureKind kindOf(String sql) throws SQLException {
        try (ShardConnection connection = pool.connect();
                Statement statement = connection.jdbc().createStatement()) {
            SQLException failure = catchThrowableOfType(SQLException.class, () -> statement.execute(sql));
            assertThat((Throwable) failure).isNotNull();
            FailureKind kind = connection.kindOf(failure);
            connection.rollBack();
            return kind;
        }
    }

    @Test
    void what_is_cancelled_before_its_commit_is_not_stored() throws SQLException {
        assertThat(kindOf("BEGIN; INSERT INTO kv.told VALUES ('never'); " + CANCELLED + "; COMMIT; SELECT 1"))
                .isEqualTo(FailureKind.NOT_STORED);
        assertThat(database.query(SHARD, "SELECT word FROM kv.told")).isEmpty();
    }

    @Test
    void a_write_to_a_read_only_server_is_not_stored_though_the_pool_evicts_its_connection() throws SQLException {
        assertThat(kindOf("BEGIN READ ONLY; INSERT INTO kv.told VALUES ('never'); COMMIT; SELECT 1"))
                .isEqualTo(FailureKind.NOT_STORED);
    }

    @ParameterizedTest
    @ValueSource(strings = {CANCELLED, "EXECUTE never_prepared", "SELECT FROM pg_authid", "SELECT 1 / 0"})
    void whatever_fails_behind_a_commit_may_be_stored(String behind) throws SQLException {
        assertThat(kindOf("BEGIN; INSERT INTO kv.told VALUES ('stored'); COMMIT; " + behind))
                .isEqualTo(FailureKind.MAYBE_STORED);
        assertThat(database.query(SHARD, "SELECT word FROM kv.told")).containsExactly("stored");
    }
}
