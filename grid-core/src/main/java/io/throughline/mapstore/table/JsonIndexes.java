package io.throughline.mapstore.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** The indexes that users have made on attributes of JSON documents in one shard. Thread-safe. */
public final class JsonIndexes {

    private record Known(List<JsonIndex> indexes, long readAt) {}

    /** Reading the catalog takes about as long as a query that finds a few rows. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    /** PostgreSQL takes 65,535 parameters at most, and long before that the planning takes longer than it saves. */
    public static final int MAX_PARAMETERS = 2_500;

    /**
     * A partial index proves nothing about the other rows. The table is no parameter, because a scan's session plans a statement with
     * parameters anew each time, and that would take longer than a query that finds a few rows.
     */
    private static final String EXPRESSIONS = """
            SELECT pg_get_indexdef(indexrelid, place + 1, false), coalesce(collname, 'default'),
                   (SELECT datlocprovider = 'c' AND datcollate IN ('C', 'POSIX') FROM pg_database WHERE datname = current_database())
            FROM pg_index CROSS JOIN generate_series(0, indnkeyatts - 1) AS place
                 LEFT JOIN pg_collation ON pg_collation.oid = indcollation[place]
            WHERE indrelid = '%s'::regclass AND indisvalid AND indkey[place] = 0
              AND (indpred IS NULL OR pg_get_expr(indpred, indrelid) = '(value IS NOT NULL)')
              AND coalesce(collname, 'default') IN ('default', 'C', 'POSIX')
            ORDER BY indexrelid, place""";

    /** A name as the catalog prints it. Names with a quote or a backslash are not recognized. */
    private static final Pattern NAME = Pattern.compile("'([^'\\\\]*)'::text");

    /** These match an expression without its names, parentheses and spaces. */
    private static final Pattern TEXT = Pattern.compile("value(::jsonb)?(->\\$)*->>\\$");

    private static final Pattern JSONB = Pattern.compile("value(::jsonb(->\\$)+|(->\\$)+::jsonb)");

    private final Map<String, Known> byTable = new ConcurrentHashMap<>();

    /**
     * Returns the part of a filter that the table's indexes serve, as a condition on the column {@code value}. The catalog is always read
     * before a whole table is, so a new index counts at once.
     */
    public Optional<Sql> condition(Connection connection, String table, JsonFilter filter) throws SQLException {
        if (filter.equals(JsonFilter.NONE)) {
            return Optional.empty();
        }
        Optional<Sql> condition = Optional.ofNullable(byTable.get(table))
                .filter(known -> System.nanoTime() - known.readAt() < KEPT.toNanos())
                .flatMap(known -> filter.condition(known.indexes()));
        if (condition.isEmpty()) {
            Known known = new Known(read(connection, table), System.nanoTime());
            byTable.put(table, known);
            condition = filter.condition(known.indexes());
        }
        return condition.filter(sql -> sql.parameters().size() <= MAX_PARAMETERS);
    }

    private static List<JsonIndex> read(Connection connection, String table) throws SQLException {
        List<JsonIndex> indexes = new ArrayList<>();
        try (PreparedStatement statement =
                        connection.prepareStatement(EXPRESSIONS.formatted(table.replace("'", "''")));
                ResultSet rows = statement.executeQuery()) {
            while (rows.next()) {
                String expression = rows.getString(1);
                String collation = rows.getString(2);
                List<String> path = NAME.matcher(expression)
                        .results()
                        .map(name -> name.group(1))
                        .toList();
                String shape = NAME.matcher(expression).replaceAll("\\$").replaceAll("[() ]", "");
                if (JSONB.matcher(shape).matches()) {
                    indexes.add(new JsonIndex.OfJsonb(path, expression));
                } else if (TEXT.matcher(shape).matches()) {
                    indexes.add(new JsonIndex.OfText(
                            path,
                            expression + " COLLATE \"" + collation + '"',
                            !collation.equals("default") || rows.getBoolean(3)));
                }
            }
        }
        return indexes;
    }
}
