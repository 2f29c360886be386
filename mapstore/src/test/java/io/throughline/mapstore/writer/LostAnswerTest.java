package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.partition.PartitionService;
import io.throughline.mapstore.fixture.CachedCopies;
import io.throughline.mapstore.fixture.FaultProxy.Held;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.fixture.StepwiseMove;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Connections that hang or deliver late under a put. With the raise of the epoch taken out of {@link ShardWriter},
 * the two tests of late delivery find the older value in the row.
 */
@ExtendWith(SharedShards.class)
@Tag("slow")
class LostAnswerTest {

    private GridDatabase database;
    private ProxiedShard shard;

    @BeforeEach
    void start(GridDatabase gridDatabase) throws IOException {
        database = gridDatabase;
        shard = new ProxiedShard(
                database, "connections: {socket-timeout: 1s, connect-timeout: 1s}\nwrite: {timeout: 4s}\n");
    }

    @AfterEach
    void stop() throws IOException {
        shard.close();
    }

    @Test
    @Tag("gate")
    void a_statement_that_arrives_after_its_resend_and_newer_puts_changes_nothing() throws Exception {
        onlyTheEpochProtects();
        Held held = shard.proxy.holdToServer();
        shard.grid.kv().set(shard.key, "sent twice");
        assertThat(held.hasBytes()).isTrue();
        shard.grid.kv().set(shard.key, "newest");
        deliverAndAwait(held);
        assertThat(shard.row()).containsExactly("newest");
    }

    @Test
    @Tag("gate")
    void a_put_long_answered_unknown_never_lands_after_newer_ones() throws Exception {
        onlyTheEpochProtects();
        shard.proxy.refuseNew(true);
        Held held = shard.proxy.holdToServer();
        CompletableFuture<Void> put =
                shard.grid.kv().setAsync(shard.key, "given up").toCompletableFuture();
        assertThatThrownBy(() -> resultOf(put))
                .hasRootCauseInstanceOf(IndeterminateOperationStateException.class)
                .hasMessageContaining("[UNKNOWN WRITE_TIMEOUT]")
                .hasMessageContaining(shard.key);
        shard.proxy.refuseNew(false);
        await().ignoreExceptions().untilAsserted(() -> shard.grid.kv().set(shard.key, "newest"));
        deliverAndAwait(held);
        assertThat(shard.row()).containsExactly("newest");
        assertThat(shard.grid.kv().get(shard.key)).isEqualTo("newest");
    }

    /** The member reaches its shard no more, so it cannot raise its epoch. */
    @Test
    @Tag("gate")
    void a_put_that_has_failed_as_unknown_is_rejected_after_its_cutoff() throws Exception {
        Held held = shard.proxy.holdFrom("given up");
        CompletableFuture<Void> put =
                shard.grid.kv().setAsync(shard.key, "given up").toCompletableFuture();
        await().until(held::hasBytes);
        shard.proxy.refuseNew(true);
        shard.proxy.holdToServer();
        assertThatThrownBy(() -> resultOf(put)).hasMessageContaining("[UNKNOWN");
        database.execute("shard-1", "UPDATE kv.entries SET value = 'newest'");

        deliverAndAwait(held);

        assertThat(shard.row()).containsExactly("newest");
    }

    @Test
    @Tag("gate")
    void a_put_that_may_be_on_its_old_shard_is_not_called_refused_by_its_new_one() throws Exception {
        StepwiseMove.enable(
                database, database.config(database.yaml(database.hosts()) + "maps: {kv: {value-format: text}}"));
        database.execute("shard-2", "ALTER TABLE kv.entries ADD CHECK (value <> 'in doubt')");
        shard.grid.kv().set(shard.key, "before");
        ByteArrayOutputStream traffic = shard.proxy.record();
        shard.proxy.refuseNew(true);
        Held held = shard.proxy.holdToServer();
        CompletableFuture<Void> put =
                shard.grid.kv().setAsync(shard.key, "in doubt").toCompletableFuture();
        await().until(held::hasBytes);

        StepwiseMove.ofAll(database, "shard-1", "shard-2").decide().publish();

        // After a stall, the pool tests the held connection first, and the put is never sent there.
        assertThatThrownBy(put::join)
                .hasMessageContaining(
                        traffic.toString(StandardCharsets.UTF_8).contains("in doubt") ? "[UNKNOWN" : shard.key);
        await().ignoreExceptions().until(() -> shard.grid.kv().get(shard.key), "before"::equals);
    }

    /** Else the lost backend is gone before its statement arrives, and nothing is left for the epoch to refuse. */
    private void onlyTheEpochProtects() {
        database.execute("shard-1", "REVOKE EXECUTE ON FUNCTION pg_terminate_backend FROM PUBLIC");
    }

    private static void deliverAndAwait(Held held) throws IOException {
        held.deliver();
        await().until(held::answered);
    }

    @Test
    void after_an_unknown_outcome_the_entry_is_evicted_and_the_next_read_asks_the_shard() throws Exception {
        CachedCopies.setLasting(shard.grid.kv(), shard.key, "outlasts the test unless it is evicted");
        shard.proxy.refuseNew(true);
        shard.proxy.holdToServer();
        CompletableFuture<Void> put =
                shard.grid.kv().setAsync(shard.key, "in doubt").toCompletableFuture();
        assertThatThrownBy(() -> resultOf(put)).hasMessageContaining("[UNKNOWN");
        database.execute(
                "shard-1", "UPDATE kv.entries SET value = 'what the shard has' WHERE key = '" + shard.key + "'");
        shard.proxy.refuseNew(false);
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(shard.grid.kv().get(shard.key)).isEqualTo("what the shard has"));
    }

    /** They wait without a thread until their lane begins them, and it has the first one's 4 s to fight with its connection. */
    @Test
    void puts_that_come_while_their_lane_hangs_are_refused() {
        putWhileTheLaneHangs();
    }

    @Test
    @Tag("soak")
    @Tag("latency")
    void the_wait_for_a_hanging_lane_counts_towards_the_write_timeout() {
        assertThat(putWhileTheLaneHangs()).isLessThan(Duration.ofMillis(6_500));
    }

    /** Returns how long the later puts took to fail. */
    private Duration putWhileTheLaneHangs() {
        ByteArrayOutputStream traffic = shard.proxy.record();
        shard.proxy.refuseNew(true);
        shard.proxy.holdToServer();
        CompletableFuture<Void> first =
                shard.grid.kv().setAsync(shard.key, "hangs").toCompletableFuture();
        await().until(() -> traffic.toString(StandardCharsets.ISO_8859_1).contains("hangs"));
        long begin = System.nanoTime();
        // One of the first one's partition would wait for it, whatever the lane does.
        PartitionService partitions = shard.grid.member(0).getPartitionService();
        List<CompletableFuture<Void>> others = shard.grid.keysOn(shard.grid.member(0), "shard-1", "other-", 50).stream()
                .filter(other -> !partitions.getPartition(other).equals(partitions.getPartition(shard.key)))
                .map(other -> shard.grid.kv().setAsync(other, "v").toCompletableFuture())
                .toList();
        assertThat(others)
                .allSatisfy(put ->
                        assertThatThrownBy(() -> resultOf(put)).hasMessageContaining("[REFUSED SHARD_UNAVAILABLE]"));
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        assertThatThrownBy(() -> resultOf(first)).hasMessageContaining("[UNKNOWN");
        return took;
    }
}
