package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.EntryReader;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.Spaces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * CSV as in RFC 4180 and as spreadsheets and databases save it, below a header that names the columns. A quoted field may go
 * over several lines; an entry's line is the one on which it begins.
 */
public final class CsvReader implements EntryReader {

    private static final String MAY_BE_ESCAPED =
            "has a backslash, which may stand for itself or begin an escape: give --escapes if MySQL or PostgreSQL's COPY"
                    + " wrote the file as text (\\n is a line break then, \\N is NULL), else --no-escapes";

    private static final String MAY_BE_ENCLOSED =
            "has quotes that may enclose a field or belong to its text. Pass --quotes"
                    + " if they enclose it, as with MySQL's ENCLOSED BY, or --no-quotes if they are text";

    private static final String ROW_NAMES =
            ". If R's write.table has put row names first, write the file again with row.names = FALSE";

    private final LineReader lines;
    private final CsvHeader header;
    private final boolean skipNull;
    private final Consumer<String> say;
    private final BitSet saidLeftOut = new BitSet();
    private final BitSet withBareText = new BitSet();
    private final Set<String> saidMarkers = new HashSet<>();
    private final boolean escapes;
    private final CsvDialect dialect;
    private final EscapedLines escapedLines;
    private final QuoteEscapedLines quoteEscapedLines;
    private final EscapeSurvey backslashes;
    private final MongoCells mongoCells;

    /** Is null unless the markers are decided row by row. */
    private final @Nullable NullSurvey survey;

    private NullMarkers nulls;
    private boolean surveysOnly;
    private boolean rowMayBeEscaped;
    private boolean afterBlankLine;
    private boolean saidBackslash;
    private boolean saidDashes;
    private boolean saidNull;
    private boolean saidQuotes;
    private boolean saidSpaces;
    private boolean saidRounded;

    /** @param say takes what a user should know of the file */
    public CsvReader(LineReader lines, CsvHeader header, boolean skipNull, Consumer<String> say) {
        this(lines, header, skipNull, null, say);
    }

    /** @param nulls null if the rows have to tell them as they are read */
    public CsvReader(
            LineReader lines, CsvHeader header, boolean skipNull, @Nullable NullMarkers nulls, Consumer<String> say) {
        CsvColumns columns = header.columns();
        this.dialect = header.dialect();
        this.escapes = dialect.isEscaped();
        NullMarkers known = nulls == null && dialect.sqlcmd() != null ? SqlcmdLayout.NULLS : nulls;
        this.survey = known == null && columns != null ? new NullSurvey(columns, header, say) : null;
        this.nulls = known == null ? NullMarkers.EMPTY_CELL : known;
        this.escapedLines = new EscapedLines(lines, dialect, header.names().size(), this::sayUnlessSurveying);
        this.quoteEscapedLines =
                new QuoteEscapedLines(lines, dialect.separator(), header.names().size());
        this.backslashes = new EscapeSurvey(dialect.separator());
        this.mongoCells = new MongoCells(header, this::sayUnlessSurveying);
        this.lines = lines;
        this.header = header;
        this.skipNull = skipNull;
        this.say = say;
    }

    /**
     * Returns the options, with --no-quotes if that is needed to tell sqlcmd's output from an export.
     *
     * @throws IllegalArgumentException if the user has to choose
     */
    public static CsvOptions settleDashes(LineReader lines, CsvOptions options) throws IOException {
        boolean open = options.quotes() == null && !Boolean.TRUE.equals(options.escapes());
        return open && SqlcmdLayout.isBelowExportHeader(lines) ? options.withQuotes(false) : options;
    }

    /**
     * Reads all rows below the header, and returns how they write NULL.
     *
     * @param named the markers that the user has named, if any
     * @throws IllegalArgumentException if they leave that open, or seem to have escapes that no option has settled
     */
    public static NullMarkers survey(
            LineReader lines, CsvHeader header, @Nullable NullMarkers named, Consumer<String> say) throws IOException {
        CsvReader reader = new CsvReader(lines, header, false, named, say);
        NullSurvey survey = reader.survey;
        if (header.columns() == null || (survey == null && !reader.looksForEscapes())) {
            return reader.nulls;
        }
        reader.surveysOnly = true;
        // The import itself reports the bad lines. Behind wrong quotes, nobody can tell which column a cell is in.
        Parsed bad = reader.read();
        while (bad instanceof Parsed.Malformed malformed && malformed.skippable()) {
            bad = reader.read();
        }
        reader.backslashes.refuseLikely();
        return survey == null ? reader.nulls : survey.decide();
    }

