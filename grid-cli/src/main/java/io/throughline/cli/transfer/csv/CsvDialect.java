package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.LineReader.Line;
import org.jspecify.annotations.Nullable;

/**
 * How a file is cut into rows and fields. The options and the file's first lines decide it, so a resumed import finds the same.
 *
 * @param escapes as in {@link CsvOptions}
 * @param lineEnd of the header
 * @param firstLineEnd of the line below the header
 * @param sqlcmd null unless a line of dashes stands below the header
 */
record CsvDialect(
        char separator,
        @Nullable Boolean escapes,
        Quotes quotes,
        String lineEnd,
        String firstLineEnd,
        @Nullable SqlcmdLayout sqlcmd) {

    /** What quotes around a field mean. */
    enum Quotes {
        ENCLOSE,
        /** They enclose fields, and begin escapes too ({@link QuoteEscapedLines}). */
        ESCAPE,
        TEXT,
        /** They are read as text, with a warning. */
        PROBABLY_TEXT,
        /** The import stops at them. */
        UNKNOWN
    }

    static CsvDialect of(Line header, @Nullable Line below, char separator, CsvOptions options) {
        boolean escaped = Boolean.TRUE.equals(options.escapes());
        String first = below == null ? "" : below.text();
        // Exports up to 0.4.0 have no quotes around an entry of dashes.
        boolean mayBeExport = options.quotes() == null && CsvWriter.isHeader(header);
        SqlcmdLayout sqlcmd = escaped || mayBeExport ? null : SqlcmdLayout.of(header.text(), first, separator);
        Boolean told = options.quotes();
        Quotes quotes = sqlcmd == null ? Quotes.ENCLOSE : Quotes.UNKNOWN;
        NullMarkers nulls = options.nulls();
        if (nulls != null && nulls.spellings().contains(QuoteEscapedLines.NULL)) {
            return new CsvDialect(separator, false, Quotes.ESCAPE, header.terminator(), "", null);
        }
        if (told != null) {
            quotes = told ? Quotes.ENCLOSE : Quotes.TEXT;
        } else if (escaped && !header.text().startsWith("\"")) {
            // INTO OUTFILE writes no header, so somebody may have typed this one. COPY's text format seldom has commas.
            boolean likeMysql = (separator == ',' || separator == ';') && EscapedRow.mayBeEnclosed(first, separator);
            quotes = likeMysql ? Quotes.UNKNOWN : Quotes.PROBABLY_TEXT;
        }
        return new CsvDialect(
                separator,
                options.escapes(),
                quotes,
                header.terminator(),
                below == null ? "" : below.terminator(),
                sqlcmd);
    }

    boolean isEscaped() {
        return Boolean.TRUE.equals(escapes);
    }

    boolean isEnclosed() {
        return quotes == Quotes.ENCLOSE || quotes == Quotes.ESCAPE;
    }

    CsvFields split(CharSequence text) {
        if (isEscaped()) {
            return new EscapedRow(separator, isEnclosed()).add(text).fields();
        }
        if (sqlcmd != null) {
            return sqlcmd.split(text.toString(), isEnclosed());
        }
        return isEnclosed() ? CsvFields.split(text, separator) : CsvFields.withoutQuotes(text, separator);
    }
}
