package io.throughline.cli.sizing;

import io.throughline.mapstore.config.reader.DurationText;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A duration on the command line. Unlike in throughline.yaml, its unit may have capitals, follow a space, or be left out for seconds. */
public record TimeSpan(Duration duration) {

    /** @throws IllegalArgumentException if it is none */
    public static TimeSpan parse(String text) {
        String strict = text.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("(?<=\\d) (?=[a-z])", "")
                .replaceFirst("^\\d+$", "$0s");
        return new TimeSpan(DurationText.parse(strict)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + text + "' is no duration; write 250ms, 5s, 2m, 1h or 7d")));
    }

    /** Parses the value of an option. */
    public static final class Converter implements ITypeConverter<TimeSpan> {
        @Override
        public TimeSpan convert(String text) {
            try {
                return parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
