package io.throughline.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Utf8StreamTest {

    /** ISO-2022-JP ends with three bytes that switch back to ASCII. */
    @ParameterizedTest
    @CsvSource({"x-UTF-16LE-BOM, UTF-16, 😀, 2", "ISO-2022-JP, ISO-2022-JP, 京, 4"})
    void a_last_character_that_is_cut_off_is_a_flaw_and_no_other_character(
            String written, String named, String last, int missingBytes) throws IOException {
        byte[] file = ("a,東" + last).getBytes(Charset.forName(written));
        byte[] whole = "a,東".getBytes(UTF_8);
        byte[] expected = Arrays.copyOf(whole, whole.length + 1);
        expected[whole.length] = Utf8Stream.NEVER_IN_UTF_8;

        try (InputStream utf8 =
                Utf8Stream.of(new ByteArrayInputStream(file, 0, file.length - missingBytes), Charset.forName(named))) {
            assertThat(utf8.readAllBytes()).isEqualTo(expected);
        }
    }
}
