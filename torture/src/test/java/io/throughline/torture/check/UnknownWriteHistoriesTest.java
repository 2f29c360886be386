package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnknownWriteHistoriesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r1 put a 0..5 unknown; p2 put b 6..7                        | b | GOOD
            r1 put a 0..5 unknown; p2 put b 6..7                        | a | VIOLATED
            y1 put a 0..5 unknown; y1 put b 6..7                        | a | VIOLATED
            r1 put a 0..5 unknown; p2 put b 4..7                        | a | GOOD
            r1 put a 0..5 unknown; p2 put b 6..7 refused                | a | GOOD
            r1 put a 0..5 unknown; p2 put b 6..7 unknown                | a | GOOD
            r1 put a 0..5 unknown; p2 put b 6..7 unknown; p2 get b 8..9 | a | VIOLATED
            r1 put a 0..5 unknown; r2 replace c b no 6..7               | a | GOOD
            r1 put a 0..5 unknown; p2 get - 60000..60001                | a | GOOD
            r1 remove 0..5 unknown; p2 put b 6..7                       |   | VIOLATED
            """)
    void a_resilient_write_comes_before_every_write_that_began_after_its_failure(
            String lines, @Nullable String row, Verdict expected) {
        assertThat(verdict("k", lines, row)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r1 put a 0..5 unknown; r2 get a 6..7; p3 get - 8..9                                     | a | GOOD
            r1 put a 0..5 unknown; p2 put b 6..7; p2 put c 10..20; p3 get c 11..12; p3 get b 13..14 | c | VIOLATED
            """)
    void readers_may_be_behind_only_until_it_is_settled(String lines, String row, Verdict expected) {
        assertThat(verdict("k", lines, row)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p1 put a 0..5 unknown; p2 put b 90..91     | a | GOOD
            p1 put a 0..5 unknown; p2 put b 110..111   | a | VIOLATED
            p1 put a 0..5 unknown; p2 put b 110..111   | b | GOOD
            p1 put a 0..5 unknown; p2 get - 5000..5001 | a | GOOD
            p1 put a 0..5 unknown; p2 get - 5200..5201 | a | VIOLATED
            p1 inc 0 0..5 unknown; p2 inc 1 90..91     | 2 | GOOD
            p1 inc 0 0..5 unknown; p2 inc 1 110..111   | 2 | VIOLATED
            p1 inc 0 0..5 unknown; p2 inc 2 110..111   | 2 | GOOD
            p1 inc 0 0..5 unknown; p2 get - 5200..5201 | 1 | VIOLATED
            """)
    void a_stock_write_takes_effect_only_until_its_bound(String lines, String row, Verdict expected) {
        assertThat(verdict("k", lines, row)).isEqualTo(expected);
        assertThat(verdict("hot-0", lines, row)).isEqualTo(expected);
    }

    /** The bound of a stock client's write is at 100 ms. */
    private static Verdict verdict(String key, String lines, @Nullable String row) {
        WrittenHistory history = WrittenHistory.of(lines);
        return new HistoryChecker(history.circumstances().abandoned(write -> 100_000_000))
                .check(history.on(key, 1), Map.of(key, List.of(new StoredValue("primary", row))))
                .verdict();
    }
}
