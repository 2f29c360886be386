package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.LineReader.Line;
import io.throughline.cli.transfer.Spaces;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.mapstore.row.EntryEnd;
import java.util.stream.Stream;

/** What {@link CsvReader} reads: RFC 4180 with lines that end in {@code \n}. */
public record CsvWriter(TimeColumns times) implements EntryWriter {

    private static final String HEADER = "key,value\n";

    /** Whether the file begins with this line, and with exactly the bytes of an export without times. */
    static boolean isHeader(Line line) {
        String text = line.text() + line.terminator();
        return line.end() == text.length()
                && Stream.of(TimeColumns.values())
                        .anyMatch(times -> new CsvWriter(times).header().equals(text));
    }

    @Override
    public String header() {
        return times == TimeColumns.NONE ? HEADER : "key,value" + times.names(",") + "\n";
    }

    @Override
    public String entry(String key, String value, EntryEnd end) {
        String line = (RoundNumbers.mayBeRounded(key) ? quoted(key) : field(key)) + "," + field(value)
                + times.cells(end, text -> text) + "\n";
        // Without quotes, these would be read as a second header, or as the dashes that sqlcmd puts below one.
        return line.equals(HEADER) || line.matches("---,-{5,}+\n") ? "\"" + key + "\"," + value + "\n" : line;
    }

    private static String field(String text) {
        boolean plain = text.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        boolean outerSpace = !Spaces.strip(text).equals(text);
        return plain && !text.isEmpty() && !outerSpace && !NullMarkers.isCommon(text) ? text : quoted(text);
    }

    static String quoted(String text) {
        return "\"" + text.replace("\"", "\"\"") + "\"";
    }
}
