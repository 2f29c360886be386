package io.throughline.cli.transfer.csv;

import io.throughline.cli.transfer.TimeColumns;
import org.jspecify.annotations.Nullable;

/**
 * How a CSV file is to be read.
 *
 * @param separator of the fields; null where the header tells it
 * @param escapes whether a backslash begins an escape, as MySQL and PostgreSQL's COPY write them; null where nobody said it
 * @param skipNull whether entries without a value, not even {@code ""}, are left out
 * @param expiryColumn null if no column is read as expiry times
 * @param columns null if the file must have a value column
 * @param nulls null until the user or a survey of the file has told them
 * @param quotes whether quotes enclose fields; null where nobody said it
 */
public record CsvOptions(
        String keyColumn,
        String valueColumn,
        @Nullable Character separator,
        @Nullable Boolean escapes,
        boolean skipNull,
        @Nullable ExpiryColumn expiryColumn,
        @Nullable ColumnOptions columns,
        @Nullable NullMarkers nulls,
        @Nullable Boolean quotes) {

    public CsvOptions(
            String keyColumn,
            String valueColumn,
            @Nullable Character separator,
            @Nullable Boolean escapes,
            boolean skipNull,
            @Nullable ExpiryColumn expiryColumn,
            @Nullable ColumnOptions columns) {
        this(keyColumn, valueColumn, separator, escapes, skipNull, expiryColumn, columns, null, null);
    }

    public CsvOptions(
            String keyColumn,
            String valueColumn,
            @Nullable Character separator,
            @Nullable Boolean escapes,
            boolean skipNull,
            @Nullable ExpiryColumn expiryColumn) {
        this(keyColumn, valueColumn, separator, escapes, skipNull, expiryColumn, null);
    }

    public CsvOptions with(@Nullable NullMarkers markers) {
        return new CsvOptions(
                keyColumn, valueColumn, separator, escapes, skipNull, expiryColumn, columns, markers, quotes);
    }

    public CsvOptions withQuotes(@Nullable Boolean enclose) {
        return new CsvOptions(
                keyColumn, valueColumn, separator, escapes, skipNull, expiryColumn, columns, nulls, enclose);
    }

    /** @param required whether a file without the column is refused */
    public record ExpiryColumn(String name, boolean required) {

        public static final ExpiryColumn AS_EXPORTED = new ExpiryColumn(TimeColumns.EXPIRES_AT, false);
    }
}
