package io.throughline.cli.transfer.ndjson;

import com.fasterxml.jackson.core.JsonParser;
import io.throughline.cli.shards.SqlType;
import io.throughline.cli.transfer.Excerpt;
import io.throughline.cli.transfer.JsonText;
import io.throughline.cli.transfer.csv.ColumnOptions;
import io.throughline.cli.transfer.csv.IntervalUnits;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Turns JSON documents into the keys and values of a map on a user's table. Not thread-safe. */
final class DocumentRows {

    private final ColumnOptions options;
    private final TableShape table;
    private final List<String> keyFields;
    private final List<Column> keyColumns;
    private final Map<String, Column> byField = new HashMap<>();
    private final Set<String> leftOut = new TreeSet<>();
    private final IntervalUnits units = new IntervalUnits();
    private final Consumer<String> say;

    /** @param keyFields in the order of the key's columns */
    DocumentRows(ColumnOptions options, List<String> keyFields, Consumer<String> say) {
        this.say = say;
        this.options = options;
        this.table = Objects.requireNonNull(options.table());
        this.keyFields = keyFields;
        this.keyColumns = table.keyColumns();
        table.columns().forEach(column -> byField.put(column.field(), column));
    }

    /** Reads the parser's current value, which is that of one of the key's fields. */
    DocumentKey keyPart(String field, String line, JsonParser parser) throws IOException {
        Column column = keyColumns.get(keyFields.indexOf(field));
        return DocumentKey.read(
                field, line, parser, column.kind(), options.spellings().zone());
    }

    /** Whether an object without a column has nothing but parts of the key. With any other, two documents could become one row. */
    boolean holdsKeyParts(String field, String json) throws IOException {
        if (byField.containsKey(field) || options.ignored().containsKey(field)) {
            return false;
        }
        List<String> names = new ArrayList<>();
        try (JsonParser parser = JsonLines.DOCUMENTS.createParser(json)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                names.add(name);
                parser.nextToken();
                parser.skipChildren();
            }
        }
        return !names.isEmpty() && keyFields.containsAll(names);
    }

    /**
     * @param line a valid JSON object
     * @throws IllegalArgumentException if a field has no column, or does not fit it
     */
    String value(String line) throws IOException {
        StringJoiner row = new StringJoiner(",", "{", "}");
        try (JsonParser parser = JsonLines.DOCUMENTS.createParser(line)) {
            parser.nextToken();
            for (String field = parser.nextFieldName(); field != null; field = parser.nextFieldName()) {
                parser.nextToken();
                if (isLeftOut(field)) {
                    leftOut.add(field);
                    parser.skipChildren();
                } else {
                    row.add(JsonText.quoted(field) + ":" + cell(field, line, parser));
                }
            }
        }
        return row.toString();
    }

    /** A member writes the key's columns from the key, and drops the fields of the columns that it only reads. */
    private boolean isLeftOut(String field) {
        Column column = byField.get(field);
        if (column == null) {
            return keyFields.contains(field) || options.ignored().containsKey(field);
        }
        return ColumnOptions.BY_OPTION.equals(options.ignored().get(field))
                || (keyColumns.contains(column) ? keyFields.contains(field) : !column.writable());
    }

    private String cell(String field, String line, JsonParser parser) throws IOException {
        Column column = byField.get(field);
        if (column == null) {
            throw refusal(
                    field,
                    "no column in " + table.name() + ", whose fields are "
                            + Excerpt.of(String.join(", ", new TreeSet<>(byField.keySet()))) + ". Add the column");
        }
        SqlType type = options.sqlTypes().getOrDefault(column.name(), SqlType.of(column));
        try {
            String json = new ColumnJson(line, parser, options.spellings().zone()).read(type);
            units.check(column.name(), type, json, say);
            return json;
        } catch (IllegalArgumentException e) {
            throw refusal(field, String.valueOf(e.getMessage()));
        }
    }

    private static IllegalArgumentException refusal(String field, String fault) {
        return new IllegalArgumentException(
                "the field '%1$s' has %2$s. To leave the field out, pass --ignore-column %1$s --restart"
                        .formatted(Excerpt.of(field), fault));
    }

    /** Documents have no header, so only the end of the file shows which fields they have. */
    void reportLeftOut() {
        options.ignored().forEach((field, why) -> {
            if (why.equals(ColumnOptions.BY_OPTION) && !leftOut.contains(field)) {
                say.accept("--ignore-column " + field + " had no effect, because no document had that field");
            }
        });
        leftOut.stream()
                .filter(field -> !keyFields.contains(field))
                .forEach(field -> say.accept("the field '" + field + "' was left out: "
                        + options.ignored().getOrDefault(field, "the map only reads its column")));
    }
}
