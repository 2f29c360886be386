package io.throughline.mapstore.table;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.table.JsonFilter.Interval;
import io.throughline.mapstore.table.JsonFilter.OneOf;
import io.throughline.mapstore.table.JsonFilter.Range;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Turns the comparisons of a query into conditions on a column of a user's table, which the table's own indexes serve. A condition may
 * let more rows through than the query's predicate accepts, but never fewer. These are the comparisons that Hazelcast makes by itself, and
 * {@link ComparisonSql} has the others.
 */
public record ColumnFilter(Column column) implements JsonIndex {

    /** Below this, a double tells all whole numbers apart. */
    private static final double EXACT = 1L << 52;

    public static List<JsonIndex> of(TableShape shape) {
        return shape.columns().stream()
                .filter(column -> !column.array())
                .<JsonIndex>map(ColumnFilter::new)
                .toList();
    }

    @Override
    public List<String> path() {
        return List.of(column.field());
    }

    private String name() {
        return TargetColumns.column(column);
    }

    @Override
    public Optional<Sql> find(OneOf values) {
        return switch (column.kind()) {
            case BOOLEAN -> among("", "boolean", values.booleans().stream());
            case TEXT -> among("", "text", values.strings().stream());
            case OTHER -> among("::text", "text", values.strings().stream());
            case SMALLINT, INTEGER, BIGINT -> numbers(values.numbers());
            case REAL, DOUBLE, NUMERIC, UUID, BYTEA, JSON, DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> Optional.empty();
        };
    }

    @Override
    public Optional<Sql> find(Range range) {
        return switch (column.kind()) {
            case SMALLINT, INTEGER, BIGINT ->
                numbers(Stream.ofNullable(range.numbers()).toList());
            case TEXT ->
                Optional.of(
                        range.to() == null
                                ? Sql.of(name() + " COLLATE \"C\" >= ?").with(range.from())
                                : Sql.of(name() + " COLLATE \"C\" BETWEEN ? AND ?")
                                        .with(range.from())
                                        .with(range.to()));
            case BOOLEAN, REAL, DOUBLE, NUMERIC, UUID, BYTEA, JSON, DATE, TIME, TIMESTAMP, TIMESTAMPTZ, OTHER ->
                Optional.empty();
        };
    }

    private Optional<Sql> among(String cast, String type, Stream<?> values) {
        return Optional.of(Sql.of(name() + cast + " = ANY (?::text[]::" + type + "[])")
                .withArray("text", values.map(String::valueOf).toArray(String[]::new)));
    }

    private Optional<Sql> numbers(List<Interval> intervals) {
        return Optional.of(
                intervals.isEmpty()
                        ? Sql.of("false")
                        : Sql.joined(
                                " OR ", intervals.stream().map(this::within).toList()));
    }

    private Sql within(Interval numbers) {
        return Sql.of(name() + " BETWEEN ? AND ?")
                .with((long) wholeBelow(numbers.from()))
                .with((long) -wholeBelow(-numbers.to()));
    }

    /** An interval reaches one double beyond its argument, and rounding that down would add a whole number. */
    private static double wholeBelow(double bound) {
        return Math.floor(Math.abs(bound) < EXACT ? Math.nextUp(bound) : bound);
    }
}
