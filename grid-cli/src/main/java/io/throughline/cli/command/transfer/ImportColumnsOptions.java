package io.throughline.cli.command.transfer;

import io.throughline.cli.shards.SqlType;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.ColumnOptions.ColumnType;
import io.throughline.cli.transfer.csv.Spellings;
import io.throughline.cli.transfer.csv.Spellings.DateOrder;
import io.throughline.cli.transfer.csv.Spellings.DecimalMark;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserTableConfig;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of an import whose CSV file has one column for each field. */
final class ImportColumnsOptions {

    @Option(
            names = "--all-columns",
            description =
                    "Make each value from all CSV columns, even if one of them is named value. For your own table, also read each line of NDJSON as a row.")
    private boolean allColumns;

    @Option(
            names = "--column-type",
            paramLabel = "NAME=TYPE",
            description = "The type of a CSV column in a JSON map: number, boolean, date, timestamp or json. May be"
                    + " repeated. Other columns become strings.")
    private Map<String, ColumnType> types = new LinkedHashMap<>();

    @Option(
            names = "--ignore-column",
            paramLabel = "NAME",
            description = "A CSV column, or a JSON field for your table, to leave out of the values. May be repeated.")
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--decimal-mark",
            paramLabel = "MARK",
            description = "What stands before the fraction in columns of numbers: point or comma. Without it, a"
                    + " number such as 1,234 is refused.")
    private @Nullable DecimalMark decimalMark;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description = "The order of day and month in columns of dates: dmy or mdy. Without it, a date such as"
                    + " 01/02/2026 is refused.")
    private @Nullable DateOrder dateOrder;

    boolean allColumns() {
        return allColumns;
    }

    /** Whether a column may hold times, to which a zone applies. */
    boolean hasTypes() {
        return !types.isEmpty();
    }

    /** For an import that cannot use these options. JSON documents may have --all-columns, and as rows also --ignore-column. */
    void refuseAny(boolean ofDocuments, boolean documentsAreRows) {
        if ((allColumns && !ofDocuments)
                || !types.isEmpty()
                || (!ignored.isEmpty() && !documentsAreRows)
                || decimalMark != null
                || dateOrder != null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--all-columns, --column-type, --ignore-column, --decimal-mark and --date-order need a CSV file,"
                            + " and a map on your own table or a JSON map with --key-column. They exclude"
                            + " --value-column. JSON documents for your own table may also have --all-columns and"
                            + " --ignore-column.");
        }
    }

    /** @param keyColumn may be null only if there is a table */
    ColumnOptions read(
            @Nullable UserTableConfig table,
            Map<String, SqlType> sqlTypes,
            @Nullable String keyColumn,
            @Nullable ZoneId zone) {
        Spellings spellings = new Spellings(decimalMark, dateOrder, zone);
        Map<String, String> leftOut = new LinkedHashMap<>();
        ignored.forEach(column -> leftOut.put(column, ColumnOptions.BY_OPTION));
        if (table == null) {
            if (types.isEmpty() && (decimalMark != null || dateOrder != null)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--decimal-mark and --date-order need --column-type, because a JSON map takes all other"
                                + " columns as strings.");
            }
            boolean always = allColumns || !types.isEmpty() || !ignored.isEmpty();
            return new ColumnOptions(
                    null, sqlTypes, List.of(Objects.requireNonNull(keyColumn)), always, types, leftOut, spellings);
        }
        TableShape shape = table.knownShape();
        if (!types.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--column-type does not apply, because " + shape.name() + " gives the types.");
        }
        table.columns().keySet().stream()
                .filter(column -> table.ruleOf(column).omit())
                .forEach(column -> leftOut.put(column, "the map has omit: true for it"));
        List<String> keyNames = keyColumn == null ? List.of() : List.of(keyColumn);
        return new ColumnOptions(shape, sqlTypes, keyNames, allColumns, types, leftOut, spellings);
    }
}
