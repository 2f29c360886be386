package io.throughline.mapstore.row;

import com.hazelcast.nio.serialization.genericrecord.GenericRecordBuilder;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a Compact record of a row's JSON document. The kinds of its fields are those that Hazelcast's GenericMapStore gives, or
 * their nullable forms for a column that may be null. Compact has no kind for a UUID or for JSON, so those are strings.
 */
public record JsonToRecords(String typeName, List<Column> columns) {

    @FunctionalInterface
    private interface Setter<T extends @Nullable Object> {
        GenericRecordBuilder set(GenericRecordBuilder builder, String field, T value);
    }

    /** How the values of one kind of column are parsed and set. */
    private record Field<T>(
            IntFunction<T[]> arrays, Function<String, T> parse, Setter<@Nullable T> one, Setter<T @Nullable []> many) {

        @SuppressWarnings("NullAway") // It does not follow the nullable type arguments of a record's components.
        void set(GenericRecordBuilder builder, Column column, JsonPart part) {
            if (!column.array()) {
                one.set(builder, column.field(), value(column, part));
                return;
            }
            many.set(
                    builder,
                    column.field(),
                    part.isNull()
                            ? null
                            : part.elements().stream()
                                    .map(element -> value(column, element))
                                    .toArray(arrays));
        }

        private @Nullable T value(Column column, JsonPart part) {
            if (part.isNull()) {
                return null;
            }
            if (column.kind() == Kind.JSON) {
                return parse.apply(part.json());
            }
            if (part.isArray()) {
                throw new IllegalArgumentException("an array has several dimensions");
            }
            return parse.apply(part.text());
        }
    }

    private static final Map<Kind, Field<?>> FIELDS =
            Arrays.stream(Kind.values()).collect(Collectors.toMap(kind -> kind, JsonToRecords::fieldOf));

    /** For columns that are NOT NULL. */
    private static final Map<Kind, Setter<String>> PRIMITIVES = Map.of(
            Kind.BOOLEAN, (builder, field, text) -> builder.setBoolean(field, bool(text)),
            Kind.SMALLINT, (builder, field, text) -> builder.setInt16(field, Short.parseShort(text)),
            Kind.INTEGER, (builder, field, text) -> builder.setInt32(field, Integer.parseInt(text)),
            Kind.BIGINT, (builder, field, text) -> builder.setInt64(field, Long.parseLong(text)),
            Kind.REAL, (builder, field, text) -> builder.setFloat32(field, exact(text, Float.valueOf(text))),
            Kind.DOUBLE, (builder, field, text) -> builder.setFloat64(field, exact(text, Double.valueOf(text))));

    private static final String BEFORE_CHRIST = " BC";

    /** A leap year, which has every day that another year has. */
    private static final String ANY_YEAR = "2000";

