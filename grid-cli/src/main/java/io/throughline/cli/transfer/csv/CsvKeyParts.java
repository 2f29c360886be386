package io.throughline.cli.transfer.csv;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.row.CompositeKeys;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Makes a key of several columns, or of one such as a date, from the cells of a CSV row. Numbers and dates are read as in the other cells. */
final class CsvKeyParts {

    private final List<Integer> places;
    private final List<Column> columns;
    private final ColumnOptions options;
    private final CellText cells;
    private final CompositeKeys keys;

    /** Tells whether this many cells of a row are the parts of its key. */
    static boolean areNeeded(int cells, @Nullable TableShape table) {
        return cells > 1 || (table != null && table.hasSpeltKey() && !table.hasCompositeKey());
    }

    /** @param places of the key's columns in the header, in the key's order */
    CsvKeyParts(List<Integer> places, ColumnOptions options, CellText cells) {
        TableShape table = Objects.requireNonNull(options.table());
        this.places = places;
        this.columns = table.keyColumns();
        this.options = options;
        this.cells = cells;
        this.keys = new CompositeKeys(table.keyParts());
    }

    /** @throws IllegalArgumentException if a cell is NULL or does not fit its column */
    String key(List<CsvField> row) {
        List<String> parts = IntStream.range(0, places.size())
                .mapToObj(part -> part(columns.get(part), row.get(places.get(part))))
                .toList();
        return parts.size() == 1 ? parts.get(0) : keys.fromParts(parts);
    }

    private String part(Column column, CsvField cell) {
        if (cell.isBlank()) {
            throw refusal(column, "is empty; every row needs all parts of its key");
        }
        if (column.kind() == Kind.TEXT || column.kind() == Kind.OTHER) {
            // PostgreSQL writes a char(n) with its padding, and without quotes.
            if (column.type().isPadded() ? cell.beginsWithSpace() : cell.hasOuterSpace()) {
                throw refusal(column, "begins or ends with a space; remove it, or quote the cell if it belongs to it");
            }
            return cell.text();
        }
        String json = cells.json(column, options.sqlTypes().getOrDefault(column.name(), SqlType.of(column)), cell);
        if (json.equals(CellText.NULL)) {
            throw refusal(column, "is NULL; every row needs all parts of its key");
        }
        // Valid numbers, UUIDs and times have no character that JSON escapes.
        return json.startsWith("\"") ? json.substring(1, json.length() - 1) : json;
    }

    private static IllegalArgumentException refusal(Column column, String fault) {
        return new IllegalArgumentException("the key column '" + Excerpt.of(column.name()) + "' " + fault);
    }
}
