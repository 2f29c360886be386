package io.throughline.cli.transfer.csv;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.Spaces;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.json.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes a JSON document of each row of a CSV file that has one column for each field. Not thread-safe. */
final class CsvColumns {

    private static final Pattern MAY_BE_MARKER = Pattern.compile("[^\\d'\"\\p{Cntrl}]{1,12}|0000-00-00( 00:00:00)?");
    private static final Pattern ROW_NUMBER = Pattern.compile("\\d++");
    private static final Set<Kind> WITH_NAN = Set.of(Kind.REAL, Kind.DOUBLE, Kind.NUMERIC);

    private final ColumnOptions options;
    private final CellText cells;
    private final boolean mayBeExport;

    /** Is null if one column holds the keys. */
    private final @Nullable CsvKeyParts keyParts;

    /** By their places in the header. */
    private final Map<Integer, Column> written = new LinkedHashMap<>();

    /** The same for the columns that make the key. */
    private final Map<Integer, Column> ofKey = new LinkedHashMap<>();

    /** What --ignore-column names, and the header lacks. */
    private final List<String> absent;

    private final List<Integer> unnamed = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final List<Integer> keyPlaces;
    private final List<Integer> valuePlaces;
    private final Set<String> saidMarkers = new HashSet<>();
    private final IntervalUnits units = new IntervalUnits();
    private boolean saidColumns;
    private boolean saidJsonNull;
    private boolean saidRowNumbers;
    private boolean saidExponent;
    private boolean saidRounded;

    /**
     * @param keys the places of the key's columns
     * @param likePostgres as in {@link NumberText}
     * @throws IllegalArgumentException if a name has no column, or two have the same
     */
    CsvColumns(List<CsvField> names, List<Integer> keys, ColumnOptions options, boolean likePostgres) {
        Spellings spellings = options.spellings();
        this.options = options;
        this.cells = new CellText(
                new NumberText(spellings.decimalMark(), likePostgres),
                new TimeText(spellings.dateOrder(), spellings.zone()));
        this.mayBeExport = names.size() == 2 && isSame(names.get(1).text(), "value");
        this.keyParts = CsvKeyParts.areNeeded(keys.size(), options.table())
                ? new CsvKeyParts(
                        keys,
                        options,
                        new CellText(cells.numbers(), cells.times().forKeys()))
                : null;
        for (int place = 0; place < names.size(); place++) {
            add(place, names.get(place).text(), keys.contains(place));
        }
        TableShape table = options.table();
        for (int part = 0; part < keys.size(); part++) {
            int place = keys.get(part);
            boolean typed = table != null && table.keyColumns().size() == keys.size();
            ofKey.put(
                    place,
                    typed
                            ? Objects.requireNonNull(table).keyColumns().get(part)
                            : field(names.get(place).text()));
        }
        this.keyPlaces = keys;
        this.valuePlaces =
                written.keySet().stream().filter(place -> !keys.contains(place)).toList();
        this.absent = options.ignored().entrySet().stream()
                .filter(ignored -> ignored.getValue().equals(ColumnOptions.BY_OPTION))
                .map(Map.Entry::getKey)
                .filter(ignored -> names.stream().noneMatch(name -> isSame(name.text(), ignored)))
                .toList();
        Set<String> fields = new HashSet<>();
        for (Column column : written.values()) {
            if (!fields.add(column.field())) {
                throw new IllegalArgumentException(
                        "two columns stand for '" + Excerpt.of(column.name()) + "'; rename or remove one of them");
            }
        }
        for (String typed : options.types().keySet()) {
            if (fields.stream().noneMatch(field -> isSame(field, typed))) {
                throw new IllegalArgumentException("the header has no column '" + typed + "'; correct --column-type");
            }
        }
    }

    private void add(int place, String name, boolean isKey) {
        TableShape table = options.table();
        String stripped = Spaces.strip(name);
        Optional<String> whyIgnored = whyIgnored(name);
        if (stripped.isEmpty()) {
            if (whyIgnored.isPresent()) {
                leftOut.add("column " + (place + 1) + " (" + whyIgnored.get() + ")");
            } else if (!isKey) {
                unnamed.add(place);
            }
        } else if (whyIgnored.isPresent()) {
            leftOut.add(Excerpt.of(stripped) + " (" + whyIgnored.get() + ")");
        } else if (table == null) {
            written.put(place, field(name));
        } else {
            Optional<Column> found = find(table, name);
            boolean ofTheKey = found.filter(table.keyColumns()::contains).isPresent();
            if (isKey && ofTheKey && table.hasCompositeKey() && keyParts == null) {
                throw new IllegalArgumentException("'" + Excerpt.of(stripped) + "' is only a part of the key of "
                        + table.name() + ". Leave out --key-column, and the import reads all columns of the key");
            }
            if (isKey && (ofTheKey || found.isEmpty())) {
                return;
            }
            Column column = found.orElseThrow(() -> noColumn(table, stripped));
            // The members check that a second column of keys agrees with the first.
            if (column.writable() || ofTheKey) {
                written.put(place, column);
            } else {
                leftOut.add(Excerpt.of(stripped) + " (read only)");
            }
        }
    }

