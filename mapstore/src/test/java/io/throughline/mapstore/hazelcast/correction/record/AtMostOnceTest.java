package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.mapstore.hazelcast.Partitions.SHARD;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.PartitionStateManager;
import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.Counter;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A partition is marked as migrating while a store waits for its commit, as at the beginning of a move. */
@ExtendWith(SharedShards.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AtMostOnceTest {

    private EmbeddedGrid grid;
    private HazelcastInstance member;
    private IMap<String, String> kv;
    private String key;

    @BeforeAll
    void start(GridDatabase database) {
        grid = EmbeddedGrid.start(database, 1, yaml -> yaml + "write: {timeout: 60s}\n");
        member = grid.member(0);
        kv = grid.kv();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @BeforeEach
    void aRow() {
        key = Partitions.newKey(member);
        kv.set(key, "x");
    }

    @Test
    void a_processor_is_not_applied_twice() throws Exception {
        assertUnknown(whileThePartitionMoves(
                () -> kv.executeOnKey(key, entry -> entry.setValue(entry.getValue() + "!"))));
        assertThat(rows()).containsExactly("x!");
    }

    @Test
    void a_replace_that_was_applied_does_not_report_that_it_was_not() throws Exception {
        assertUnknown(whileThePartitionMoves(() -> kv.replace(key, "x", "y")));
        assertThat(rows()).containsExactly("y");
    }

    @Test
    void the_unknown_outcome_is_counted_among_the_refusals() throws Exception {
        Counter refusals = grid.meters().counter("throughline.refusals", "code", "PARTITION_MOVED");
        double before = refusals.count();

        assertUnknown(whileThePartitionMoves(() -> kv.replace(key, "x", "y")));

        assertThat(refusals.count() - before).isEqualTo(1);
    }

    @Test
    void a_processor_on_several_keys_is_not_applied_twice() throws Exception {
        assertUnknown(whileThePartitionMoves(
                () -> kv.executeOnKeys(Set.of(key), entry -> entry.setValue(entry.getValue() + "!"))));

        assertThat(rows()).containsExactly("x!");
    }

    @Test
    void a_put_of_many_entries_is_repeated() throws Exception {
        whileThePartitionMoves(Executors.callable(() -> kv.putAll(Map.of(key, "y"))))
                .get(30, SECONDS);

        assertThat(kv.get(key)).isEqualTo("y");
    }

    @Test
    void a_plain_put_is_repeated() throws Exception {
        whileThePartitionMoves(() -> kv.put(key, "y")).get(30, SECONDS);
        assertThat(rows()).containsExactly("y");
    }

    @Test
    void a_commit_is_repeated_and_keeps_its_lock_until_then() throws Exception {
        Future<?> commit = beginMoveDuring(() -> member.executeTransaction(
                transaction -> transaction.getMap("kv").put(key, "y")));
        assertThat(Partitions.<Boolean>onPartitionThread(
                        member,
                        key,
                        store -> store.isLocked(Partitions.engine(member).toData(key))))
                .isTrue();
        partitions().clearMigratingFlag(Partitions.of(member, key));

        commit.get(30, SECONDS);
        assertThat(kv.isLocked(key)).isFalse();
        assertThat(rows()).containsExactly("y");
    }

    private Future<?> whileThePartitionMoves(Callable<?> call) throws Exception {
        Future<?> result = beginMoveDuring(call);
        partitions().clearMigratingFlag(Partitions.of(member, key));
        return result;
    }

    private Future<?> beginMoveDuring(Callable<?> call) throws Exception {
        Future<?> result;
        try (HeldRow held = HeldRow.of(grid.database(), SHARD, key)) {
            result = Partitions.inBackground(call);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> grid.database().sum("SELECT count(*) FROM pg_locks WHERE NOT granted") > 0);
            partitions().trySetMigratingFlag(Partitions.of(member, key));
            Partitions.expire(member, key);
            held.letGo();
        }
        Partitions.awaitOperations(member, key, 0);
        return result;
    }

    private PartitionStateManager partitions() {
        return ((InternalPartitionServiceImpl) Partitions.engine(member).getPartitionService())
                .getPartitionStateManager();
    }

    private static void assertUnknown(Future<?> result) {
        assertThatThrownBy(() -> result.get(30, SECONDS))
                .hasCauseInstanceOf(IndeterminateOperationStateException.class)
                .hasMessageContaining("[UNKNOWN PARTITION_MOVED]");
    }

    private List<String> rows() {
        return grid.database().query(SHARD, "SELECT value FROM kv.entries WHERE key = '" + key + "'");
    }
}
