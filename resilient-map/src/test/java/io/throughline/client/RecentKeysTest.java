package io.throughline.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentKeysTest {
    private long millis;
    private final RecentKeys<String> keys =
            new RecentKeys<>(Duration.ofSeconds(5), Duration.ofSeconds(5), () -> millis * 1_000_000);
    private final Overlay overlay = new Overlay(Duration.ofSeconds(7), key -> 0, () -> millis * 1_000_000);

    @Test
    void a_key_stays_for_the_whole_time_after_the_last_of_many_quick_writes() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            for (int writes = 1 + random.nextInt(6); writes > 0; writes--) {
                millis += 1 + random.nextInt(1_500);
                keys.add("key");
            }

            millis += 4_999;
            assertThat(keys.endOf("key")).isNotNull();
            assertThat(keys.size()).isOne();
            millis++;
            assertThat(keys.size()).isZero();
            assertThat(keys.endOf("key")).isNull();
        }
    }

    @Test
    void a_removal_spares_a_key_that_was_added_again() {
        keys.add("key");
        Long first = requireNonNull(keys.endOf("key"));
        keys.add("key");

        keys.remove("key", first);
        assertThat(keys.endOf("key")).isNotNull();

        keys.remove("key", requireNonNull(keys.endOf("key")));
        assertThat(keys.endOf("key")).isNull();
    }

    @Test
    void near_copies_are_distrusted_after_a_key_or_its_partition_has_left_the_overlay() {
        overlay.add("kv", "key");
        assertNearCacheIsTrustedOnlyAfter(12_000);

        overlay.partitionEvictionBegins("kv", 0);
        assertThat(overlay.trustsNearCache("kv", "key")).isFalse();
        overlay.partitionEvictionEnds("kv", 0);
        assertNearCacheIsTrustedOnlyAfter(12_000);
    }

    @Test
    void near_copies_are_distrusted_after_an_owed_eviction_has_lapsed_or_was_answered() {
        overlay.readAgain("kv", "key");
        assertNearCacheIsTrustedOnlyAfter(12_000);

        overlay.readAgain("kv", "key");
        millis += 3_000;
        requireNonNull(overlay.owedEviction("kv", "key")).run();
        assertNearCacheIsTrustedOnlyAfter(5_000);
    }

    private void assertNearCacheIsTrustedOnlyAfter(long moreMillis) {
        millis += moreMillis - 1;
        assertThat(overlay.trustsCache("kv", "key")).isTrue();
        assertThat(overlay.trustsNearCache("kv", "key")).isFalse();
        millis++;
        assertThat(overlay.trustsNearCache("kv", "key")).isTrue();
    }
}
