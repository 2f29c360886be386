package io.throughline.member.running;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartitionSafetyTest {

    private boolean settled = true;
    private boolean inSync = true;
    private long table = 1;
    private long nanos;
    private int comparisons;
    private final PartitionSafety safety = new PartitionSafety(
            () -> settled,
            () -> table,
            () -> {
                comparisons++;
                return inSync && settled;
            },
            () -> nanos);

    @Test
    void backupsOfASettledTableAreComparedNowAndThen() {
        for (int second = 0; second < 20; second++) {
            assertThat(safety.isSafe()).isTrue();
            nanos += 1_000_000_000;
        }
        assertThat(comparisons).isEqualTo(2);

        inSync = false;
        assertThat(safety.isSafe()).isFalse();
    }

    @Test
    void whatChangesOrIsNotWellIsComparedEachTime() {
        assertThat(safety.isSafe()).isTrue();
        settled = false;
        assertThat(safety.isSafe()).isFalse();
        settled = true;
        inSync = false;
        assertThat(safety.isSafe()).isFalse();
        assertThat(safety.isSafe()).isFalse();
        inSync = true;
        assertThat(safety.isSafe()).isTrue();
        assertThat(comparisons).isEqualTo(4);

        table++;
        inSync = false;
        assertThat(safety.isSafe()).isFalse();
        assertThat(comparisons).isEqualTo(5);
    }
}
