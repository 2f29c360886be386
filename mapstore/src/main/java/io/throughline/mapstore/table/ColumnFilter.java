package io.throughline.mapstore.table;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.table.JsonFilter.Interval;
import io.throughline.mapstore.table.JsonFilter.OneOf;
import io.throughline.mapstore.table.JsonFilter.Range;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the comparisons of a query into conditions on a column of a user's table, which the table's own indexes serve. A condition may
 * let more rows through than the query's predicate accepts, but never fewer.
 */
record ColumnFilter(Column column) implements JsonIndex {

    /** Below this, a double tells all whole numbers apart. */
    private static final double EXACT = 1L << 52;

    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\d.*", Pattern.DOTALL);

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Hazelcast converts the arguments for the other kinds of a Compact record's fields by rules of its own. */
    private static final Set<Kind> OF_RECORDS =
            Set.of(Kind.BOOLEAN, Kind.SMALLINT, Kind.INTEGER, Kind.BIGINT, Kind.TEXT, Kind.UUID, Kind.OTHER);

    static List<JsonIndex> of(TableShape shape, boolean records) {
        return shape.columns().stream()
                .filter(column -> !column.array() && (!records || OF_RECORDS.contains(column.kind())))
                .<JsonIndex>map(ColumnFilter::new)
                .toList();
    }

    @Override
    public List<String> path() {
        return List.of(column.field());
    }

    private String name() {
        return UserLayout.column(column);
    }

    @Override
    public Optional<Sql> find(OneOf values) {
        return switch (column.kind()) {
            case BOOLEAN -> among("", "boolean", values.booleans().stream());
            case TEXT -> among("", "text", values.strings().stream());
            case OTHER -> among("::text", "text", values.strings().stream());
            case UUID -> among("", "uuid", values.strings().stream().filter(UUID_TEXT.asMatchPredicate()));
            case SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, NUMERIC -> numbers(values.numbers());
            case DATE, TIMESTAMP, TIMESTAMPTZ ->
                values.strings().stream().allMatch(text -> dayOf(text).isPresent())
                        ? anyOf(values.strings().stream()
                                .map(text -> days(text, text))
                                .toList())
                        : Optional.empty();
            case BYTEA, JSON, TIME -> Optional.empty();
        };
    }

    @Override
    public Optional<Sql> find(Range range) {
        return switch (column.kind()) {
            case SMALLINT, INTEGER, BIGINT, REAL, DOUBLE, NUMERIC ->
                numbers(Stream.ofNullable(range.numbers()).toList());
            case DATE, TIMESTAMP, TIMESTAMPTZ -> Optional.of(days(range.from(), range.to()));
            case TEXT ->
                Optional.of(
                        range.to() == null
                                ? Sql.of(name() + " COLLATE \"C\" >= ?").with(range.from())
                                : Sql.of(name() + " COLLATE \"C\" BETWEEN ? AND ?")
                                        .with(range.from())
                                        .with(range.to()));
            case BOOLEAN, UUID, BYTEA, JSON, TIME, OTHER -> Optional.empty();
        };
    }

    private Optional<Sql> among(String cast, String type, Stream<?> values) {
        return Optional.of(Sql.of(name() + cast + " = ANY (?::text[]::" + type + "[])")
                .withArray("text", values.map(String::valueOf).toArray(String[]::new)));
    }

    private static Optional<Sql> anyOf(List<Sql> conditions) {
        return Optional.of(conditions.isEmpty() ? Sql.of("false") : Sql.joined(" OR ", conditions));
    }

    /** A document has NaN and the infinities as strings, which Hazelcast compares as strings. */
    private Optional<Sql> numbers(List<Interval> intervals) {
        List<Sql> conditions =
                new ArrayList<>(intervals.stream().map(this::within).toList());
        if (!isWhole()) {
            conditions.add(Sql.of(name() + " IN ('NaN', 'Infinity', '-Infinity')"));
        }
        return anyOf(conditions);
    }

    private boolean isWhole() {
        return column.kind() == Kind.SMALLINT || column.kind() == Kind.INTEGER || column.kind() == Kind.BIGINT;
    }

    private Sql within(Interval numbers) {
        if (isWhole()) {
            return between("bigint", (long) wholeBelow(numbers.from()), (long) -wholeBelow(-numbers.to()));
        }
        if (column.kind() == Kind.REAL) {
            // A document has the shortest decimal that stands for the float, which may lie on either side of it.
            return between("float8", (double) Math.nextDown((float) numbers.from()), (double)
                    Math.nextUp((float) numbers.to()));
        }
        return between(column.kind() == Kind.NUMERIC ? "numeric" : "float8", numbers.from(), numbers.to());
    }

    /** An interval reaches one double beyond its argument, and rounding that down would add a whole number. */
    private static double wholeBelow(double bound) {
        return Math.floor(Math.abs(bound) < EXACT ? Math.nextUp(bound) : bound);
    }

    private Sql between(String type, Object from, Object to) {
        return Sql.of(name() + " BETWEEN ?::text::" + type + " AND ?::text::" + type)
                .with(from.toString())
                .with(to.toString());
    }

    /** Hazelcast compares the texts of times. They sort like the times themselves only in the years 1 to 9999. */
    private Sql days(String from, @Nullable String to) {
        return Sql.of("((%1$s >= ?::date AND %1$s < ?::date + 1) OR %1$s < '0001-01-01' OR %1$s >= '10000-01-01')"
                        .formatted(name()))
                .with(dayOf(from).orElse("0001-01-01"))
                .with(Optional.ofNullable(to).flatMap(ColumnFilter::dayOf).orElse("9999-12-31"));
    }

    private static Optional<String> dayOf(String text) {
        if (!DAY.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(LocalDate.parse(text.substring(0, 10)))
                    .filter(day -> day.getYear() > 0)
                    .map(LocalDate::toString);
        } catch (DateTimeException noDay) {
            return Optional.empty();
        }
    }
}
