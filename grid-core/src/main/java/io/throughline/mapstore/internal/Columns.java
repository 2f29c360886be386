package io.throughline.mapstore.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A table as lines of text. Each row is printed by one format, in which every {@code %-Ns} grows to its longest cell. Not thread-safe. */
public final class Columns {

    private static final Pattern CELL = Pattern.compile("%(?:-(\\d+)s)?");

    private final String format;
    private final List<Object[]> rows = new ArrayList<>();

    /** @param format has one {@code %} for each cell of a row, and no other */
    public Columns(String format) {
        this.format = format;
    }

    public void add(Object... cells) {
        rows.add(cells);
    }

    public List<String> lines() {
        StringBuilder widened = new StringBuilder();
        Matcher cell = CELL.matcher(format);
        for (int column = 0; cell.find(); column++) {
            if (cell.group(1) != null) {
                cell.appendReplacement(widened, "%-" + width(column, Integer.parseInt(cell.group(1))) + "s");
            }
        }
        String rowFormat = cell.appendTail(widened).toString();
        return rows.stream()
                .map(row -> String.format(Locale.ROOT, rowFormat, row).stripTrailing())
                .toList();
    }

    private int width(int column, int least) {
        return rows.stream()
                .mapToInt(row -> String.valueOf(row[column]).length())
                .reduce(least, Math::max);
    }
}
