package io.throughline.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionsPerCallTest {

    private static final int PARTITIONS = 271;

    @ParameterizedTest
    @CsvSource({"0, 0, 5", "1, 100, 5", "100, 10000, 16", "5000, 500000, 271", "1, 2000000, 271"})
    void the_calls_follow_what_a_partition_holds_and_only_a_single_partition_exceeds_the_bounds(
            long entries, long bytes, int expectedCalls) {
        PartitionsPerCall perCall = new PartitionsPerCall();
        int calls = 0;
        for (int done = 0; done < PARTITIONS; calls++) {
            int some = Math.min(perCall.next(), PARTITIONS - done);
            if (some > 1) {
                assertThat(some * entries).isLessThanOrEqualTo(PartitionsPerCall.ENTRIES);
                assertThat(some * bytes).isLessThanOrEqualTo(PartitionsPerCall.BYTES);
            }
            perCall.read(some, some * entries, some * bytes);
            done += some;
        }
        assertThat(calls).isEqualTo(expectedCalls);
    }
}
