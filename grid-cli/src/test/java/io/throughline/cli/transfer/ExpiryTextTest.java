package io.throughline.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryTextTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-01-31T18:00:00Z",
                "2030-01-31t18:00z",
                "2030-01-31 18:00:00+00",
                "2030-01-31 18:00:00.000000 UTC",
                " 2030-01-31\u00A013:00:00,000 -0500 ",
                "2030-01-31T23:30:00+05:30",
                "2030/1/31 19:00",
                "Thu, 31 Jan 2030 18:00:00 GMT",
                "1896112800",
                "1896112800.0",
                "1896112800000"
            })
    void the_usual_spellings_of_one_time_agree(String text) {
        assertThat(ExpiryText.parse(text, BERLIN)).contains(Instant.parse("2030-01-31T18:00:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "null", "NULL", "\\N", "infinity"})
    void a_null_means_that_the_entry_is_permanent(String text) {
        assertThat(ExpiryText.parse(text, null)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2030-01-31 18:00:00, , --time-zone",
        "2030-01-31, , --time-zone",
        "01/02/2030 18:00, UTC, year first",
        "31.01.30, UTC, year first",
        "2030-02-30T00:00Z, , FEBRUARY 30",
        "2030-10-27 02:30, Europe/Berlin, repeat that time",
        "2030-03-31 02:30, Europe/Berlin, skip that time",
        "2030-01-31 6:00 PM, UTC, expected a time",
        "3600, , since 1970",
        "47514.75, , since 1970",
        "1.89611E+12, , since 1970"
    })
    void what_is_ambiguous_is_refused_with_the_reason(String text, ZoneId zone, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ExpiryText.parse(text, zone))
                .withMessageContainingAll(text, reason);
    }

    @Test
    void every_exported_time_reads_back_and_a_damaged_one_causes_no_crash() {
        Random random = new Random(40);
        String characters = "0123456789+-:.,/ TZ";
        for (int round = 0; round < 5_000; round++) {
            Instant time = Instant.ofEpochMilli(random.nextLong(1L << random.nextInt(30, 52)));
            assertThat(ExpiryText.parse(time.toString(), null)).contains(time);

            StringBuilder damaged = new StringBuilder(time.toString().replace("Z", "+01:00"));
            int at = random.nextInt(damaged.length());
            damaged.replace(at, at + random.nextInt(4), "" + characters.charAt(random.nextInt(characters.length())));
            Throwable thrown = catchThrowable(() -> ExpiryText.parse(damaged.toString(), BERLIN));
            assertThat(thrown == null || thrown.getClass() == IllegalArgumentException.class)
                    .as("%s: %s", damaged, thrown)
                    .isTrue();
        }
    }
}
