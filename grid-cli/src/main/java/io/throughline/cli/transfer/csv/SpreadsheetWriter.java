package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.EntryWriter;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.mapstore.row.EntryEnd;

/** Writes CSV in which every cell is {@linkplain SpreadsheetText marked as text}. {@link CsvReader} removes the marks. */
public record SpreadsheetWriter(TimeColumns times) implements EntryWriter {

    /** Without the byte order mark, Excel reads the file in the system's code page. The marked names identify the form. */
    @Override
    public String header() {
        return "\uFEFF'key,'value" + times.names(",'") + "\n";
    }

    @Override
    public String entry(String key, String value, EntryEnd end) {
        return cell(key) + "," + cell(value) + times.cells(end, SpreadsheetWriter::cell) + "\n";
    }

    private static String cell(String text) {
        return CsvWriter.quoted(SpreadsheetText.marked(text));
    }
}
