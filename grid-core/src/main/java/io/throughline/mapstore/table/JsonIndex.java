package io.throughline.mapstore.table;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.throughline.mapstore.table.JsonFilter.Interval;
import io.throughline.mapstore.table.JsonFilter.OneOf;
import io.throughline.mapstore.table.JsonFilter.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A user's index on one attribute of JSON documents, and the conditions that it serves.
 *
 * <p>A condition repeats the index's expression as PostgreSQL's catalog prints it. So it matches the index in every plan, which it
 * would not if the attribute's name were a parameter, and no text of a query ever becomes part of a statement.
 */
public sealed interface JsonIndex permits JsonIndex.OfText, JsonIndex.OfJsonb, ColumnFilter {

    /** Returns the names that lead to the attribute, from the outside in. */
    List<String> path();

    Optional<Sql> find(OneOf values);

    Optional<Sql> find(Range range);

    /**
     * An index such as {@code (value ->> 'email')}. It cannot find numbers, because 10 may also be written as 10.00 or 1e1.
     *
     * @param bytewise whether its collation sorts by code points
     */
    record OfText(List<String> path, String expression, boolean bytewise) implements JsonIndex {

        @Override
        public Optional<Sql> find(OneOf values) {
            return values.numbers().isEmpty()
                    ? Optional.of(among(values.strings().stream(), values.booleans().stream()))
                    : Optional.empty();
        }

        @Override
        public Optional<Sql> find(Range range) {
            if (!bytewise || range.numbers() != null) {
                return Optional.empty();
            }
            Sql strings = range.to() == null
                    ? Sql.of(expression + " >= ?").with(range.from())
                    : Sql.of(expression + " BETWEEN ? AND ?").with(range.from()).with(range.to());
            return Optional.of(Sql.joined(" OR ", List.of(strings, among(Stream.of(), Stream.of(false, true)))));
        }

        private Sql among(Stream<String> strings, Stream<Boolean> booleans) {
            return Sql.of(expression + " = ANY (?::text[])").withArray("text", texts(strings, booleans));
        }
    }

    /**
     * An index such as {@code ((value -> 'age')::jsonb)}. It sorts strings before numbers, and numbers before booleans ("jsonb Indexing"
     * in PostgreSQL's manual). It cannot find a range of strings, because it sorts them by the database's collation.
     */
    record OfJsonb(List<String> path, String expression) implements JsonIndex {

        private static final String FIRST_STRING = "\"\"";
        private static final String BELOW_EVERY_DOUBLE = "-1e309";

        @Override
        public Optional<Sql> find(OneOf values) {
            Stream<String> quoted = values.strings().stream()
                    .map(string ->
                            '"' + new String(JsonStringEncoder.getInstance().quoteAsString(string)) + '"');
            List<Sql> parts = new ArrayList<>();
            parts.add(Sql.of(expression + " = ANY (?::jsonb[])")
                    .withArray("jsonb", texts(quoted, values.booleans().stream())));
            values.numbers().forEach(numbers -> parts.add(within(numbers)));
            return Optional.of(Sql.joined(" OR ", parts));
        }

        /** All strings and booleans pass. That costs nothing if the attribute is always a number. */
        @Override
        public Optional<Sql> find(Range range) {
            return Optional.ofNullable(range.numbers())
                    .map(numbers -> Sql.joined(
                            " OR ",
                            List.of(
                                    within(numbers),
                                    between(FIRST_STRING, BELOW_EVERY_DOUBLE),
                                    between("false", "true"))));
        }

        private Sql within(Interval numbers) {
            return between(
                    Double.isInfinite(numbers.from()) ? FIRST_STRING : Double.toString(numbers.from()),
                    Double.isInfinite(numbers.to()) ? "true" : Double.toString(numbers.to()));
        }

        private Sql between(String from, String to) {
            return Sql.of(expression + " BETWEEN ?::jsonb AND ?::jsonb")
                    .with(from)
                    .with(to);
        }
    }

    private static String[] texts(Stream<String> strings, Stream<Boolean> booleans) {
        return Stream.concat(strings, booleans.map(String::valueOf)).toArray(String[]::new);
    }
}
