package io.throughline.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BurstHistoriesTest {

    /** This lets every later read be one time to live behind, so that only its client's own order binds it. */
    private static final String OTHER_DIRECT_WRITE = "r1 put a 0..1 direct\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r2 put b 10..20 burst; r2 remove 10..20 burst; r2 get - 30..31              | GOOD
            r2 put b 10..20 burst; r2 remove 10..20 burst; r2 get b 30..31              | VIOLATED
            r2 remove 10..20 burst; r2 put b 10..20 burst; r2 get - 30..31              | VIOLATED
            r2 remove 10..20 burst moved; r2 put b 10..20 burst moved; r2 get - 30..31  | VIOLATED
            r2 put b 10..20 burst direct; r2 put c 10..20 burst direct; r2 get b 30..31 | VIOLATED
            r2 put b 10..20 burst moved; r2 put c 10..20 burst moved; r2 get b 30..31   | GOOD
            r2 put b 10..20 burst unknown; r2 put c 10..20 burst; r2 get b 30..31       | GOOD
            r2 put b 10..20 burst; r2 replace a c yes 10..20 burst                      | VIOLATED
            r2 put b 10..20 burst direct; r2 get a 10..21 burst                         | VIOLATED
            r2 get b 10..20 burst; r2 put b 10..21 burst                                | GOOD
            """)
    void a_call_follows_the_earlier_writes_of_its_burst(String lines, Verdict expected) {
        assertThat(WrittenHistory.of(OTHER_DIRECT_WRITE + lines).checked().verdict())
                .isEqualTo(expected);
    }

    @Test
    void a_get_of_a_burst_may_come_from_a_near_cache() {
        WrittenHistory history = WrittenHistory.of("""
                p1 put a 0..1
                p1 put b 10..11
                r2 get a 20..21 burst
                """);

        assertThat(history.checked().findings()).isNotEmpty();
        assertThat(new WrittenHistory(
                                history.operations(), history.circumstances().nearCached(read -> read.client() == 2))
                        .checked()
                        .findings())
                .isEmpty();
    }

    @Test
    void a_get_follows_every_call_of_the_burst_before_it() {
        assertThat(WrittenHistory.of(OTHER_DIRECT_WRITE + """
                        r1 put b 2..3 direct
                        r2 get b 10..20 burst
                        r2 get a 10..21 burst
                        r2 get a 30..31
                        """).checked().findings())
                .isNotEmpty();
    }
}
