package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import io.throughline.cli.transfer.Parsed;
import io.throughline.cli.transfer.Spaces;
import io.throughline.cli.transfer.TimeColumns;
import io.throughline.cli.transfer.csv.CsvOptions.ExpiryColumn;
import io.throughline.mapstore.config.TableShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the line that names the columns tells of a CSV file.
 *
 * @param names of all columns
 * @param key from 0; the place of the first part if several columns make the key
 * @param value from 0; -1 if the columns together make the value
 * @param expiry from 0; -1 if the file has no column of expiry times
 * @param origin which export writes this header, if any does
 * @param columns null if the file has a value column
 */
public record CsvHeader(
        CsvDialect dialect,
        List<CsvField> names,
        int key,
        int value,
        int expiry,
        CsvPadding padding,
        Origin origin,
        @Nullable CsvColumns columns) {

    enum Origin {
        /** The file begins with exactly the bytes that a CSV export of every release begins with. */
        EXPORT,
        /** The names are marked as text, as {@link SpreadsheetWriter} marks all cells. */
        SPREADSHEET_EXPORT,
        OTHER
    }

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** So many lines may a title take above it. */
    private static final int LOOKED_AT = 10;

    /** The header is split anew for each line that a quoted name adds, so its size needs a limit. */
    private static final int MOST_LINES = 100;

    private static final int MOST_CHARACTERS = 1 << 20;

    /**
     * The first line that names both columns; above it may stand a title, which fills one field.
     *
     * @throws IllegalArgumentException if there is none, with the line at fault
     */
    public static CsvHeader read(LineReader lines, CsvOptions options) throws IOException {
        List<Character> separators = options.separator() == null ? SEPARATORS : List.of(options.separator());
        List<Line> above = new ArrayList<>();
        for (Line line = next(lines); line != null && above.size() < LOOKED_AT; line = next(lines)) {
            boolean oneLine = Boolean.TRUE.equals(options.escapes()) || Boolean.FALSE.equals(options.quotes());
            Line whole = oneLine ? line : whole(line, lines, separators);
            Line below = lines.peek();
            List<CsvDialect> dialects = separators.stream()
                    .map(separator -> CsvDialect.of(whole, below, separator, options))
                    .toList();
            Optional<CsvHeader> header = dialects.stream()
                    .flatMap(dialect -> of(whole, dialect, options).stream())
                    .findFirst()
                    .or(() -> dialects.stream()
                            .flatMap(dialect -> ofColumns(whole, dialect, options).stream())
                            .findFirst());
            if (header.isPresent()) {
                above.forEach(title ->
                        refuseEntry(title, whole, header.get().dialect().separator()));
                return header.get().padded(lines);
            }
            above.add(whole);
        }
        throw above.isEmpty()
                ? new IllegalArgumentException("the file is empty; a header such as key,value is missing")
                : noColumns(above.get(0), separators, options);
    }

    /** As where files were joined. An entry of these very words has other quotes: {@link CsvWriter} gives it some. */
    boolean isRepeatedBy(List<CsvField> fields) {
        return fields.equals(names);
    }

    /**
     * Whether the first release's export may have written this row. It quoted a field only for a comma, a quote or a line
     * break, or if {@link String#isBlank} was true of it. So spaces around a key, no-break spaces alone, and the entry
     * {@code key,value} stand without quotes there.
     */
    boolean mayBeExported(List<CsvField> fields) {
        return origin == Origin.EXPORT
                && fields.size() == names.size()
                && fields.stream()
                        .allMatch(field -> field.quoted() || !field.text().isBlank());
    }

    /** Returns the text that a cell stands for. */
    String content(String cell) {
        return origin == Origin.SPREADSHEET_EXPORT ? SpreadsheetText.unmarked(cell) : cell;
    }

    /** Returns the times of a row as they are written. */
    Parsed.Times times(List<CsvField> fields) {
        return expiry < 0
                ? Parsed.Times.NONE
                : new Parsed.Times(
                        time(fields, expiry),
                        time(fields, besideExpiry(TimeColumns.MAX_IDLE)),
                        time(fields, besideExpiry(TimeColumns.TTL_END)));
    }

    boolean isTime(int place) {
        return place == expiry
                || place == besideExpiry(TimeColumns.MAX_IDLE)
                || place == besideExpiry(TimeColumns.TTL_END);
    }

    private String time(List<CsvField> fields, int place) {
        return place < 0 ? "" : content(Spaces.strip(fields.get(place).text()));
    }

    /** Finds a column that counts only in a file with values and expiry times, as an export is. Returns -1 for none. */
    private int besideExpiry(String wanted) {
        if (expiry < 0 || value < 0) {
            return -1;
        }
        List<Integer> found = columns(names, name -> content(Spaces.strip(name)).equalsIgnoreCase(wanted));
        return found.isEmpty() ? -1 : found.get(0);
    }

    CsvFields split(CharSequence text) {
        return dialect.split(text);
    }

    /** Between tabs, spreadsheets let a backslash stand for itself, and PostgreSQL's COPY doesn't. It quotes no name. */
    boolean mayHaveEscapes() {
        return dialect.escapes() == null && hasBareTabs();
    }

    /** Whether the header looks as COPY's text format and the mysql client write it. */
    boolean hasBareTabs() {
        return dialect.sqlcmd() == null
                && dialect.separator() == '\t'
                && names.stream().noneMatch(CsvField::quoted);
    }

    /** R quotes every name. */
    boolean quotesNames() {
        return names.stream().allMatch(CsvField::quoted);
    }

    /** R's write.table gives the column of row names no place in the header. */
    boolean mayLackRowNames(List<CsvField> row) {
        return quotesNames() && row.size() == names.size() + 1 && row.get(0).quoted();
    }

    private CsvHeader padded(LineReader lines) throws IOException {
        if (names.stream().noneMatch(CsvField::hasOuterSpace)) {
            return this;
        }
        Line row = lines.peek();
        while (row != null && row.flaw().isEmpty() && split(row.text()).areBlank()) {
            lines.read();
            row = lines.peek();
        }
        List<CsvField> first = row == null ? List.of() : split(row.text()).fields();
        return new CsvHeader(dialect, names, key, value, expiry, CsvPadding.of(names, first), origin, columns);
    }

    private static @Nullable Line next(LineReader lines) throws IOException {
        Line line = lines.read();
        while (line != null && line.isBlank()) {
            line = lines.read();
        }
        if (line != null && !line.flaw().isEmpty()) {
            throw new IllegalArgumentException("line " + line.number() + ": " + line.flaw());
        }
        if (line != null && line.text().length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException("line " + line.number() + ": is longer than " + MOST_CHARACTERS
                    + " characters, and no header stands above it; a header such as key,value is missing");
        }
        return line;
    }

    /** With the lines that a quoted name goes on over. */
    private static Line whole(Line first, LineReader lines, List<Character> separators) throws IOException {
        Line whole = first;
        while (isOpen(whole, separators)) {
            Line more = lines.read();
            if (more == null
                    || !more.flaw().isEmpty()
                    || more.number() - first.number() >= MOST_LINES
                    || whole.text().length() + more.text().length() > MOST_CHARACTERS) {
                throw new IllegalArgumentException("line " + first.number() + ": " + CsvFields.NEVER_CLOSED);
            }
            whole = new Line(
                    first.number(),
                    whole.text() + whole.terminator() + more.text(),
                    "",
                    more.terminator(),
                    more.end(),
                    false);
        }
        return whole;
    }

    private static boolean isOpen(Line line, List<Character> separators) {
        return separators.stream()
                .anyMatch(separator ->
                        CsvFields.split(line.text(), separator).problem().equals(CsvFields.NEVER_CLOSED));
    }

    private static Optional<CsvHeader> of(Line line, CsvDialect dialect, CsvOptions options) {
        List<CsvField> names = dialect.split(line.text()).fields();
        Origin origin = CsvWriter.isHeader(line) && dialect.sqlcmd() == null ? Origin.EXPORT : Origin.OTHER;
        int key = column(line, names, options.keyColumn());
        int value = column(line, names, options.valueColumn());
        if (key < 0 && value < 0) {
            origin = Origin.SPREADSHEET_EXPORT;
            key = column(line, names, SpreadsheetText.marked(options.keyColumn()));
            value = column(line, names, SpreadsheetText.marked(options.valueColumn()));
        }
        if (key < 0 || value < 0) {
            return Optional.empty();
        }
        int expiry = expiryColumn(line, names, options.expiryColumn());
        CsvHeader header = new CsvHeader(dialect, names, key, value, expiry, CsvPadding.NONE, origin, null);
        if (header.isBetterReadAsColumns(line, options.columns())) {
            return Optional.empty();
        }
        refuseSpellings(line, options.columns());
        return Optional.of(header);
    }

    private static void refuseSpellings(Line line, @Nullable ColumnOptions options) {
        if (options != null
                && (options.spellings().decimalMark() != null
                        || options.spellings().dateOrder() != null)) {
            throw new IllegalArgumentException("line " + line.number() + ": the value column holds whole documents, to"
                    + " which --decimal-mark and --date-order do not apply; leave these options out");
        }
    }

    /** A user's table may have a column named value. Its file must not lose the other columns either. */
    private boolean isBetterReadAsColumns(Line line, @Nullable ColumnOptions options) {
        if (options == null) {
            return false;
        }
        TableShape table = options.table();
        if (options.always() || table == null) {
            return options.always();
        }
        return !keyColumns(line, names, options).contains(-1)
                && (names.size() > (expiry < 0 ? 2 : 3)
                        || CsvColumns.find(table, names.get(value).text()).isPresent());
    }

    /** Reads the header of a file that has one column for each field. */
    private static Optional<CsvHeader> ofColumns(Line line, CsvDialect dialect, CsvOptions options) {
        ColumnOptions wanted = options.columns();
        if (wanted == null) {
            return Optional.empty();
        }
        CsvFields fields = dialect.split(line.text());
        List<CsvField> names = fields.fields();
        List<Integer> keys = keyColumns(line, names, wanted);
        TableShape table = wanted.table();
        boolean mayBeTitle = names.stream().filter(name -> !name.isBlank()).count()
                        < (wanted.keyNames().contains("") ? 1 : 2)
                && (table == null || table.columns().size() > 1);
        if (keys.contains(-1) || mayBeTitle || !fields.complete()) {
            return Optional.empty();
        }
        ExpiryColumn times = options.expiryColumn();
        int expiry = times != null && (table == null || times.required()) ? expiryColumn(line, names, times) : -1;
        if (options.skipNull()) {
            throw new IllegalArgumentException(
                    "line " + line.number() + ": the header has no value column, so --skip-null does not apply");
        }
        try {
            CsvColumns columns = new CsvColumns(names, keys, wanted, dialect.separator() == ',' || dialect.isEscaped());
            return Optional.of(
                    new CsvHeader(dialect, names, keys.get(0), -1, expiry, CsvPadding.NONE, Origin.OTHER, columns));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("line " + line.number() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the place of each column of the key, and -1 for one that the header lacks. */
    private static List<Integer> keyColumns(Line line, List<CsvField> names, ColumnOptions options) {
        return options.namesOfKeyColumns().stream()
                .map(wanted -> firstOf(line, names, wanted))
                .toList();
    }

    private static int firstOf(Line line, List<CsvField> names, List<String> wanted) {
        return wanted.stream()
                .mapToInt(name -> column(line, names, name))
                .filter(column -> column >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Compares letters and digits only, so that entries do not become permanent because a header says "Expires at". */
    private static int expiryColumn(Line line, List<CsvField> names, @Nullable ExpiryColumn column) {
        if (column == null) {
            return -1;
        }
        String wanted = column.name();
        int found = only(line, columns(names, name -> letters(name).equalsIgnoreCase(letters(wanted))), wanted);
        if (found < 0 && column.required()) {
            throw new IllegalArgumentException(
                    "line " + line.number() + ": the header has no column '" + wanted + "'; correct --expiry-column");
        }
        return found;
    }

    private static String letters(String name) {
        return name.replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** By its exact name, else by one that differs in capitals and outer spaces only; -1 for none. */
    private static int column(Line line, List<CsvField> names, String wanted) {
        List<Integer> found = columns(names, name -> name.equals(wanted));
        if (found.isEmpty()) {
            found = columns(names, name -> Spaces.strip(name).equalsIgnoreCase(Spaces.strip(wanted)));
        }
        return only(line, found, wanted);
    }

    private static int only(Line line, List<Integer> found, String wanted) {
        if (found.size() > 1) {
            throw new IllegalArgumentException("line " + line.number() + ": the columns "
                    + found.stream().map(column -> Integer.toString(column + 1)).collect(Collectors.joining(" and "))
                    + " are both named '" + wanted + "'; rename those that aren't meant");
        }
        return found.isEmpty() ? -1 : found.get(0);
    }

    private static List<Integer> columns(List<CsvField> names, Predicate<String> wanted) {
        return IntStream.range(0, names.size())
                .filter(column -> wanted.test(names.get(column).text()))
                .boxed()
                .toList();
    }

    private static void refuseEntry(Line title, Line header, char separator) {
        long filled = CsvFields.split(title.text(), separator).fields().stream()
                .filter(field -> !field.isBlank())
                .count();
        if (filled > 1) {
            throw new IllegalArgumentException(
                    "line " + title.number() + ": stands above the names of the columns (line " + header.number()
                            + "), and may be a title or an entry; remove it, or move it below them");
        }
    }

    private static IllegalArgumentException noColumns(Line header, List<Character> separators, CsvOptions options) {
        List<CsvField> names = separators.stream()
                .map(separator -> CsvFields.split(header.text(), separator).fields())
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        String missing = column(header, names, options.keyColumn()) < 0 ? options.keyColumn() : options.valueColumn();
        String found = names.isEmpty()
                ? header.text()
                : names.stream().map(CsvField::text).collect(Collectors.joining(", "));
        String advice = "name the columns with --key-column and --value-column (with --key-column alone if all columns"
                + " make a JSON value)";
        ColumnOptions columns = options.columns();
        if (columns != null) {
            String problem = separators.stream()
                    .map(separator -> CsvFields.split(header.text(), separator))
                    .max(Comparator.comparingInt(fields -> fields.fields().size()))
                    .orElseThrow()
                    .problem();
            int lacking = keyColumns(header, names, columns).indexOf(-1);
            if (lacking < 0) {
                return new IllegalArgumentException("line " + header.number() + ": the header "
                        + (problem.isEmpty() ? "has no column besides that of the keys" : problem));
            }
            missing = columns.namesOfKeyColumns().get(lacking).get(0);
            TableShape table = columns.table();
            if (table != null) {
                advice = "use the names of the columns of " + table.name() + ", which are " + CsvColumns.names(table)
                        + (table.hasCompositeKey()
                                ? ". Name the column with --key-column if one column holds whole keys"
                                : ". Name the column of the keys with --key-column if it has another name,"
                                        + " or with --key-column '' if it has none");
            }
        }
        return new IllegalArgumentException("line " + header.number() + ": the header has no column '" + missing
                + "', only " + Excerpt.of(found)
                + "; " + advice + ", and with --separator what stands between them"
                + " if it is none of , ; | and tab. If this is an entry already, put a line with the names above it");
    }
}
