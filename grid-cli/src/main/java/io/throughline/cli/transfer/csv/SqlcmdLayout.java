package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.LineReader;
import io.throughline.cli.transfer.LineReader.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The output of SQL Server's sqlcmd, as pkg/sqlcmd/format.go of go-sqlcmd writes it. Dashes underline each name, and a count follows the
 * rows. Nothing is quoted or escaped. Without -W, each cell is padded to the width of its dashes: text on the right, and numbers and
 * times on the left.
 *
 * @param dashes the line below the header
 */
record SqlcmdLayout(String dashes, char separator, List<Integer> widths, boolean padded) {

    static final NullMarkers NULLS = NullMarkers.named(List.of("NULL"));

    private static final Pattern COUNT = Pattern.compile("\\(\\d++ row(s|\\(s\\))? affected\\) *+");
    private static final Pattern TRANSLATED_COUNT = Pattern.compile("\\(\\d++ [\\p{L} ()]{1,60}\\) *+");
    private static final Pattern RIGHT_ALIGNED = Pattern.compile(" ++(NULL|[-.\\d][-+.:\\deE ]*+(?<=\\d))");

    /** Returns null unless the second line underlines each name of the header. */
    static @Nullable SqlcmdLayout of(String header, String below, char separator) {
        if (!below.startsWith("-") || !below.chars().allMatch(c -> c == '-' || c == separator)) {
            return null;
        }
        List<Integer> widths = CsvFields.withoutQuotes(below, separator).fields().stream()
                .map(field -> field.text().length())
                .toList();
        List<CsvField> names = cut(header, widths, separator);
        if (names.isEmpty() || widths.contains(0)) {
            return null;
        }
        boolean padded = header.length() < below.length() || names.stream().anyMatch(CsvField::endsWithSpace);
        return new SqlcmdLayout(below, separator, widths, padded);
    }

    /** Whether the line may underline the header of an export. Up to 0.4.0, it may also be the export's first entry. */
    static boolean mayUnderlineExport(Line line) {
        return line.number() == 2 && line.text().matches("---,-{5,}+");
    }

    /**
     * Tells whether sqlcmd wrote a file that begins like an export. Its count of rows proves that, because the last line of an export has
     * a comma or a quote.
     *
     * @throws IllegalArgumentException if it did, and the file has quotes
     */
    static boolean isBelowExportHeader(LineReader lines) throws IOException {
        Line header = lines.read();
        Line last = header != null && CsvWriter.isHeader(header) ? lines.read() : null;
        if (last == null || !mayUnderlineExport(last)) {
            return false;
        }
        boolean hasQuotes = false;
        for (Line line = lines.read(); line != null; line = lines.read()) {
            hasQuotes |= line.text().contains("\"");
            last = line.isBlank() ? last : line;
        }
        boolean counted = TRANSLATED_COUNT.matcher(last.text()).matches();
        if (counted && hasQuotes) {
            throw new IllegalArgumentException("the file is sqlcmd's output, and has quotes. Pass --quotes if they"
                    + " enclose fields, or --no-quotes if they are text");
        }
        return counted;
    }

    /** Whether the line is the dashes or the count, and so no row. */
    boolean isDecoration(String line, boolean afterBlankLine) {
        return line.equals(dashes)
                || (widths.size() > 1 && afterBlankLine ? TRANSLATED_COUNT : COUNT)
                        .matcher(line)
                        .matches();
    }

    /** @param enclosed whether the query has put quotes around its text */
    CsvFields split(String line, boolean enclosed) {
        List<CsvField> cells = padded && !enclosed ? cut(line, widths, separator) : List.of();
        CsvFields row = new CsvFields(cells, false, "");
        if (cells.isEmpty()) {
            row = enclosed ? CsvFields.split(line, separator) : CsvFields.withoutQuotes(line, separator);
        }
        return padded
                ? new CsvFields(
                        row.fields().stream().map(SqlcmdLayout::unpadded).toList(), row.quoteIsOpen(), row.problem())
                : row;
    }

    /** Cuts by width, so a cell may contain the separator. Returns no cells if the line has other widths. */
    private static List<CsvField> cut(String line, List<Integer> widths, char separator) {
        List<CsvField> cells = new ArrayList<>();
        int from = 0;
        for (int width : widths.subList(0, widths.size() - 1)) {
            int to = from + width;
            if (to >= line.length() || line.charAt(to) != separator) {
                return List.of();
            }
            cells.add(new CsvField(line.substring(from, to), false));
            from = to + 1;
        }
        cells.add(new CsvField(line.substring(from), false));
        return line.length() - from > widths.get(widths.size() - 1) ? List.of() : cells;
    }

    private static CsvField unpadded(CsvField cell) {
        String text = cell.text();
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return cell.quoted()
                ? cell
                : new CsvField(RIGHT_ALIGNED.matcher(text).matches() ? text.strip() : text.substring(0, end), false);
    }
}