    private static Field<?> fieldOf(Kind kind) {
        return switch (kind) {
            case BOOLEAN ->
                new Field<>(
                        Boolean[]::new,
                        JsonToRecords::bool,
                        GenericRecordBuilder::setNullableBoolean,
                        GenericRecordBuilder::setArrayOfNullableBoolean);
            case SMALLINT ->
                new Field<>(
                        Short[]::new,
                        Short::valueOf,
                        GenericRecordBuilder::setNullableInt16,
                        GenericRecordBuilder::setArrayOfNullableInt16);
            case INTEGER ->
                new Field<>(
                        Integer[]::new,
                        Integer::valueOf,
                        GenericRecordBuilder::setNullableInt32,
                        GenericRecordBuilder::setArrayOfNullableInt32);
            case BIGINT ->
                new Field<>(
                        Long[]::new,
                        Long::valueOf,
                        GenericRecordBuilder::setNullableInt64,
                        GenericRecordBuilder::setArrayOfNullableInt64);
            case REAL ->
                new Field<>(
                        Float[]::new,
                        text -> exact(text, Float.valueOf(text)),
                        GenericRecordBuilder::setNullableFloat32,
                        GenericRecordBuilder::setArrayOfNullableFloat32);
            case DOUBLE ->
                new Field<>(
                        Double[]::new,
                        text -> exact(text, Double.valueOf(text)),
                        GenericRecordBuilder::setNullableFloat64,
                        GenericRecordBuilder::setArrayOfNullableFloat64);
            case NUMERIC ->
                new Field<>(
                        BigDecimal[]::new,
                        BigDecimal::new,
                        GenericRecordBuilder::setDecimal,
                        GenericRecordBuilder::setArrayOfDecimal);
            case DATE ->
                new Field<>(
                        LocalDate[]::new,
                        text -> dated(text, LocalDate::parse, LocalDate::withYear),
                        GenericRecordBuilder::setDate,
                        GenericRecordBuilder::setArrayOfDate);
            case TIME ->
                new Field<>(
                        LocalTime[]::new,
                        LocalTime::parse,
                        GenericRecordBuilder::setTime,
                        GenericRecordBuilder::setArrayOfTime);
            case TIMESTAMP ->
                new Field<>(
                        LocalDateTime[]::new,
                        text -> dated(text, LocalDateTime::parse, LocalDateTime::withYear),
                        GenericRecordBuilder::setTimestamp,
                        GenericRecordBuilder::setArrayOfTimestamp);
            case TIMESTAMPTZ ->
                new Field<>(
                        OffsetDateTime[]::new,
                        text -> dated(text, OffsetDateTime::parse, OffsetDateTime::withYear),
                        GenericRecordBuilder::setTimestampWithTimezone,
                        GenericRecordBuilder::setArrayOfTimestampWithTimezone);
            case TEXT, UUID, BYTEA, JSON, OTHER ->
                new Field<>(
                        String[]::new,
                        text -> text,
                        GenericRecordBuilder::setString,
                        GenericRecordBuilder::setArrayOfString);
        };
    }

    /** @throws InvalidRowException if a record cannot hold one of the row's values, such as the date infinity */
    public Object convert(String document) throws InvalidRowException {
        GenericRecordBuilder builder = GenericRecordBuilder.compact(typeName);
        List<Map.Entry<String, JsonPart>> fields = JsonPart.fieldsOf(document);
        for (int index = 0; index < columns.size(); index++) {
            Column column = columns.get(index);
            JsonPart part = fields.get(index).getValue();
            try {
                set(builder, column, part);
            } catch (IllegalArgumentException | DateTimeException unfit) {
                throw RowDocuments.invalid("the column " + column.quotedName() + " holds "
                        + RowOperation.shown(part.text()) + ", which a Compact field of its kind cannot hold");
            }
        }
        return builder.build();
    }

    private static void set(GenericRecordBuilder builder, Column column, JsonPart part) {
        if (column.array() && !part.isArray() && !part.isNull()) {
            throw new IllegalArgumentException("the column is no array any more");
        }
        Setter<String> primitive = column.notNull() && !column.array() ? PRIMITIVES.get(column.kind()) : null;
        if (primitive != null) {
            primitive.set(builder, column.field(), part.text());
        } else if (column.kind() == Kind.BYTEA && !column.array()) {
            builder.setArrayOfInt8(
                    column.field(),
                    part.isNull() ? null : HexFormat.of().parseHex(part.text().replace("\\x", "")));
        } else {
            Objects.requireNonNull(FIELDS.get(column.kind())).set(builder, column, part);
        }
    }

    private static Boolean bool(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException(text);
        }
        return text.equals("true");
    }

    /** A column that was given a wider type since this member started may have digits that the field would lose. */
    private static <T extends Number> T exact(String text, T number) {
        if (Double.isFinite(number.doubleValue()) || Character.isDigit(text.charAt(text.length() - 1))) {
            BigDecimal written = new BigDecimal(text).stripTrailingZeros();
            BigDecimal held = new BigDecimal(number.doubleValue());
            if (held.subtract(written).abs().compareTo(written.ulp()) >= 0) {
                throw new IllegalArgumentException(text);
            }
        }
        return number;
    }

    /** PostgreSQL writes a year of five digits without a sign, and a year before 1 with the suffix BC. */
    private static <T> T dated(String text, Function<String, T> parse, BiFunction<T, Integer, T> withYear) {
        int yearEnds = Math.max(0, text.indexOf('-'));
        int year = Integer.parseInt(text.substring(0, yearEnds));
        T time = parse.apply(ANY_YEAR + text.substring(yearEnds).replace(BEFORE_CHRIST, ""));
        return withYear.apply(time, text.endsWith(BEFORE_CHRIST) ? 1 - year : year);
    }
}
