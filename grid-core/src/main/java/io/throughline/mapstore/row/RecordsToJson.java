package io.throughline.mapstore.row;

import com.hazelcast.core.HazelcastJsonValue;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Writes a Compact record as the JSON document of a row. {@link JsonToRecords} is the reverse. */
final class RecordsToJson {

    /** Beyond this scale, the digits of a number without an exponent could fill the heap. */
    private static final int LARGEST_PLAIN_SCALE = 1_000;

    private RecordsToJson() {}

    /** @param columns by their fields */
    static String convert(GenericRecord compact, Map<String, Column> columns) throws InvalidRowException {
        StringJoiner json = new StringJoiner(",", "{", "}");
        for (String field : compact.getFieldNames()) {
            json.add(JsonPart.quoted(field) + ":" + json(valueOf(compact, field), columns.get(field)));
        }
        return json.toString();
    }

    private static @Nullable Object valueOf(GenericRecord compact, String field) throws InvalidRowException {
        return switch (compact.getFieldKind(field)) {
            case BOOLEAN -> compact.getBoolean(field);
            case INT8 -> compact.getInt8(field);
            case INT16 -> compact.getInt16(field);
            case INT32 -> compact.getInt32(field);
            case INT64 -> compact.getInt64(field);
            case FLOAT32 -> compact.getFloat32(field);
            case FLOAT64 -> compact.getFloat64(field);
            case NULLABLE_BOOLEAN -> compact.getNullableBoolean(field);
            case NULLABLE_INT8 -> compact.getNullableInt8(field);
            case NULLABLE_INT16 -> compact.getNullableInt16(field);
            case NULLABLE_INT32 -> compact.getNullableInt32(field);
            case NULLABLE_INT64 -> compact.getNullableInt64(field);
            case NULLABLE_FLOAT32 -> compact.getNullableFloat32(field);
            case NULLABLE_FLOAT64 -> compact.getNullableFloat64(field);
            case STRING -> compact.getString(field);
            case DECIMAL -> compact.getDecimal(field);
            case DATE -> compact.getDate(field);
            case TIME -> compact.getTime(field);
            case TIMESTAMP -> compact.getTimestamp(field);
            case TIMESTAMP_WITH_TIMEZONE -> compact.getTimestampWithTimezone(field);
            case ARRAY_OF_BOOLEAN -> compact.getArrayOfBoolean(field);
            case ARRAY_OF_INT8 -> compact.getArrayOfInt8(field);
            case ARRAY_OF_INT16 -> compact.getArrayOfInt16(field);
            case ARRAY_OF_INT32 -> compact.getArrayOfInt32(field);
            case ARRAY_OF_INT64 -> compact.getArrayOfInt64(field);
            case ARRAY_OF_FLOAT32 -> compact.getArrayOfFloat32(field);
            case ARRAY_OF_FLOAT64 -> compact.getArrayOfFloat64(field);
            case ARRAY_OF_NULLABLE_BOOLEAN -> compact.getArrayOfNullableBoolean(field);
            case ARRAY_OF_NULLABLE_INT8 -> compact.getArrayOfNullableInt8(field);
            case ARRAY_OF_NULLABLE_INT16 -> compact.getArrayOfNullableInt16(field);
            case ARRAY_OF_NULLABLE_INT32 -> compact.getArrayOfNullableInt32(field);
            case ARRAY_OF_NULLABLE_INT64 -> compact.getArrayOfNullableInt64(field);
            case ARRAY_OF_NULLABLE_FLOAT32 -> compact.getArrayOfNullableFloat32(field);
            case ARRAY_OF_NULLABLE_FLOAT64 -> compact.getArrayOfNullableFloat64(field);
            case ARRAY_OF_STRING -> compact.getArrayOfString(field);
            case ARRAY_OF_DECIMAL -> compact.getArrayOfDecimal(field);
            case ARRAY_OF_DATE -> compact.getArrayOfDate(field);
            case ARRAY_OF_TIME -> compact.getArrayOfTime(field);
            case ARRAY_OF_TIMESTAMP -> compact.getArrayOfTimestamp(field);
            case ARRAY_OF_TIMESTAMP_WITH_TIMEZONE -> compact.getArrayOfTimestampWithTimezone(field);
            default ->
                throw RowDocuments.invalid("the field " + RowOperation.shown(field) + " has the kind "
                        + compact.getFieldKind(field) + ", which no column takes");
        };
    }

    /** @param column null if the field has none, which the caller refuses */
    private static String json(@Nullable Object value, @Nullable Column column) throws InvalidRowException {
        if (value == null || column == null) {
            return "null";
        }
        if (value instanceof byte[] bytes && column.kind() == Kind.BYTEA) {
            return scalar(bytes);
        }
        if (value.getClass().isArray()) {
            StringJoiner elements = new StringJoiner(",", "[", "]");
            for (int index = 0; index < Array.getLength(value); index++) {
                elements.add(json(Array.get(value, index), column));
            }
            return elements.toString();
        }
        return value instanceof String text && column.kind() == Kind.JSON ? document(text, column) : scalar(value);
    }

    private static String document(String text, Column column) throws InvalidRowException {
        try {
            JsonValues.INSTANCE.check(new HazelcastJsonValue(text), Integer.MAX_VALUE);
            return text;
        } catch (InvalidRowException e) {
            throw new InvalidRowException(
                    e.code(), "in the field " + RowOperation.shown(column.field()) + ", " + e.fault());
        }
    }

    private static String scalar(Object value) {
        boolean bare = value instanceof Boolean
                || value instanceof BigDecimal
                || (value instanceof Number number && Double.isFinite(number.doubleValue()));
        return bare ? text(value) : JsonPart.quoted(text(value));
    }

    /** Returns the text that PostgreSQL reads as this value. */
    static String text(Object value) {
        if (value instanceof BigDecimal number) {
            return Math.abs((long) number.scale()) > LARGEST_PLAIN_SCALE ? number.toString() : number.toPlainString();
        }
        if (value instanceof LocalDate date) {
            return dated(date, "");
        }
        if (value instanceof LocalDateTime time) {
            return dated(time.toLocalDate(), "T" + time.toLocalTime());
        }
        if (value instanceof OffsetDateTime time) {
            return dated(time.toLocalDate(), "T" + time.toOffsetTime());
        }
        return value instanceof byte[] bytes ? "\\x" + HexFormat.of().formatHex(bytes) : value.toString();
    }

    /** Java's year 0 is PostgreSQL's 1 BC. */
    private static String dated(LocalDate date, String time) {
        return String.format(
                Locale.ROOT,
                "%04d-%02d-%02d%s%s",
                date.get(ChronoField.YEAR_OF_ERA),
                date.getMonthValue(),
                date.getDayOfMonth(),
                time,
                date.getYear() > 0 ? "" : " BC");
    }
}
