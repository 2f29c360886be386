package io.throughline.cli.transfer;

/** What {@link CsvReader} reads: RFC 4180 with lines that end in {@code \n}. */
final class CsvWriter implements EntryWriter {

    static final String HEADER = "key,value\n";

    @Override
    public String header() {
        return HEADER;
    }

    @Override
    public String entry(String key, String value) {
        String line = field(key) + "," + field(value) + "\n";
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
