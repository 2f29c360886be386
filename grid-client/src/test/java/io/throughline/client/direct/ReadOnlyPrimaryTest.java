package io.throughline.client.direct;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.query.Predicates;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.handmade.HandMadeServer;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.fixture.OneServerGrid;
import io.throughline.mapstore.shard.ConnectionSource;
import io.throughline.mapstore.shard.ReadOnlyException;
import io.throughline.mapstore.shard.ShardConnections;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary with default_transaction_read_only, as a provider sets it on a full disk and an operator before a switchover. */
@Tag("soak")
class ReadOnlyPrimaryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String SETTINGS = "durability: single\nwhole-map-calls: stored\nread: {timeout: 1m}\n";

    @Test
    void reads_go_on_and_writes_are_refused_until_the_setting_is_off() {
        try (HandMadeServer server = HandMadeServer.start();
                OneServerGrid grid = new OneServerGrid(server, SETTINGS + "write: {timeout: 6s}\n")) {
            eventually(() -> grid.map("kv").set("key", "old"));
            makeReadOnly(server, grid);

            // Only a write that does not wait for its timeout gets this advice.
            String[] refusal = {"[REFUSED SHARD_UNAVAILABLE]", ReadOnlyException.WAY_OUT};
            eventually(() -> assertThatThrownBy(
                            () -> grid.direct("kv").put("key", "lost").run(null, new Sending(Duration.ofSeconds(1))))
                    .hasMessageContainingAll(refusal));
            eventually(() ->
                    assertThatThrownBy(() -> grid.map("kv").set("key", "lost")).hasMessageContainingAll(refusal));
            assertReads(grid, "old");
            assertThat(grid.map("other").get("first use")).isNull();
            try (DirectGrid late =
                    DirectGrid.open(new GridConfigReader().read(grid.settings()), new SimpleMeterRegistry())) {
                assertThat(read(late.map("kv", String.class))).isEqualTo("old");
            }

            server.execute("postgres", "ALTER SYSTEM RESET default_transaction_read_only", "SELECT pg_reload_conf()");
            eventually(() -> grid.map("kv").set("key", "new"));
            assertReads(grid, "new");
        }
    }

    @Test
    void a_read_only_primary_is_not_read_once_another_host_may_have_taken_over() {
        try (HandMadeServer former = HandMadeServer.start();
                HandMadeServer successor = former.standby("successor");
                OneServerGrid grid =
                        new OneServerGrid(former, List.of(former.address(), successor.address()), SETTINGS)) {
            eventually(() -> grid.map("kv").set("key", "old"));
            eventually(() -> assertThat(successor.one(grid.database(), "SELECT value FROM kv.entries"))
                    .isEqualTo("old"));
            makeReadOnly(former, grid);
            grid.endSessions();
            assertReads(grid, "old");

            successor.promote();
            successor.execute(grid.database(), "UPDATE kv.entries SET value = 'new'");
            assertReads(grid, "new");

            // A process that has never seen the successor cannot know what a host that is down has become.
            successor.stop();
            GridConfig config = new GridConfigReader().read(grid.settings());
            ConnectionSource fresh = new ShardConnections(
                            grid.database(), config.database().credentials(), config.connections(), "a test")
                    .primaryOf(config.shards().get(0))
                    .evenIfReadOnly();
            eventually(() -> assertThatThrownBy(() -> fresh.getConnection().close())
                    .hasMessageContainingAll(
                            former.address() + " is read-only", successor.address() + " can't be reached"));
        }
    }

    private static void makeReadOnly(HandMadeServer server, OneServerGrid grid) {
        server.execute("postgres", "ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()");
        eventually(() -> assertThat(grid.health().reason()).contains("read-only"));
    }

    private static void assertReads(OneServerGrid grid, String value) {
        assertThat(read(grid.direct("kv"))).isEqualTo(value);
        assertThat(grid.map("kv").values(Predicates.like("this", "%"))).containsExactly(value);
        grid.map("kv").evict("key");
        assertThat(grid.map("kv").get("key")).isEqualTo(value);
    }

    private static @Nullable Object read(DirectMap map) {
        QueuedTurns turns = new QueuedTurns();
        var found = requireNonNull(map.read("key").start(new Sending(TIMEOUT), turns));
        turns.run();
        return found.join().value();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().ignoreExceptions().untilAsserted(assertion);
    }
}
