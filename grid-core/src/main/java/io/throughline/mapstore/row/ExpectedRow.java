package io.throughline.mapstore.row;

import com.fasterxml.jackson.core.JsonToken;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The value that a conditional call expects in a user's table. PostgreSQL has printed the row, and the application has serialized this
 * value, so their bytes say nothing. They match if they have the same fields, and each field has the same value in its column's type.
 * {@code clients/vectors/equal-fields.json} keeps the Python client's {@code expected_row.py} equal to this. Immutable.
 */
public final class ExpectedRow {

    /** Parsing a number takes quadratic time, so a longer one must have the same text. */
    private static final int LONGEST_NUMBER = 1_000;

    /** Each level of a document is parsed anew, so deeper parts must have the same text. */
    private static final int DEEPEST = 32;

    private final Map<String, Column> columns = new HashMap<>();
    private final @Nullable Map<String, JsonPart> expected;

    /** @param value a {@code HazelcastJsonValue} or a Compact record. What is no row of these columns matches nothing. */
    public ExpectedRow(List<Column> ofTable, Object value) {
        ofTable.forEach(column -> columns.put(column.field(), column));
        this.expected = fieldsOf(value, columns);
    }

    public boolean matches(Object row) {
        Map<String, JsonPart> found = fieldsOf(row, columns);
        return expected != null
                && found != null
                && expected.keySet().equals(found.keySet())
                && expected.entrySet().stream()
                        .allMatch(field -> same(
                                Objects.requireNonNull(columns.get(field.getKey())),
                                field.getValue(),
                                Objects.requireNonNull(found.get(field.getKey())),
                                0));
    }

    private static @Nullable Map<String, JsonPart> fieldsOf(Object value, Map<String, Column> columns) {
        try {
            String json = value instanceof GenericRecord compact
                    ? RecordsToJson.convert(compact, columns)
                    : (String)
                            JsonValues.INSTANCE.check(value, Integer.MAX_VALUE).column();
            Map<String, JsonPart> fields = json.stripLeading().startsWith("{") ? byName(json) : null;
            return fields != null && columns.keySet().containsAll(fields.keySet()) ? fields : null;
        } catch (InvalidRowException noRow) {
            return null;
        }
    }

    /** The last of two fields with one name counts, as in PostgreSQL. */
    private static Map<String, JsonPart> byName(String object) {
        Map<String, JsonPart> fields = new HashMap<>();
        JsonPart.fieldsOf(object).forEach(field -> fields.put(field.getKey(), field.getValue()));
        return fields;
    }

    private static boolean same(Column column, JsonPart one, JsonPart other, int depth) {
        if (one.json().equals(other.json())) {
            return true;
        }
        if (one.token().isStructStart() || other.token().isStructStart()) {
            return one.token() == other.token()
                    && depth < DEEPEST
                    && sameParts(one, other, (left, right) -> same(column, left, right, depth + 1));
        }
        try {
            return !one.isNull() && !other.isNull() && sameScalar(column, one, other);
        } catch (InvalidRowException | NumberFormatException notOfThatType) {
            return false;
        }
    }

    private static boolean sameParts(JsonPart one, JsonPart other, BiPredicate<JsonPart, JsonPart> same) {
        if (one.token() == JsonToken.START_ARRAY) {
            List<JsonPart> left = one.elements();
            List<JsonPart> right = other.elements();
            return left.size() == right.size()
                    && IntStream.range(0, left.size()).allMatch(index -> same.test(left.get(index), right.get(index)));
        }
        Map<String, JsonPart> left = byName(one.json());
        Map<String, JsonPart> right = byName(other.json());
        return left.keySet().equals(right.keySet())
                && left.entrySet().stream()
                        .allMatch(field ->
                                same.test(field.getValue(), Objects.requireNonNull(right.get(field.getKey()))));
    }

    private static boolean sameScalar(Column column, JsonPart one, JsonPart other) throws InvalidRowException {
        boolean isShort = Math.max(one.text().length(), other.text().length()) <= LONGEST_NUMBER;
        boolean sameText = one.text().equals(other.text());
        if (column.kind() == Kind.JSON) {
            return (isShort && one.token().isNumeric() && other.token().isNumeric())
                    ? new BigDecimal(one.text()).compareTo(new BigDecimal(other.text())) == 0
                    : (sameText && one.token() == other.token());
        }
        // A query ignores the case of a citext, but a replace must not overwrite another writer's change of it.
        if (sameText || column.kind() == Kind.OTHER || (!isShort && column.kind() != Kind.BYTEA)) {
            return sameText;
        }
        return ColumnOrder.of(column, one.text()).compareTo(ColumnOrder.of(column, other.text())) == 0;
    }
}
