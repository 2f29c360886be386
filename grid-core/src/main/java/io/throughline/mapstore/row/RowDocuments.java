package io.throughline.mapstore.row;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks the values of a map on a user's table. PostgreSQL converts each field to its column's type. This class refuses only what
 * PostgreSQL would misread without an error. Immutable.
 */
public final class RowDocuments {

    private record Spelling(Pattern pattern, String example) {

        static Spelling ofTime(String pattern, String example) {
            return new Spelling(Pattern.compile("-?infinity|" + pattern + "( BC)?"), example);
        }
    }

    private static final String DATE = "\\d{4,7}-\\d\\d-\\d\\d";
    private static final String TIME = "\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?";

    /**
     * PostgreSQL reads 01/02/2026 by the server's DateStyle, drops the time of a date and the offset of a timestamp, and assumes the
     * session's zone where an offset is missing. It would store the letters of Base64 as bytes.
     */
    private static final Map<Kind, Spelling> SPELLINGS = Map.of(
            Kind.DATE, Spelling.ofTime(DATE, "2026-01-31"),
            Kind.TIME, new Spelling(Pattern.compile(TIME), "13:30:00"),
            Kind.TIMESTAMP, Spelling.ofTime(DATE + "([T ]" + TIME + ")?", "2026-01-31T13:30:00, without an offset"),
            Kind.TIMESTAMPTZ,
                    Spelling.ofTime(
                            DATE + "[T ]" + TIME + "(Z|[+-]\\d\\d(:?\\d\\d(:\\d\\d)?)?)",
                            "2026-01-31T13:30:00+01:00, with an offset or Z"),
            Kind.BYTEA, new Spelling(Pattern.compile("\\\\x\\p{XDigit}*+"), "\\x00ff, in hexadecimal"));

    private static final int SHOWN_FIELDS = 30;

    private final TableShape shape;
    private final KeyType keys;
    private final List<Column> keyColumns;
    private final Map<String, Column> byField = new LinkedHashMap<>();

    public RowDocuments(TableShape shape, KeyType keys) {
        this.shape = shape;
        this.keys = keys;
        this.keyColumns = shape.keyColumns();
        shape.columns().forEach(column -> byField.put(column.field(), column));
    }

    /**
     * Fields of read-only columns are dropped, so that a value from a get can be changed and put back.
     *
     * @param value a {@code HazelcastJsonValue} or a Compact record
     * @return {@link RowFields} as the column
     */
    public ColumnValue check(Key key, Object value, int maxBytes) throws InvalidRowException {
        checkLength(key);
        ColumnValue document = JsonValues.INSTANCE.check(asJson(value), maxBytes);
        String text = (String) document.column();
        if (!text.stripLeading().startsWith("{")) {
            throw invalid("the value is not a JSON object, and a row of " + shape.name() + " is one");
        }
        Map<String, JsonPart> given = new HashMap<>();
        for (Map.Entry<String, JsonPart> field : JsonPart.fieldsOf(text)) {
            checkField(key, field.getKey(), field.getValue());
            if (given.put(field.getKey(), field.getValue()) != null) {
                throw invalid("the value has the field " + RowOperation.shown(field.getKey()) + " twice");
            }
        }
        List<Column> written = new ArrayList<>();
        StringJoiner json = new StringJoiner(",", "{", "}");
        for (Column column : shape.columns()) {
            JsonPart part = given.get(column.field());
            if (part != null && column.writable()) {
                checkSpelling(column, part);
                written.add(column);
                json.add(JsonPart.quoted(column.name()) + ":" + part.json());
            }
        }
        return new ColumnValue(new RowFields(written, json.toString()), document.bytes());
    }

    private HazelcastJsonValue toJson(GenericRecord compact) throws InvalidRowException {
        return new HazelcastJsonValue(RecordsToJson.convert(compact, byField));
    }

    private Object asJson(Object value) throws InvalidRowException {
        if (value instanceof GenericRecord compact) {
            return toJson(compact);
        }
        if (value instanceof HazelcastJsonValue) {
            return value;
        }
        throw invalid("the value is a " + value.getClass().getTypeName()
                + ", and a row is a HazelcastJsonValue or, with value-format: columns, a Compact object");
    }

    /** PostgreSQL would cut spaces off the end of a longer key, and so write another key's row. */
    private void checkLength(Key key) throws InvalidRowException {
        if (keys instanceof CompositeKeys several) {
            several.checkFits(key);
        } else if (keys instanceof SpeltKeys spelt) {
            KeyParts.checkFits(spelt.part(), key.text(), "the key");
        } else if (shape.longestKey() > 0 && key.text().codePoints().count() > shape.longestKey()) {
            throw new InvalidRowException(
                    ErrorCode.KEY_INVALID,
                    "the key is longer than the " + shape.longestKey() + " characters of the column "
                            + shape.key().quotedName());
        }
    }

    private void checkField(Key key, String field, JsonPart part) throws InvalidRowException {
        Column column = byField.get(field);
        if (column == null) {
            throw invalid("the field " + RowOperation.shown(field) + " has no column in " + shape.name()
                    + ", whose fields are "
                    + byField.keySet().stream().limit(SHOWN_FIELDS).collect(Collectors.joining(", "))
                    + (byField.size() > SHOWN_FIELDS ? " and others" : "")
                    + ". Members learn of a new column when they are restarted");
        }
        int index = keyColumns.indexOf(column);
        if (index >= 0 && !part.isNull() && !hasPart(key, index, part.text())) {
            throw invalid("the field " + RowOperation.shown(field) + " is " + RowOperation.shown(part.text())
                    + ", and it must " + (shape.hasCompositeKey() ? "agree with" : "be") + " the key or be left out");
        }
    }

    private boolean hasPart(Key key, int index, String text) {
        return keys instanceof CompositeKeys several
                ? several.hasPart(key, index, text)
                : keys.find(text).equals(Optional.of(key));
    }

    private static void checkSpelling(Column column, JsonPart part) throws InvalidRowException {
        if (!SPELLINGS.containsKey(column.kind()) || part.isNull()) {
            return;
        }
        if (column.array() && part.isArray()) {
            for (JsonPart element : part.elements()) {
                checkSpelling(column, element);
            }
        } else {
            checkSpelling(column, part.text());
        }
    }

    static void checkSpelling(Column column, String text) throws InvalidRowException {
        Spelling spelling = SPELLINGS.get(column.kind());
        if (spelling != null && !spelling.pattern().matcher(text).matches()) {
            throw invalid("the field " + RowOperation.shown(column.field()) + " has " + RowOperation.shown(text)
                    + ", and its column takes text such as " + spelling.example());
        }
    }

    static InvalidRowException invalid(String fault) {
        return new InvalidRowException(ErrorCode.VALUE_TYPE, fault);
    }

    /** Returns what an attempt carries to a member. A Compact record travels as JSON. */
    public Object inAttempt(Object value) throws InvalidRowException {
        return value instanceof GenericRecord compact ? toJson(compact) : value;
    }
}
