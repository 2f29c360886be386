package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.RefusedException;
import io.throughline.member.SharedGrid;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The resilient map on a map with {@code entry-ttl: row}. */
@ExtendWith(SharedGrid.Once.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TimeToLiveTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private SharedGrid grid;
    private TestClient client;
    private ResilientMap<String> codes;

    @BeforeAll
    void open(SharedGrid sharedGrid) {
        grid = sharedGrid;
        client = TestClient.of(grid, TestClient.PATIENT);
        codes = client.grid().map("codes");
    }

    @AfterAll
    void close() {
        client.close();
    }

    /** Returns the value of the key's row, and its time to live in minutes. */
    private List<String> row(String key) {
        return grid.sqlOf(key).column("""
                SELECT value || ' ' || coalesce(round(extract(epoch FROM expires_at - written_at) / 60)::text, 'permanent')
                FROM codes.entries WHERE key = ?""", key);
    }

    @Test
    void a_put_through_a_member_stores_the_time_to_live_and_a_put_without_one_removes_it() {
        String key = grid.freshKey();

        await().until(() -> codes.put(key, "first", HOUR) == ServedBy.CACHE);
        assertThat(row(key)).containsExactly("first 60");

        codes.putAsync(key, "second", HOUR.multipliedBy(2))
                .toCompletableFuture()
                .join();
        assertThat(row(key)).containsExactly("second 120");

        codes.put(key, "third");
        assertThat(row(key)).containsExactly("third permanent");
    }

    @Test
    void a_fallback_does_the_same() {
        String key = grid.freshKey();
        try (TestClient alone = TestClient.of(grid)) {
            ResilientMap<String> direct = alone.grid().map("codes");
            alone.hazelcast().shutdown();

            assertThat(direct.put(key, "first", HOUR)).isEqualTo(ServedBy.SHARD);
            assertThat(row(key)).containsExactly("first 60");

            direct.put(key, "second");
            assertThat(row(key)).containsExactly("second permanent");

            expire(key);
            assertThat(direct.get(key)).isEqualTo(new Reading<String>(null, ServedBy.SHARD));
        }
    }

    @Test
    void conditions_treat_an_expired_entry_as_absent() {
        String key = grid.freshKey();
        assertThat(codes.putIfAbsent(key, "first", HOUR).applied()).isTrue();
        assertThat(codes.putIfAbsent(key, "other", Duration.ofDays(1))).isEqualTo(new Decision<>(false, "first"));
        assertThat(row(key)).containsExactly("first 60");

        expire(key);

        assertThat(codes.replace(key, "first", "other")).isEqualTo(new Decision<String>(false, null));
        codes.putIfAbsentAsync(key, "second", HOUR.multipliedBy(2))
                .toCompletableFuture()
                .join();
        assertThat(row(key)).containsExactly("second 120");
    }

    private void expire(String key) {
        grid.sqlOf(key).update("UPDATE codes.entries SET expires_at = now() - interval '1 second' WHERE key = ?", key);
    }

    @Test
    void a_time_to_live_that_cannot_be_kept_is_refused_before_anything_is_sent() {
        String key = grid.freshKey();

        assertThatThrownBy(() -> client.kv().put(key, "v", HOUR))
                .isInstanceOf(RefusedException.class)
                .hasMessageContainingAll("EXPIRY_UNSUPPORTED", "entry-ttl: row");
        assertThat(client.kv().putIfAbsentAsync(key, "v", HOUR).toCompletableFuture())
                .isCompletedExceptionally();
        assertThatThrownBy(() -> codes.put(key, "v", Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);

        assertThat(TestClient.rows(grid, List.of(key))).isEmpty();
        assertThat(row(key)).isEmpty();
    }
}
