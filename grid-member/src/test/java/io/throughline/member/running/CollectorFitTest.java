package io.throughline.member.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorFitTest {

    @ParameterizedTest
    @CsvSource({
        "MarkSweepCompact, 640, 2, false",
        "MarkSweepCompact, 641, 2, true",
        "MarkSweepCompact, 3000, 11, false",
        "PS MarkSweep, 2560, 2, false",
        "PS MarkSweep, 2561, 2, true",
        "G1 Old Generation, 65536, 2, false"
    })
    void only_a_collector_that_stops_the_whole_heap_has_a_limit(
            String collector, long mib, int silence, boolean warns) {
        assertThat(CollectorFit.fault(List.of(collector), mib << 20, 4, Duration.ofSeconds(silence))
                        .isPresent())
                .isEqualTo(warns);
    }
}
