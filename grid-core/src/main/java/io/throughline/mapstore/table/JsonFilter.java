package io.throughline.mapstore.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The JSON documents that a query may want. A filter lets through at least those, and the query's own predicate decides afterwards.
 *
 * <p>Only comparisons that an index of the user serves become SQL. The others let everything through. That is a matter of safety, not
 * only of speed: a {@code json} column can hold documents on which PostgreSQL's operators fail, such as one with an escaped NUL or with
 * the number {@code 1e999999}. An index on an expression proves that the expression works for every row.
 *
 * <p>Filters are immutable.
 */
public sealed interface JsonFilter
        permits JsonFilter.AllOf, JsonFilter.AnyOf, JsonFilter.OneOf, JsonFilter.Range, ComparisonSql {

    /** Lets every document through. */
    JsonFilter NONE = new AllOf(List.of());

    /** Returns a condition on the column {@code value}, or nothing if these indexes cannot narrow the search. */
    Optional<Sql> condition(List<JsonIndex> indexes);

    /** Ranges of the same attribute become one, because PostgreSQL would otherwise read the index from each bound to its end. */
    static JsonFilter allOf(List<JsonFilter> filters) {
        List<JsonFilter> parts = new ArrayList<>();
        Map<List<String>, Range> ranges = new LinkedHashMap<>();
        for (JsonFilter filter : filters) {
            for (JsonFilter part : filter instanceof AllOf all ? all.parts() : List.of(filter)) {
                if (part instanceof Range range) {
                    ranges.merge(range.path(), range, Range::and);
                } else {
                    parts.add(part);
                }
            }
        }
        parts.addAll(ranges.values());
        return new AllOf(List.copyOf(parts));
    }

    static JsonFilter anyOf(List<JsonFilter> filters) {
        return filters.isEmpty() || filters.contains(NONE) ? NONE : new AnyOf(List.copyOf(filters));
    }

    /** Documents that pass every part. */
    record AllOf(List<JsonFilter> parts) implements JsonFilter {
        @Override
        public Optional<Sql> condition(List<JsonIndex> indexes) {
            List<Sql> served = served(parts, indexes);
            return served.isEmpty() ? Optional.empty() : Optional.of(Sql.joined(" AND ", served));
        }
    }

    /** Documents that pass at least one part. */
    record AnyOf(List<JsonFilter> parts) implements JsonFilter {
        @Override
        public Optional<Sql> condition(List<JsonIndex> indexes) {
            List<Sql> served = served(parts, indexes);
            return served.size() < parts.size() ? Optional.empty() : Optional.of(Sql.joined(" OR ", served));
        }
    }

    /**
     * Documents whose attribute has one of these values.
     *
     * @param path the names that lead to the attribute, from the outside in
     */
    record OneOf(List<String> path, Set<String> strings, Set<Boolean> booleans, List<Interval> numbers)
            implements JsonFilter {
        @Override
        public Optional<Sql> condition(List<JsonIndex> indexes) {
            return indexes.stream()
                    .filter(index -> index.path().equals(path))
                    .flatMap(index -> index.find(this).stream())
                    .findFirst();
        }
    }

    /**
     * Documents whose attribute is a string or a number within these bounds, or a boolean. The bounds are included.
     *
     * @param from the first string in the order of code points, which is empty if there is no lower bound
     * @param to the last string, or null if there is no upper bound
     * @param numbers null if no number passes
     */
    record Range(
            List<String> path,
            String from,
            @Nullable String to,
            @Nullable Interval numbers) implements JsonFilter {

        private Range and(Range other) {
            return new Range(
                    path,
                    from.compareTo(other.from) > 0 ? from : other.from,
                    to == null || (other.to != null && other.to.compareTo(to) < 0) ? other.to : to,
                    numbers == null || other.numbers == null
                            ? null
                            : new Interval(
                                    Math.max(numbers.from, other.numbers.from),
                                    Math.min(numbers.to, other.numbers.to)));
        }

        @Override
        public Optional<Sql> condition(List<JsonIndex> indexes) {
            return indexes.stream()
                    .filter(index -> index.path().equals(path))
                    .flatMap(index -> index.find(this).stream())
                    .findFirst();
        }
    }

    /** The numbers between two bounds, which are included and may be infinite. */
    record Interval(double from, double to) {}

    private static List<Sql> served(List<JsonFilter> parts, List<JsonIndex> indexes) {
        return parts.stream().flatMap(part -> part.condition(indexes).stream()).toList();
    }
}
