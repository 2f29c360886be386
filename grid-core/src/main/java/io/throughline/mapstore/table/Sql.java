package io.throughline.mapstore.table;

import io.throughline.mapstore.internal.Lists;
import io.throughline.mapstore.row.ColumnType;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.KeyType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Statements together with their parameters. They can be joined with others, so that a transaction takes one round trip. This is a
 * builder for one thread: its methods change it and return it.
 */
public final class Sql {

    @FunctionalInterface
    private interface Binding {
        void bind(PreparedStatement statement, int index) throws SQLException;
    }

    private record Parameter(@Nullable Object value, Binding binding) {}

    private final List<String> statements;
    private final List<Parameter> parameters = new ArrayList<>();

    private Sql(List<String> statements) {
        this.statements = new ArrayList<>(statements);
    }

    public static Sql of(String... statements) {
        return new Sql(List.of(statements));
    }

    /** Joins conditions with an operator, and puts the result in parentheses. */
    static Sql joined(String operator, List<Sql> conditions) {
        Sql joined = of(conditions.stream().map(Sql::text).collect(Collectors.joining(operator, "(", ")")));
        conditions.forEach(joined::withParametersOf);
        return joined;
    }

    /** Adds the next parameter, with the type that the driver chooses for its class. */
    public Sql with(Object value) {
        return add(value, (statement, index) -> statement.setObject(index, value));
    }

    public Sql with(ColumnType type, @Nullable Object column) {
        return add(column, (statement, index) -> type.bind(statement, index, column));
    }

    public Sql with(KeyType type, Key key) {
        return with(type.column(), key.column());
    }

    public Sql withArray(KeyType type, Collection<Key> keys) {
        return withArray(type.column(), Lists.map(List.copyOf(keys), Key::column));
    }

    public Sql withArray(ColumnType type, List<?> columns) {
        return withArray(type.parameterType(), type.array(columns));
    }

    public Sql withArray(String elementType, Object[] elements) {
        return add(
                elements,
                (statement, index) ->
                        statement.setArray(index, statement.getConnection().createArrayOf(elementType, elements)));
    }

    /** Adds a {@code bigint[]} with one number for each item. */
    public <T> Sql withNumbers(List<T> items, Function<T, Long> number) {
        return withArray("int8", items.stream().map(number).toArray(Long[]::new));
    }

    /** Adds the first row ids of two pages, for {@code ctid >= ?::tid AND ctid < ?::tid}. */
    public Sql withPages(long first, long end) {
        return with("(" + first + ",0)").with("(" + end + ",0)");
    }

    /** Adds the parameters of a query whose text is embedded in this one. */
    public Sql withParametersOf(Sql embedded) {
        parameters.addAll(embedded.parameters);
        return this;
    }

    private Sql add(@Nullable Object value, Binding binding) {
        parameters.add(new Parameter(value, binding));
        return this;
    }

    /** Returns a new statement, in which this one stands between two texts. */
    public Sql between(String before, String after) {
        return of(before + text() + after).withParametersOf(this);
    }

    /** Puts the last statement between two texts. Only the second may have parameters. */
    public Sql withLastBetween(String before, String after) {
        int last = statements.size() - 1;
        statements.set(last, before + statements.get(last) + after);
        return this;
    }

    /** Appends other statements and their parameters. */
    public Sql then(Sql next) {
        statements.addAll(next.statements);
        return withParametersOf(next);
    }

    public String text() {
        return String.join(";\n", statements);
    }

    public List<@Nullable Object> parameters() {
        return parameters.stream().<@Nullable Object>map(Parameter::value).toList();
    }

    /** The caller closes the result. */
    public PreparedStatement prepare(Connection connection) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(text());
        try {
            for (int index = 0; index < parameters.size(); index++) {
                parameters.get(index).binding().bind(statement, index + 1);
            }
            return statement;
        } catch (SQLException | RuntimeException failure) {
            statement.close();
            throw failure;
        }
    }

    /** Runs this query, which returns one number. */
    public long number(Connection connection) throws SQLException {
        try (PreparedStatement statement = prepare(connection);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return row.getLong(1);
        }
    }

    /** Moves a round trip that contains these statements from the result before them to the result of the last one. */
    public void skipToLastResult(PreparedStatement roundTrip) throws SQLException {
        for (int result = 0; result < statements.size(); result++) {
            roundTrip.getMoreResults();
        }
    }
}
