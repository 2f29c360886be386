package io.throughline.cli.transfer;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Writes CSV in which every cell is {@linkplain SpreadsheetText marked as text}. {@link CsvReader} removes the marks. */
record SpreadsheetWriter(boolean withExpiry) implements EntryWriter {

    /** Without the byte order mark, Excel reads the file in the system's code page. The marked names identify the form. */
    @Override
    public String header() {
        return "\uFEFF'key,'value" + (withExpiry ? ",'" + CsvOptions.EXPIRES_AT : "") + "\n";
    }

    @Override
    public String entry(String key, String value, @Nullable Instant expiresAt) {
        String expiry = expiresAt == null ? "" : cell(expiresAt.toString());
        return cell(key) + "," + cell(value) + (withExpiry ? "," + expiry : "") + "\n";
    }

    private static String cell(String text) {
        return CsvWriter.quoted(SpreadsheetText.marked(text));
    }
}
