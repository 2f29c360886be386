package io.throughline.mapstore.row;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a query asks of one column of a user's table.
 *
 * @param selectors what stands in the brackets after the name of an array: {@code any} or an index
 * @param arguments as PostgreSQL's texts, without null
 * @param orNull whether NULL matches too
 */
public record Comparison(
        Column column, List<String> selectors, Operator operator, List<String> arguments, boolean orNull) {

    public enum Operator {
        IN,
        /** The arguments are the very texts that match, which PostgreSQL has listed for another comparison. */
        LISTED,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        BETWEEN
    }

    /** Who can make a comparison as SQL would. */
    public enum Judge {
        /** Hazelcast's own predicate does, which can also use an index in memory. */
        HAZELCAST,
        /** {@link ComparisonMatcher} does. */
        MEMBER,
        POSTGRES
    }

    private static final Pattern SHORT_INTEGER = Pattern.compile("-?\\d{1,15}");

    private static final Pattern WITHOUT_OFFSET = Pattern.compile("\\d+-\\d\\d-\\d\\d(?<time>[T ][\\d:.]+)?");

    /** Values show a timestamptz in UTC, so that is what an argument without an offset means. */
    public Comparison {
        if (column.kind() == Kind.TIMESTAMPTZ) {
            arguments = arguments.stream().map(Comparison::withOffset).toList();
        }
    }

    private static String withOffset(String argument) {
        Matcher local = WITHOUT_OFFSET.matcher(argument);
        return local.matches() ? argument + (local.group("time") == null ? "T00:00Z" : "Z") : argument;
    }

    /** Returns PostgreSQL's text for an argument, or for a field of a Compact record. */
    public static String textOf(Object value) {
        if (value instanceof ZonedDateTime time) {
            return RecordsToJson.text(time.toOffsetDateTime());
        }
        // The subclasses in java.sql print themselves as local dates and times.
        return value.getClass() == Date.class ? ((Date) value).toInstant().toString() : RecordsToJson.text(value);
    }

    public Judge judge() {
        if (operator == Operator.LISTED || comparesWholeArray()) {
            return Judge.MEMBER;
        }
        return switch (column.kind()) {
            case TEXT, JSON -> Judge.HAZELCAST;
            case SMALLINT, INTEGER, BIGINT ->
                arguments.stream().allMatch(SHORT_INTEGER.asMatchPredicate()) ? Judge.HAZELCAST : Judge.MEMBER;
            case BOOLEAN -> List.of("true", "false").containsAll(arguments) ? Judge.HAZELCAST : Judge.MEMBER;
            case REAL, DOUBLE, NUMERIC, UUID, BYTEA, DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> Judge.MEMBER;
            case OTHER -> {
                if (arguments.isEmpty() || (column.type().isEnum() && operator == Operator.IN)) {
                    yield Judge.HAZELCAST;
                }
                yield ColumnOrder.isPadded(column) ? Judge.MEMBER : Judge.POSTGRES;
            }
        };
    }

    boolean comparesWholeArray() {
        return column.array() && selectors.isEmpty();
    }
}
