package io.throughline.cli.transfer;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What {@link CsvReader} reads: RFC 4180 with lines that end in {@code \n}.
 *
 * @param withExpiry whether there is a third column, which is empty for a permanent entry
 */
record CsvWriter(boolean withExpiry) implements EntryWriter {

    static final String HEADER = "key,value\n";

    @Override
    public String header() {
        return withExpiry ? "key,value," + CsvOptions.EXPIRES_AT + "\n" : HEADER;
    }

    @Override
    public String entry(String key, String value, @Nullable Instant expiresAt) {
        String expiry = withExpiry ? "," + Objects.toString(expiresAt, "") : "";
        String line = field(key) + "," + field(value) + expiry + "\n";
        return line.equals(header()) ? "\"" + key + "\"," + value + "\n" : line;
    }

    private static String field(String text) {
        boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        boolean outerSpace = !Spaces.strip(text).equals(text);
        return plain && !text.isEmpty() && !outerSpace ? text : quoted(text);
    }

    static String quoted(String text) {
        return "\"" + text.replace("\"", "\"\"") + "\"";
    }
}
