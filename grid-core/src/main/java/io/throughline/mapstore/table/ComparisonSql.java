package io.throughline.mapstore.table;

import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.config.TableShape.Kind;
import io.throughline.mapstore.row.Comparison;
import io.throughline.mapstore.row.Comparison.Operator;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A comparison on a user's table as SQL, with its arguments cast so that the table's own indexes serve it. */
public record ComparisonSql(Comparison comparison) implements JsonFilter {

    /** A writing call sends the texts to each partition that has a matching key. */
    public static final int MOST_TEXTS = 10_000;

    private static final int MOST_CHARACTERS = 250_000;

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,19}");

    private static final Pattern DECIMAL = Pattern.compile("[^a-df-zA-DF-Z]+");

    @Override
    public Optional<Sql> condition(List<JsonIndex> indexes) {
        Column column = comparison.column();
        boolean isList = comparison.operator() == Operator.IN || comparison.operator() == Operator.LISTED;
        // PostgreSQL would order a char(n) by its collation.
        if (column.array()
                || comparison.orNull()
                || (column.kind() == Kind.OTHER && !isList)
                || !comparison.arguments().stream().allMatch(this::isInRange)) {
            return Optional.empty();
        }
        return Optional.of(condition());
    }

    /** PostgreSQL refuses a number that a floating-point type cannot hold, such as a bound that stands for "all". */
    private boolean isInRange(String argument) {
        Kind kind = comparison.column().kind();
        if ((kind != Kind.REAL && kind != Kind.DOUBLE)
                || !DECIMAL.matcher(argument).matches()) {
            return true;
        }
        BigDecimal number = new BigDecimal(argument);
        double held = kind == Kind.REAL ? number.floatValue() : number.doubleValue();
        return Double.isFinite(held) && (held != 0 || number.signum() == 0);
    }

    private Sql condition() {
        List<String> arguments = comparison.arguments();
        String type = argumentType();
        // A domain of an enum has no operators of its own.
        String value = TargetColumns.column(comparison.column())
                + (comparison.column().kind() == Kind.OTHER ? "::" + type : "");
        // There is no array of an array type, whose name begins with an underscore.
        String list = comparison.column().type().name().startsWith("_")
                ? "SELECT unnest(?::text[])::" + type
                : "?::text[]::" + type + "[]";
        String one = "?::text::" + type;
        return switch (comparison.operator()) {
            case IN, LISTED ->
                Sql.of(value + operator("=") + "ANY (" + list + ")")
                        .withArray("text", arguments.toArray(String[]::new));
            case LESS -> Sql.of(value + operator("<") + one).with(arguments.get(0));
            case AT_MOST -> Sql.of(value + operator("<=") + one).with(arguments.get(0));
            case GREATER -> Sql.of(value + operator(">") + one).with(arguments.get(0));
            case AT_LEAST -> Sql.of(value + operator(">=") + one).with(arguments.get(0));
            case BETWEEN ->
                Sql.of("(" + value + operator(">=") + one + " AND " + value + operator("<=") + one + ")")
                        .with(arguments.get(0))
                        .with(arguments.get(1));
        };
    }

    /** If the search path lacks the type's schema, a bare operator would fail, or compare a citext as text. */
    private String operator(String symbol) {
        TableShape.BaseType type = comparison.column().type();
        return type.ownOperators()
                ? " OPERATOR(" + TableShape.quoted(type.schema()) + "." + symbol + ") "
                : " " + symbol + " ";
    }

    private String argumentType() {
        if (!comparison.column().kind().isWhole()) {
            return comparison.column().type().quotedName();
        }
        boolean fits = comparison.arguments().stream()
                .allMatch(text -> INTEGER.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE);
        return fits ? "bigint" : "numeric";
    }

    /** Returns the different texts that documents have for the column's matching values, or nothing if they are too many. */
    public Optional<List<String>> matchingTexts(Connection connection, Table table) throws SQLException {
        Column column = comparison.column();
        String value = TargetColumns.column(column);
        String rows = column.array()
                ? "(SELECT unnest(" + value + ") AS " + column.quotedName() + " FROM " + table.name() + " AS target)"
                : table.name();
        Sql sql = condition()
                .between(
                        "SELECT DISTINCT " + TargetColumns.inUtc(List.of(column), value + "::text")
                                + " COLLATE \"C\" FROM " + rows + " AS target WHERE ",
                        " LIMIT " + (MOST_TEXTS + 1));
        List<String> texts = new ArrayList<>();
        try (PreparedStatement statement = sql.prepare(connection)) {
            statement.setFetchSize(100);
            try (ResultSet found = statement.executeQuery()) {
                long characters = 0;
                while (found.next()) {
                    String text = found.getString(1);
                    texts.add(text);
                    characters += text.length();
                    if (texts.size() > MOST_TEXTS || characters > MOST_CHARACTERS) {
                        return Optional.empty();
                    }
                }
            }
        }
        return Optional.of(texts);
    }
}
