package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.IndeterminateOperationStateException;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An acknowledged write is on a quorum, whatever is done to the shard's settings meanwhile. Without the guard each of
 * these puts is acknowledged while its row is on the primary alone.
 */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RpoGuardTest {

    private GridDatabase database;
    private EmbeddedGrid grid;
    private String key;

    @BeforeAll
    void start(GridDatabase gridDatabase) {
        database = gridDatabase;
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + "write: {on-degraded: refuse}\n");
        key = grid.keyOn(grid.member(0), "shard-1");
    }

    @BeforeEach
    void put() {
        await().ignoreExceptions().untilAsserted(() -> grid.kv().set(key, "before"));
    }

    @AfterEach
    void restore() {
        standbys().forEach(database.shards()::resume);
        database.restoreStandbyNames("shard-1");
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private List<Node> standbys() {
        return database.shards().shard("shard-1").standbys();
    }

    private List<String> row() {
        return database.query("shard-1", "SELECT value FROM kv.entries WHERE key = '" + key + "'");
    }

    private static void assertUnknown(ThrowingCallable put) {
        assertThatThrownBy(put)
                .hasRootCauseInstanceOf(IndeterminateOperationStateException.class)
                .hasMessageContaining("[UNKNOWN NOT_REPLICATED]");
    }

    @Test
    void while_replication_is_off_a_put_is_refused_and_reads_go_on() {
        database.standbyNames("shard-1", "");
        await().untilAsserted(() -> assertThatThrownBy(() -> grid.kv().set(key, "during"))
                .hasMessageContaining("[REFUSED NOT_REPLICATED]")
                .hasMessageContaining("Nothing was stored"));
        assertThat(row()).containsExactly("before");
        grid.kv().evict(key);
        assertThat(grid.kv().get(key)).isEqualTo("before");

        database.restoreStandbyNames("shard-1");
        await().ignoreExceptions().untilAsserted(() -> grid.kv().set(key, "after"));
        assertThat(row()).containsExactly("after");
    }

    @Test
    void a_commit_released_by_emptying_the_standby_names_is_not_acknowledged() {
        CompletableFuture<Void> put = putThatWaitsForStandbys("during");
        database.standbyNames("shard-1", "");
        assertUnknown(() -> resultOf(put));
        assertThat(row()).as("committed on the primary, and so in doubt").containsExactly("during");
        await().untilAsserted(
                        () -> assertThat(grid.kv().containsKey(key) ? grid.kv().get(key) : "during")
                                .as("memory must not keep the older value")
                                .isEqualTo("during"));
    }

    @Test
    void a_commit_whose_wait_was_cancelled_is_not_acknowledged() {
        CompletableFuture<Void> put = putThatWaitsForStandbys("during");
        database.query("shard-1", "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
        assertUnknown(() -> resultOf(put));
    }

    private CompletableFuture<Void> putThatWaitsForStandbys(String value) {
        standbys().forEach(database.shards()::pause);
        CompletableFuture<Void> put = grid.kv().setAsync(key, value).toCompletableFuture();
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> database.query("shard-1", "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
                                .size()
                        > 0);
        return put;
    }

    /** With remote_write a standby has it in its memory when the commit returns. */
    @ParameterizedTest
    @ValueSource(strings = {"local", "remote_write"})
    void synchronous_commit_lowered_for_the_role_is_noticed(String lowered) {
        String inDatabase = "ALTER ROLE throughline IN DATABASE " + database.name();
        database.execute("shard-1", inDatabase + " SET synchronous_commit = " + lowered);
        endSessions();
        await().untilAsserted(() -> assertThatThrownBy(() -> grid.kv().set(key, "during"))
                .hasMessageContaining("[REFUSED NOT_REPLICATED]"));
        assertThat(row()).containsExactly("before");

        database.execute("shard-1", inDatabase + " RESET synchronous_commit");
        endSessions();
        await().ignoreExceptions().untilAsserted(() -> grid.kv().set(key, "after"));
    }

    @Test
    void what_a_trigger_says_is_no_word_about_the_replication() {
        database.execute("shard-1", """
                CREATE FUNCTION kv.talk() RETURNS trigger LANGUAGE plpgsql AS $$
                BEGIN
                    RAISE NOTICE 'a row';
                    RAISE WARNING 'another row';
                    RETURN NULL;
                END $$;
                CREATE TRIGGER talk AFTER INSERT OR UPDATE ON kv.entries FOR EACH ROW EXECUTE FUNCTION kv.talk()""");
        grid.kv().set(key, "told");
        assertThat(row()).containsExactly("told");
        database.execute("shard-1", "DROP FUNCTION kv.talk() CASCADE");
    }

    private void endSessions() {
        database.query(
                "shard-1",
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'throughline' AND datname = '"
                        + database.name() + "'");
    }

    @Test
    void whoever_chooses_availability_gets_a_warning_instead(GridDatabase another) {
        try (EmbeddedGrid available = EmbeddedGrid.start(another, 1, yaml -> yaml + "write: {on-degraded: warn}\n")) {
            database.standbyNames("shard-1", "");
            available.kv().set(key, "on one machine");
            assertThat(another.query("shard-1", "SELECT value FROM kv.entries WHERE key = '" + key + "'"))
                    .containsExactly("on one machine");
            assertThat(available
                            .meters()
                            .get("throughline.batch.degraded")
                            .tag("shard", "shard-1")
                            .counter()
                            .count())
                    .isPositive();
        }
    }
}
