package io.throughline.mapstore.hazelcast.locks;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.cp.lock.exception.LockOwnershipLostException;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.tls.GridTls;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
@Tag("gate")
class LocksThroughFaultsTest {

    private static final String LINE = "  " + LocksMap.DECLARATION + "\n";

    record Leader(String name) {}

    @Test
    void objects_survive_the_loss_of_every_member_and_only_a_shutdown_frees_a_lock(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                database,
                1,
                yaml -> yaml + LINE,
                config -> config.getCPSubsystemConfig().setSessionTimeToLiveSeconds(3_600))) {
            CPSubsystem killed = grid.member(0).getCPSubsystem();
            killed.getAtomicLong("orders").set(41);
            killed.getAtomicReference("leader").set(new Leader("a"));
            killed.getLock("killed").lockAndGetFence();
            grid.kill(grid.member(0));
            grid.join().getCPSubsystem().getLock("shut down").lockAndGetFence();
            grid.shutDown(grid.member(0));

            CPSubsystem restarted = grid.join().getCPSubsystem();

            assertThat(restarted.getAtomicLong("orders").incrementAndGet()).isEqualTo(42);
            assertThat(restarted.getAtomicReference("leader").get()).isEqualTo(new Leader("a"));
            assertThat(restarted.getLock("killed").tryLock()).isFalse();
            assertThat(restarted.getLock("shut down").tryLockAndGetFence()).isEqualTo(2);
        }
    }

    @Test
    void a_holder_that_stops_renewing_its_session_loses_all_its_locks_and_is_told(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                        database,
                        1,
                        yaml -> yaml + LINE,
                        config -> config.getCPSubsystemConfig()
                                .setSessionTimeToLiveSeconds(6)
                                .setSessionHeartbeatIntervalSeconds(1));
                Link holder = new Link(grid.member(0), PATIENCE)) {
            FencedLock taken = holder.objects.getLock("taken");
            FencedLock untouched = holder.objects.getLock("untouched");
            long fence = taken.lockAndGetFence();
            untouched.lockAndGetFence();
            holder.faults.put("setTtl", call -> Link.lose());

            FencedLock rival = grid.member(0).getCPSubsystem().getLock("taken");
            assertThat(rival.tryLockAndGetFence(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isGreaterThan(fence);
            holder.faults.remove("setTtl");

            assertThatThrownBy(untouched::getFence).isInstanceOf(LockOwnershipLostException.class);
            assertThatThrownBy(taken::unlock).isInstanceOf(LockOwnershipLostException.class);
            assertThat(untouched.lockAndGetFence()).isGreaterThan(1);
        }
    }

    @Test
    void by_default_a_session_ends_a_minute_after_its_last_renewal(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1, yaml -> yaml + LINE)) {
            grid.member(0).getCPSubsystem().getLock("default").lockAndGetFence();

            assertThat(grid.member(0).getCluster().getLocalMember().getAttribute("throughline.locks.session-seconds"))
                    .isEqualTo("60");
            assertThat(database.sum("SELECT count(*) FROM __throughline_locks.entries"
                            + " WHERE expires_at BETWEEN now() AND now() + interval '61 s'"))
                    .isPositive();
        }
    }

    @Test
    void a_client_with_tls_needs_the_right_to_write_the_map(GridDatabase database) {
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid =
                        EmbeddedGrid.start(database, 1, yaml -> yaml + LINE + secure.yaml("mode: require"))) {
            String user = secure.addUser("locker");
            HazelcastInstance client = grid.newClient(
                    config -> GridTls.login(config, secure.authority(), user, SecureDatabase.passwordOf(user)));
            try {
                CPSubsystem objects = client.getCPSubsystem();
                assertThatThrownBy(() -> objects.getLock("secure"))
                        .hasMessageContainingAll("ACCESS_DENIED", LocksMap.NAME);

                secure.everywhere("GRANT USAGE ON SCHEMA __throughline_locks TO locker;"
                        + " GRANT SELECT, INSERT, UPDATE, DELETE ON __throughline_locks.entries TO locker");

                await().ignoreException(HazelcastException.class)
                        .until(() -> objects.getLock("secure").tryLock());
            } finally {
                client.shutdown();
            }
        }
    }

    @Test
    void a_missing_or_wrong_declaration_is_refused_with_the_right_line(GridDatabase database) {
        assertThatThrownBy(() -> database.config(database.yaml() + LINE.replace("entry-ttl: row", "entry-ttl: memory")))
                .hasMessageContaining(LocksMap.DECLARATION);
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            assertThatThrownBy(() -> grid.member(0).getCPSubsystem().getAtomicLong("orders"))
                    .isInstanceOf(UnsupportedOperationException.class)
                    .hasMessageContaining(LocksMap.DECLARATION);
        }
    }
}
