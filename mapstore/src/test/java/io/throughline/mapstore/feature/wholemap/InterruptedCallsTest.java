package io.throughline.mapstore.feature.wholemap;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.config.RoutingMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicate;
import io.throughline.localpostgres.Node;
import io.throughline.mapstore.fixture.AppendX;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.FaultProxy;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.Partitions;
import java.io.Serializable;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls on a whole map whose servers or members fail, or fall behind, while they run. */
@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class InterruptedCallsTest {

    private static final String SHARD = "shard-1";
    private static final String STORED = "whole-map-calls: stored\npartitions: 23\n";

    /** Several fetches of a cursor. */
    private static final int ROWS = 2_000;

    /** The backends in which a scan of this database is under way. */
    private static final String SCANS =
            " FROM pg_stat_activity WHERE datname = current_database() AND xact_start IS NOT NULL AND query LIKE 'SELECT key, partition,%'";

    private static void insertRows(GridDatabase database) {
        database.execute(
                SHARD,
                "INSERT INTO kv.entries (key, partition, value, written_at) SELECT n, 0, 'v', now() FROM generate_series(1, "
                        + ROWS + ") AS n");
    }

    /** Matches everything, and acts at the first entry. A member's own query is not serialized. */
    private static Predicate<String, String> atFirstEntry(Runnable action) {
        AtomicBoolean done = new AtomicBoolean();
        return entry -> {
            if (done.compareAndSet(false, true)) {
                action.run();
            }
            return true;
        };
    }

    @Test
    void a_scan_that_loses_its_connection_begins_again(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> STORED + yaml)) {
            insertRows(database);
            Predicate<String, String> cutting = atFirstEntry(
                    () -> assertThat(database.query(SHARD, "SELECT pg_terminate_backend(pid, 60000)" + SCANS))
                            .containsExactly("t"));

            assertThat(grid.kv().values(cutting)).hasSize(ROWS);
        }
    }

    @Test
    void a_standby_answers_unless_it_is_behind(GridDatabase database) {
        List<Node> standbys = database.shards().shard(SHARD).standbys();
        Consumer<String> replay =
                order -> standbys.forEach(node -> database.query(node, "SELECT pg_wal_replay_" + order + "()"));
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> STORED + yaml + "read: {from: standby}\n")) {
            insertRows(database);
            AtomicBoolean onStandby = new AtomicBoolean();
            Runnable look = () -> onStandby.set(standbys.stream()
                    .anyMatch(
                            node -> !database.query(node, "SELECT pid" + SCANS).isEmpty()));
            await().until(() -> {
                assertThat(grid.kv().values(atFirstEntry(look))).hasSize(ROWS);
                return onStandby.get();
            });

            await().until(() -> {
                Predicate<String, String> broken = atFirstEntry(() -> {
                    look.run();
                    throw new NoClassDefFoundError("the predicate's helper");
                });
                assertThatThrownBy(() -> grid.kv().values(broken)).hasMessageContaining("the predicate's helper");
                return onStandby.get();
            });
            look.run();
            assertThat(onStandby).as("the failed scan's transaction is open").isFalse();

            replay.accept("pause");
            await().until(() -> standbys.stream()
                    .allMatch(node -> database.query(node, "SELECT pg_get_wal_replay_pause_state()")
                            .contains("paused")));
            grid.kv().set(grid.keyOn(grid.member(0), SHARD), "new");

            assertThat(grid.kv().size()).isEqualTo(ROWS + 1);
        } finally {
            replay.accept("resume");
        }
    }

    private record AddX() implements BiFunction<String, String, String>, Serializable {
        @Override
        public String apply(String key, String value) {
            return value + "x";
        }
    }

    @Test
    void a_replace_all_that_its_client_sends_again_fails_instead_of_running_twice(GridDatabase database)
            throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> STORED + yaml);
                FaultProxy proxy = FaultProxy.to(
                        () -> grid.member(0).getCluster().getLocalMember().getSocketAddress())) {
            HazelcastInstance client = grid.newClient(config -> {
                config.setProperty("hazelcast.client.shuffle.member.list", "false");
                config.getNetworkConfig().addAddress(proxy.address());
                config.getNetworkConfig().getClusterRoutingConfig().setRoutingMode(RoutingMode.SINGLE_MEMBER);
            });
            try {
                IMap<String, String> map = client.getMap("kv");
                map.set("key", "v");
                map.replaceAll(new AddX());
                map.replaceAll(new AddX());
                assertThat(map.get("key")).isEqualTo("vxx");

                CompletableFuture<Runnable> cut = proxy.loseAnswerTo("AddX");
                Future<?> call = Partitions.inBackground(() -> {
                    map.replaceAll(new AddX());
                    return true;
                });
                await().until(() -> "vxxx".equals(grid.kv().get("key")));
                resultOf(cut).run();

                assertThatThrownBy(call::get).hasMessageContainingAll("[UNKNOWN CALL_INCOMPLETE]", "replaceAll");
                assertThat(map.get("key")).isEqualTo("vxxx");
            } finally {
                client.shutdown();
            }
        }
    }

    @Test
    void a_replace_all_can_be_repeated_after_partitions_have_moved(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 2, yaml -> STORED + yaml)) {
            grid.awaitSafe();
            HazelcastInstance client = grid.newClient();
            try {
                IMap<String, String> map = client.getMap("kv");
                for (int i = 0; i < 100; i++) {
                    map.set("key-" + i, "v");
                }
                map.replaceAll(new AddX());
                assertThat(grid.kv().getLocalMapStats().getLockedEntryCount()).isZero();
                grid.join();
                grid.awaitSafe();
                map.replaceAll(new AddX());
                grid.shutDown(grid.member(1));
                map.replaceAll(new AddX());

                assertThat(map.values()).hasSize(100).containsOnly("vxxx");
            } finally {
                client.shutdown();
            }
        }
    }

    @Test
    void a_processor_whose_owner_is_lost_is_not_run_again_and_the_call_says_that_it_is_incomplete(GridDatabase database)
            throws SQLException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 3, yaml -> STORED + yaml + "write: {timeout: 5m}\n")) {
            grid.awaitSafe();
            HazelcastInstance owner = grid.member(2);
            String key = grid.keyOn(owner, SHARD);
            IMap<String, String> map = grid.kv();
            map.set(key, "v");
            CompletableFuture<?> call;
            try (HeldRow row = HeldRow.ofEveryWrite(database, SHARD)) {
                call = CompletableFuture.runAsync(
                        () -> map.executeOnEntries(new AppendX()), task -> new Thread(task).start());
                await().until(() -> !database.query(
                                SHARD,
                                "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'")
                        .isEmpty());
                CompletableFuture<?> killed =
                        CompletableFuture.runAsync(() -> grid.kill(owner), task -> new Thread(task).start());
                await().until(() -> grid.member(0).getCluster().getMembers().size() == 2);
                row.letGo();
                killed.join();
            }

            assertThatThrownBy(call::join).hasMessageContainingAll("[UNKNOWN CALL_INCOMPLETE]", "'kv'");
            assertThat(map.values()).singleElement().isIn("v", "vx");
        }
    }
}
