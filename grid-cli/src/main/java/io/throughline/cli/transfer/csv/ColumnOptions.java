package io.throughline.cli.transfer.csv;

import io.throughline.cli.shards.SqlType;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Kind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How to read a CSV file whose columns become the fields of a JSON document.
 *
 * @param table null for a JSON map that is not on a user's table
 * @param sqlTypes of the table's columns, by their names
 * @param keyNames the names that the column of the keys may have, in order of preference; empty for the table's key columns
 * @param always whether a file that also has a value column is read this way
 * @param types of the columns that are not text, where there is no table
 * @param ignored why a column is left out, by its name
 */
public record ColumnOptions(
        @Nullable TableShape table,
        Map<String, SqlType> sqlTypes,
        List<String> keyNames,
        boolean always,
        Map<String, ColumnType> types,
        Map<String, String> ignored,
        Spellings spellings) {

    /** Why a column is left out that the user has named. */
    public static final String BY_OPTION = "named by --ignore-column";

    /** Returns the names that each column of the key may have in the file, in the key's order. */
    List<List<String>> namesOfKeyColumns() {
        return table == null || !keyNames.isEmpty()
                ? List.of(keyNames)
                : table.keyColumns().stream()
                        .map(column -> List.of(column.name(), column.field()))
                        .toList();
    }

    /** The types that a user can give to a column. */
    public enum ColumnType {
        NUMBER(Kind.NUMERIC),
        BOOLEAN(Kind.BOOLEAN),
        DATE(Kind.DATE),
        TIMESTAMP(Kind.TIMESTAMPTZ),
        JSON(Kind.JSON);

        final Kind kind;

        ColumnType(Kind kind) {
            this.kind = kind;
        }
    }
}