    @Override
    public @Nullable Parsed read() throws IOException {
        for (Line first = lines.read(); first != null; first = lines.read()) {
            Parsed parsed = record(first);
            afterBlankLine = first.text().isBlank();
            if (parsed instanceof Parsed.Entry && !saidBackslash) {
                backslashes.warning().ifPresent(warning -> {
                    say.accept(warning);
                    saidBackslash = true;
                });
            }
            if (parsed != null) {
                return parsed;
            }
        }
        return null;
    }

    /** Null if it holds no entry. */
    private @Nullable Parsed record(Line first) throws IOException {
        SqlcmdLayout sqlcmd = dialect.sqlcmd();
        if (sqlcmd != null && sqlcmd.isDecoration(first.text(), afterBlankLine)) {
            sayDashes(first);
            return null;
        }
        if (dialect.quotes() == CsvDialect.Quotes.UNKNOWN && mayBeEnclosed(first)) {
            return new Parsed.Ambiguous(first.number(), first.end(), first.number() + 1, MAY_BE_ENCLOSED);
        }
        if (escapes || dialect.quotes() == CsvDialect.Quotes.ESCAPE) {
            return escaped(first);
        }
        if (first.hidesOpenQuote() && dialect.isEnclosed()) {
            return withoutEnd(first, first, "has a quote that is not closed, and is " + first.flaw());
        }
        CsvFields fields = header.split(first.text());
        if (fields.quoteIsOpen()) {
            return overSeveralLines(first);
        }
        lookForEscapes(first, first.text(), fields);
        return first.flaw().isEmpty() ? entry(first, first, fields) : malformed(first, first, first.flaw());
    }

    private @Nullable Parsed escaped(Line first) throws IOException {
        EscapedLines.Row row = escapes ? escapedLines.read(first) : quoteEscapedLines.read(first);
        if (!row.endIsCertain()) {
            return withoutEnd(first, row.last(), row.fields().problem() + extent(first, row.last()));
        }
        if (dialect.quotes() == CsvDialect.Quotes.PROBABLY_TEXT) {
            sayKeptQuotes(first, row.fields().fields());
        }
        return entry(first, row.last(), row.fields());
    }

    private boolean mayBeEnclosed(Line line) {
        if (escapes) {
            return EscapedRow.mayBeEnclosed(line.text(), dialect.separator());
        }
        CsvFields asCsv = CsvFields.split(line.text(), dialect.separator());
        return asCsv.complete() && asCsv.fields().stream().anyMatch(CsvField::quoted);
    }

    private boolean looksForEscapes() {
        return dialect.escapes() == null
                && dialect.sqlcmd() == null
                && header.origin() != CsvHeader.Origin.SPREADSHEET_EXPORT;
    }

    private void lookForEscapes(Line first, CharSequence text, CsvFields fields) {
        // A row that is refused for its backslashes needs no warning as well.
        boolean refused = !surveysOnly
                && header.mayHaveEscapes()
                && (header.columns() != null || header.names().size() == 2)
                && (!fields.complete()
                        || fields.fields().stream().map(CsvField::text).anyMatch(CsvFields::mayBeEscaped));
        rowMayBeEscaped = looksForEscapes() && !refused && backslashes.add(first.number(), text.toString(), fields);
    }

