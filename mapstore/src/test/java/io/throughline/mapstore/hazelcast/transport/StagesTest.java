package io.throughline.mapstore.hazelcast.transport;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.internal.MemberSecurity;
import io.throughline.tls.GridTls;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class StagesTest {

    @Test
    void a_running_grid_becomes_secure_without_losing_a_write(GridDatabase database) {
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid = EmbeddedGrid.start(database, 0, yaml -> yaml.replace("members: 0", "members: 3"))) {
            HazelcastInstance plain = grid.joinUnawareOfOthers();
            assertThatThrownBy(() -> grid.join(secure.yaml("mode: require")))
                    .hasMessageContaining("begin with mode: accept");
            HazelcastInstance accepting = grid.join(secure.yaml("mode: accept"));
            HazelcastInstance staying = grid.join(secure.yaml("mode: accept"));
            assertThat(statusOf(staying).plainMembers()).isPositive();
            AtomicBoolean done = new AtomicBoolean();
            AtomicInteger written = new AtomicInteger();
            CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
                while (!done.get()) {
                    staying.getMap("kv").set("key-" + written.get(), "value");
                    written.incrementAndGet();
                    LockSupport.parkNanos(10_000_000);
                }
            });

            for (HazelcastInstance restarted : List.of(plain, accepting)) {
                grid.awaitSafe();
                grid.leave(restarted).join();
                database.settings(database.yaml() + secure.yaml("mode: prefer"));
                awaitMode(grid, Mode.PREFER);
                grid.join(secure.yaml("mode: prefer"));
            }
            assertThat(grid.members()).allMatch(member -> statusOf(member).plainMembers() == 0);
            String user = secure.addUser("staged", "throughline_admins");
            HazelcastInstance client = grid.newClient(
                    config -> GridTls.login(config, secure.authority(), user, SecureDatabase.passwordOf(user)));
            try {
                database.settings(database.yaml() + secure.yaml("mode: require"));
                awaitMode(grid, Mode.REQUIRE);
                int before = written.get();
                await().until(() -> writes.isDone() || written.get() > before + 20);
                done.set(true);
                writes.join();

                assertThat(database.sum("SELECT count(*) FROM kv.entries")).isEqualTo(written.get());
                assertThat(client.getMap("kv").get("key-0")).isEqualTo("value");
            } finally {
                client.shutdown();
            }
        }
    }

    private static void awaitMode(EmbeddedGrid grid, Mode mode) {
        await().until(() ->
                grid.members().stream().allMatch(member -> statusOf(member).mode() == mode));
    }

    private static MemberSecurity.Status statusOf(HazelcastInstance member) {
        return MemberSecurity.of(member).orElseThrow().status();
    }
}
