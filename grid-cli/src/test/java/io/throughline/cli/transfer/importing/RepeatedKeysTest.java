package io.throughline.cli.transfer.importing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedKeysTest {

    private static RepeatedKeys twice(int keys, long heapBytes) {
        RepeatedKeys repeated = new RepeatedKeys(heapBytes);
        for (int line = 0; line < 2 * keys; line++) {
            repeated.add(line + 1L, "key-" + line % keys, false);
        }
        return repeated;
    }

    @Test
    void every_repeat_is_counted_and_few_are_named() {
        assertThat(twice(100_000, 512 << 20).summary().orElseThrow())
                .startsWith("100,000 lines repeated")
                .endsWith("'key-4' in line 100005, and others.");
    }

    @Test
    void a_small_heap_limits_the_count_and_the_summary_says_so() {
        assertThat(twice(100_000, 1 << 20).summary().orElseThrow())
                .startsWith("12,288 lines repeated")
                .endsWith("Only repeats of the first 12,288 keys were looked for.");
    }
}