    /**
     * If the quotes of such a record are wrong, its lines may be rows that a stray quote has swallowed, or parts of one value.
     * Skipping them could lose rows uncounted, and reading them as rows could overwrite keys with parts of a value.
     */
    private @Nullable Parsed overSeveralLines(Line first) throws IOException {
        StringBuilder text = new StringBuilder(first.text());
        String flaw = first.flaw();
        boolean severalLines = false;
        boolean open = true;
        Line last = first;
        while (open) {
            Line more = lines.read();
            if (more == null) {
                break;
            }
            if (first.text().length() + more.end() - first.end() > lines.longestBytes()) {
                lookForEscapes(first, first.text(), header.split(first.text()));
                return withoutEnd(
                        first,
                        more,
                        "has a quote that is not closed within the limit of " + lines.longestBytes()
                                + " bytes (up to line " + more.number() + ")" + hint(true));
            }
            if (flaw.isEmpty() && !more.flaw().isEmpty()) {
                flaw = "line " + more.number() + " is " + more.flaw();
            }
            text.append(last.terminator()).append(more.text());
            severalLines |= !more.isBlank();
            open = header.split("\"" + more.text()).quoteIsOpen();
            last = more;
        }
        CsvFields fields = header.split(text);
        lookForEscapes(first, text, fields);
        if (!fields.complete() && severalLines) {
            return withoutEnd(first, last, fields.problem() + extent(first, last) + hint(true));
        }
        return flaw.isEmpty() ? entry(first, last, fields) : malformed(first, last, flaw);
    }

    private @Nullable Parsed entry(Line first, Line last, CsvFields record) {
        if (!record.complete()) {
            boolean quotesAreWrong = !record.problem().equals(CsvFields.TOO_MANY_FIELDS);
            return malformed(first, last, record.problem() + extent(first, last) + hint(quotesAreWrong));
        }
        boolean exported = header.mayBeExported(record.fields());
        if (record.areBlank() && !exported) {
            return null;
        }
        int count = record.fields().size();
        if (count != header.names().size()) {
            return malformed(
                    first,
                    last,
                    count + " fields, but the header has " + header.names().size() + extent(first, last) + hint(false)
                            + (header.mayLackRowNames(record.fields()) ? ROW_NAMES : ""));
        }
        if (header.isRepeatedBy(record.fields()) && exported) {
            say.accept("line " + first.number() + ": read as the key 'key' with the value 'value', as the first release"
                    + " exported that entry. If it is the header of a second file, remove the key 'key' from the map");
        } else if (header.isRepeatedBy(record.fields())) {
            return malformed(
                    first,
                    last,
                    "the header comes again; remove it, or put quotes around its key alone if it is an entry");
        }
        if (SqlcmdLayout.mayUnderlineExport(first)) {
            sayUnlessSurveying(
                    "line 2: the dashes are left out, because sqlcmd underlines its header with them. Pass --no-quotes"
                            + " if sqlcmd wrote the file. If they are an entry, put quotes around its key");
            return null;
        }
        List<CsvField> fields = mongoCells.unwrapped(first.number(), record.fields());
        CsvField key = fields.get(header.key());
        String keyText = header.padding().key(key);
        CsvColumns columns = header.columns();
        boolean padded = columns != null && columns.isPadded(header.key());
        if (key.hasOuterSpace() && exported) {
            saySpaces(first, key);
        } else if (key.hasOuterSpace() && !padded && keyText.equals(key.text())) {
            return malformed(
                    first,
                    last,
                    "the key '" + Excerpt.of(key.text())
                            + "' begins or ends with a space; remove it, or quote the key if it belongs to it");
        }
        for (int place : columns == null ? List.of(header.key()) : columns.keyPlaces()) {
            CsvField cell = fields.get(place);
            String text = Spaces.strip(cell.text());
            // No spreadsheet writes escapes.
            boolean rounded = !cell.quoted() && !escapes && RoundNumbers.mayBeRounded(text);
            if (rounded && exported) {
                sayRounded(first, text);
            } else if (rounded) {
                return malformed(
                        first,
                        last,
                        "the key " + RoundNumbers.lostDigits(text) + ", or different keys would overwrite each other."
                                + " If the key is really this text, put quotes around it");
            }
        }
        if (columns != null) {
            return row(first, last, fields, keyText, columns);
        }
        sayLeftOut(fields);
        CsvField value = fields.get(header.value());
        String valueText = header.padding().value(value, header.names().get(header.value()));
        if (header.mayHaveEscapes() && (CsvFields.mayBeEscaped(keyText) || CsvFields.mayBeEscaped(valueText))) {
            return malformed(first, last, MAY_BE_ESCAPED);
        }
        if (escapes && key.equals(CsvField.NULL)) {
            return malformed(first, last, "the key is NULL; every row needs one");
        }
        if (nulls.named() && !key.isBlank() && nulls.match(key, escapes)) {
            return nullKey(first, last, key);
        }
        // Of the programs that write escapes, only the mysql client has a word for NULL.
        if (!escapes || keyText.equals("NULL")) {
            sayMarker(first, "key", key, "refuses such rows");
        }
        if (nulls.match(new CsvField(valueText, value.quoted()), escapes)) {
            if (skipNull) {
                return null;
            }
            if (nulls.named()) {
                return malformed(
                        first, last, "the value is NULL, which a map cannot hold; --skip-null leaves such rows out");
            }
            sayNull(first);
        } else {
            sayMarker(first, "value", value, "--skip-null leaves such rows out");
        }
        if (header.mayHaveEscapes() && (key.needsNoQuotes() || value.needsNoQuotes())) {
            sayQuotes(first);
        }
        return new Parsed.Entry(
                first.number(),
                last.end(),
                last.number() + 1,
                header.content(keyText),
                header.content(valueText),
                false,
                false,
                times(fields));
    }

