package io.throughline.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentKeysTest {
    private long millis;
    private final RecentKeys<String> keys = new RecentKeys<>(Duration.ofSeconds(5), () -> millis * 1_000_000);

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
}