    /** A name that a column of the table has exactly is ignored only if it was given exactly. */
    private Optional<String> whyIgnored(String name) {
        TableShape table = options.table();
        boolean exact = table != null && !matching(table, name, String::equals).isEmpty();
        return options.ignored().entrySet().stream()
                .filter(ignored -> ignored.getKey().equals(name) || (!exact && isSame(ignored.getKey(), name)))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns a column that no table describes. */
    private Column field(String name) {
        String stripped = Spaces.strip(name);
        return new Column(stripped, stripped, kindOf(name), false, false, true);
    }

    private Kind kindOf(String name) {
        return options.types().entrySet().stream()
                .filter(type -> isSame(type.getKey(), name))
                .map(type -> type.getValue().kind)
                .findFirst()
                .orElse(Kind.TEXT);
    }

    /** Finds a column by its name or its field: exactly, or else apart from capitals and outer spaces. */
    static Optional<Column> find(TableShape table, String name) {
        List<Column> found = matching(table, name, String::equals);
        if (found.isEmpty()) {
            found = matching(table, name, CsvColumns::isSame);
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException("'" + Excerpt.of(name) + "' may mean the columns "
                    + found.stream().map(Column::quotedName).collect(Collectors.joining(" and "))
                    + "; give it a name that only one of them has");
        }
        return found.stream().findFirst();
    }

    private static List<Column> matching(TableShape table, String name, BiPredicate<String, String> same) {
        return table.columns().stream()
                .filter(column -> same.test(column.name(), name) || same.test(column.field(), name))
                .toList();
    }

    private static boolean isSame(String one, String other) {
        return Spaces.strip(one).equalsIgnoreCase(Spaces.strip(other));
    }

    static String names(TableShape table) {
        return Excerpt.of(table.columns().stream().map(Column::name).collect(Collectors.joining(", ")));
    }

    private static IllegalArgumentException noColumn(TableShape table, String name) {
        return new IllegalArgumentException("'" + Excerpt.of(name) + "' is no column of " + table.name()
                + ", which has " + names(table)
                + "; rename it, or leave it out with --ignore-column");
    }

    /** Whether the key's column at this place is a char(n), to which spaces at its end mean nothing. */
    boolean isPadded(int place) {
        return column(place).type().isPadded();
    }

    List<Integer> keyPlaces() {
        return keyPlaces;
    }

    /** Returns the places of the columns that are imported, apart from the key's. */
    List<Integer> valuePlaces() {
        return valuePlaces;
    }

    String name(int place) {
        return column(place).name();
    }

    boolean holdsText(int place) {
        return CellText.holdsText(column(place), type(column(place)));
    }

    boolean holdsJson(int place) {
        return column(place).kind() == Kind.JSON;
    }

    /** Whether the text is a common marker for NULL, and no value of the column's type. */
    boolean isForeignMarker(int place, String text) {
        if (!NullMarkers.isCommon(text) || holdsText(place)) {
            return false;
        }
        return switch (text) {
            case "NaN", "nan" ->
                column(place).array() || !WITH_NAN.contains(column(place).kind());
            case CellText.NULL -> column(place).kind() != Kind.JSON;
            default -> true;
        };
    }

    private Column column(int place) {
        return Objects.requireNonNull(written.containsKey(place) ? written.get(place) : ofKey.get(place));
    }

    private SqlType type(Column column) {
        return options.sqlTypes().getOrDefault(column.name(), SqlType.of(column));
    }

    /** Returns the row with an empty cell without quotes for each NULL, and for nothing else. */
    List<CsvField> withNulls(List<CsvField> row, NullMarkers nulls, boolean escapes, Consumer<String> say) {
        List<CsvField> cells = new ArrayList<>(row);
        for (int place : valuePlaces) {
            CsvField cell = row.get(place);
            String text = Spaces.strip(cell.text());
            if (nulls.match(cell, escapes)) {
                cells.set(place, CsvField.NULL);
            } else if (cell.equals(CsvField.NULL)) {
                cells.set(place, new CsvField("", true));
            } else if (!nulls.named() && isForeignMarker(place, text)) {
                cells.set(place, CsvField.NULL);
                if (saidMarkers.add(text)) {
                    say.accept(text + " is read as NULL in '" + Excerpt.of(name(place))
                            + "', and in every other column whose type has no such value");
                }
            }
        }
        return cells;
    }

    /**
     * @param row as many cells as the header has, without padding
     * @param say takes what a user should know of the file
     * @throws IllegalArgumentException if a cell does not fit its column
     */
    String document(List<CsvField> row, boolean escapes, Consumer<String> say) {
        sayColumns(say);
        refuseExport(row);
        unnamed.forEach(place -> leaveOutUnnamed(place, row.get(place).text(), say));
        StringJoiner document = new StringJoiner(",", "{", "}");
        written.forEach((place, column) -> {
            document.add(JsonText.quoted(column.field()) + ":" + json(column, row.get(place), escapes));
            sayJsonNull(column, row.get(place), say);
            sayExponent(column, row.get(place), say);
            units.check(column.name(), type(column), row.get(place).text(), say);
        });
        if (keyParts != null) {
            ofKey.forEach((place, column) -> sayExponent(column, row.get(place), say));
        }
        return document.toString();
    }

    /** R and pandas number the rows in a first column without a name. Anything else in such a column may be wanted. */
    private void leaveOutUnnamed(int place, String cell, Consumer<String> say) {
        String text = Spaces.strip(cell);
        if (text.isEmpty()) {
            return;
        }
        if (place > 0
                || !ROW_NUMBER.matcher(RoundNumbers.digits(text).orElse(text)).matches()) {
            throw new IllegalArgumentException("column " + (place + 1) + " has '" + Excerpt.of(cell)
                    + "', but no name; name it in the header, or leave it out with --ignore-column ''");
        }
        if (!saidRowNumbers) {
            say.accept("The first column has no name, and is left out as the row numbers that R and pandas write."
                    + " To import it, name it in the header");
            saidRowNumbers = true;
        }
    }

    private void sayExponent(Column column, CsvField cell, Consumer<String> say) {
        if (!saidExponent
                && column.kind() == Kind.TEXT
                && RoundNumbers.digits(cell.text()).isPresent()) {
            say.accept("In the column '" + Excerpt.of(column.name()) + "', " + RoundNumbers.keptAsText(cell.text()));
            saidExponent = true;
        }
        if (!saidRounded && column.kind() == Kind.TEXT && !cell.quoted() && RoundNumbers.mayBeRounded(cell.text())) {
            say.accept("The column '" + Excerpt.of(column.name()) + "' is stored as it is written, but "
                    + RoundNumbers.lostDigits(cell.text()));
            saidRounded = true;
        }
    }

    private String json(Column column, CsvField cell, boolean escapes) {
        try {
            return cells.json(column, type(column), cell);
        } catch (IllegalArgumentException e) {
            String text = Spaces.strip(cell.text());
            if (!MAY_BE_MARKER.matcher(text).matches()) {
                throw e;
            }
            throw new IllegalArgumentException(
                    e.getMessage() + ". If it means NULL, pass "
                            + NullMarkers.option(NullMarkers.spelling(cell, escapes)),
                    e);
        }
    }

    /** Returns the row's key if {@link CsvKeyParts} makes it. The parameter and the exception are as in {@link #document}. */
    Optional<String> compositeKey(List<CsvField> row) {
        return Optional.ofNullable(keyParts).map(parts -> parts.key(row));
    }

    /** A table with the columns key and value has the header of an export, whose value is the whole row. */
    private void refuseExport(List<CsvField> row) {
        TableShape table = options.table();
        if (table != null
                && mayBeExport
                && !options.always()
                && isRow(table, row.get(1).text())) {
            throw new IllegalArgumentException("the value looks like a whole row, as an export writes it. Pass"
                    + " --value-column value if it is one, or --all-columns if it belongs in the column 'value'");
        }
    }

    private static boolean isRow(TableShape table, String text) {
        try {
            JsonNode value = text.startsWith("{") ? Json.MAPPER.readTree(text) : Json.MAPPER.nullNode();
            return table.columns().stream().allMatch(column -> value.has(column.field()));
        } catch (JsonProcessingException noJson) {
            return false;
        }
    }

    private void sayColumns(Consumer<String> say) {
        if (saidColumns) {
            return;
        }
        saidColumns = true;
        if (options.table() == null && options.types().isEmpty()) {
            say.accept("Each row becomes a JSON document whose fields are strings. --column-type gives a column another"
                    + " type, as in --column-type price=number");
        }
        absent.forEach(name ->
                say.accept("--ignore-column has no effect for '" + name + "', because the header has no such column"));
        if (!leftOut.isEmpty()) {
            say.accept("These columns are not imported: " + String.join(", ", leftOut));
        }
    }

    /** json_populate_record has no way to write JSON's null into a column. */
    private void sayJsonNull(Column column, CsvField cell, Consumer<String> say) {
        if (!saidJsonNull
                && column.kind() == Kind.JSON
                && options.table() != null
                && Spaces.strip(cell.text()).equals(CellText.NULL)) {
            say.accept(
                    "The column '" + column.name() + "' has JSON's null. It is stored as SQL's NULL, in all columns");
            saidJsonNull = true;
        }
    }
}