    /** Reads a row whose columns together make the value. */
    private @Nullable Parsed row(Line first, Line last, List<CsvField> fields, String key, CsvColumns columns) {
        if (fields.get(header.key()).isBlank()) {
            return malformed(first, last, "the key is empty; every row needs one");
        }
        if (header.mayHaveEscapes() && fields.stream().map(CsvField::text).anyMatch(CsvFields::mayBeEscaped)) {
            return malformed(first, last, MAY_BE_ESCAPED);
        }
        if (!surveysOnly && header.mayHaveEscapes() && fields.stream().anyMatch(CsvField::needsNoQuotes)) {
            sayQuotes(first);
        }
        List<CsvField> cells = new ArrayList<>();
        for (int place = 0; place < fields.size(); place++) {
            CsvField field = fields.get(place);
            cells.add(new CsvField(header.padding().value(field, header.names().get(place)), field.quoted()));
        }
        if (survey != null) {
            survey.add(first.number(), cells);
        }
        if (surveysOnly) {
            return null;
        }
        if (survey != null) {
            try {
                backslashes.refuseLikely();
                nulls = survey.decide();
            } catch (IllegalArgumentException e) {
                return new Parsed.Ambiguous(
                        first.number(), last.end(), last.number() + 1, String.valueOf(e.getMessage()));
            }
        }
        for (int place : columns.keyPlaces()) {
            if (!cells.get(place).isBlank() && nulls.match(cells.get(place), escapes)) {
                return nullKey(first, last, cells.get(place));
            }
        }
        try {
            cells = columns.withNulls(cells, nulls, escapes, say);
            String document = columns.document(cells, escapes, say);
            return new Parsed.Entry(
                    first.number(),
                    last.end(),
                    last.number() + 1,
                    columns.compositeKey(cells).orElse(key),
                    document,
                    false,
                    false,
                    times(cells));
        } catch (IllegalArgumentException e) {
            return malformed(first, last, String.valueOf(e.getMessage()));
        }
    }

    private Parsed.Times times(List<CsvField> fields) {
        return header.times(
                header.expiry() < 0
                        ? fields
                        : fields.stream()
                                .map(field -> nulls.match(field, escapes) ? CsvField.NULL : field)
                                .toList());
    }

    private static Parsed nullKey(Line first, Line last, CsvField key) {
        return malformed(
                first,
                last,
                "the key is " + Excerpt.of(key.text()) + ", which means NULL in this file; quote it if it is text");
    }

    /** Exports up to 0.4.0 have such text without quotes, so it stays text. Each spelling is named once. */
    private void sayMarker(Line line, String part, CsvField cell, String effect) {
        String spelling = NullMarkers.spelling(cell, escapes);
        boolean settled = nulls.named() || (escapes && spelling.equals(NullMarkers.ESCAPED));
        if (!settled && NullMarkers.isCommon(spelling) && saidMarkers.add(part + spelling)) {
            say.accept("line " + line.number() + ": the " + part + " " + spelling
                    + " is read as text, here and below, as Throughline's exports mean it. If it means NULL, "
                    + NullMarkers.option(spelling) + " " + effect);
        }
    }

    private static String extent(Line first, Line last) {
        return first.number() == last.number() ? "" : " (up to line " + last.number() + ")";
    }

