package io.throughline.cli.transfer;

/** Writes CSV in which every cell is {@linkplain SpreadsheetText marked as text}. {@link CsvReader} removes the marks. */
final class SpreadsheetWriter implements EntryWriter {

    /** Without the byte order mark, Excel reads the file in the system's code page. The marked names identify the form. */
    @Override
    public String header() {
        return "\uFEFF'key,'value\n";
    }

    @Override
    public String entry(String key, String value) {
        return CsvWriter.quoted(SpreadsheetText.marked(key)) + "," + CsvWriter.quoted(SpreadsheetText.marked(value))
                + "\n";
    }
}
