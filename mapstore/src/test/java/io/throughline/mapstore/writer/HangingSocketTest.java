package io.throughline.mapstore.writer;

import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.HeldRow;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class HangingSocketTest {

    @Test
    void a_put_that_hangs_in_its_lanes_socket_ends_as_unknown_and_the_next_put_succeeds(GridDatabase database)
            throws Exception {
        hangAPut(database);
    }

    /**
     * The lane has begun it on its own thread, and tries a second time after 4 s, in a socket that would be given up after 8 s.
     * With {@code BatchWriter.cutOff} taken out it has its answer then.
     */
    @Test
    @Tag("soak")
    @Tag("latency")
    void the_put_does_not_wait_for_the_second_socket_timeout(GridDatabase database) throws Exception {
        assertThat(hangAPut(database)).isLessThan(Duration.ofSeconds(7));
    }

    /** Returns how long the put took to fail. */
    private static Duration hangAPut(GridDatabase database) throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(
                database, 1, yaml -> yaml + "connections: {socket-timeout: 4s}\n" + "write: {timeout: 5s}\n")) {
            String key = grid.keyOn(grid.member(0), "shard-1");
            grid.kv().set(key, "before");
            Duration took;
            try (HeldRow held = HeldRow.of(database, "shard-1", key)) {
                long begin = System.nanoTime();
                CompletableFuture<Void> put = grid.kv().setAsync(key, "hangs").toCompletableFuture();
                assertThatThrownBy(() -> resultOf(put)).hasMessageContaining("[UNKNOWN WRITE_TIMEOUT]");
                took = Duration.ofNanos(System.nanoTime() - begin);
                assertThat(took).isGreaterThan(Duration.ofMillis(4_900));
                held.letGo();
            }
            grid.kv().set(key, "after");
            assertThat(grid.kv().get(key)).isEqualTo("after");
            return took;
        }
    }
}