    /** Returns what may explain a row that cannot be cut into the header's columns. */
    private String hint(boolean quotesAreWrong) {
        if (dialect.sqlcmd() != null) {
            return ". sqlcmd does not mark a separator or a line break in a value: quote such values, and pass --quotes";
        }
        if (rowMayBeEscaped && header.quotesNames()) {
            return ". " + EscapedLines.ADVICE_FOR_R + ". " + EscapeSurvey.ADVICE;
        }
        if (rowMayBeEscaped || header.mayHaveEscapes()) {
            return ". " + EscapeSurvey.ADVICE;
        }
        return quotesAreWrong && dialect.quotes() == CsvDialect.Quotes.ENCLOSE && !escapes
                ? ". " + QuoteEscapedLines.ADVICE
                : "";
    }

    private void sayUnlessSurveying(String note) {
        if (!surveysOnly) {
            say.accept(note);
        }
    }

    private void sayDashes(Line line) {
        if (!saidDashes) {
            say.accept(
                    "line " + line.number() + ": the file is read as sqlcmd's output, with " + nulls.options(false)
                            + ". Its dashes, padding and count of rows are left out. If the dashes are an entry, quote its key");
            saidDashes = true;
        }
    }

    /** ENCLOSED BY puts quotes around all text of a column, so one cell without them shows that they are text there. */
    private void sayKeptQuotes(Line line, List<CsvField> row) {
        for (int place = 0; place < row.size() && !saidQuotes; place++) {
            String text = row.get(place).text();
            if (text.startsWith("\"") && !withBareText.get(place)) {
                sayUnlessSurveying(
                        "line " + line.number() + ": " + MAY_BE_ENCLOSED + ". They are stored as text, here and below");
                saidQuotes = true;
            } else if (!text.isEmpty()) {
                withBareText.set(place);
            }
        }
    }

    /** Spreadsheets save empty columns without a name, so such a column is named only when it has a value. */
    private void sayLeftOut(List<CsvField> row) {
        List<String> leftOut = new ArrayList<>();
        for (int place = 0; place < row.size(); place++) {
            if (place == header.key() || place == header.value() || header.isTime(place) || saidLeftOut.get(place)) {
                continue;
            }
            String name = Spaces.strip(header.names().get(place).text());
            if (!name.isEmpty() || !row.get(place).isBlank()) {
                leftOut.add(name.isEmpty() ? "column " + (place + 1) : Excerpt.of(name));
                saidLeftOut.set(place);
            }
        }
        if (!leftOut.isEmpty()) {
            say.accept("These columns are not imported: " + String.join(", ", leftOut) + ". The column '"
                    + Excerpt.of(header.names().get(header.value()).text()) + "' is the whole value. In a JSON map,"
                    + " --key-column with --all-columns makes a document of all columns");
        }
    }

    /** The exports of 0.6.0 and earlier do not quote such a key. */
    private void sayRounded(Line line, String key) {
        if (!saidRounded) {
            sayUnlessSurveying("line " + line.number()
                    + ": the key is stored as it is written, because the file may be an export. But "
                    + RoundNumbers.lostDigits(key));
            saidRounded = true;
        }
    }

    private void saySpaces(Line line, CsvField key) {
        if (!saidSpaces) {
            say.accept("line " + line.number() + ": the key '" + Excerpt.of(key.text()) + "' begins or ends with a"
                    + " space. Such spaces are kept, here and below, because the file has the header of an export");
            saidSpaces = true;
        }
    }

    private void sayNull(Line line) {
        if (!saidNull) {
            say.accept(
                    "line " + line.number() + ": no value, not even \"\", is read as empty text, here and below. If it"
                            + " means NULL, as in files of PostgreSQL's, --skip-null leaves such entries out");
            saidNull = true;
        }
    }

    private void sayQuotes(Line line) {
        if (!saidQuotes) {
            say.accept("line " + line.number()
                    + ": quotes around a field are read as CSV's, here and below. If PostgreSQL's"
                    + " COPY wrote the file as text they are the field's own, and --escapes keeps them");
            saidQuotes = true;
        }
    }

    private static Parsed malformed(Line first, Line last, String reason) {
        return new Parsed.Malformed(first.number(), last.end(), last.number() + 1, reason, true);
    }

    private static Parsed withoutEnd(Line first, Line last, String reason) {
        return new Parsed.Malformed(first.number(), last.end(), last.number() + 1, reason, false);
    }
}
