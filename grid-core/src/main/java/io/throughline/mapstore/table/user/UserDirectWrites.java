package io.throughline.mapstore.table.user;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.table.DirectCopy;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.RowGuard;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** A client's writes to a user's table. */
record UserDirectWrites(UserLayout layout, UserStatements statements) implements Table.DirectWrites {

    /** A guard is purged after {@code attempts.tombstone-retention}, which is at least a minute. An older write may have lost its guard. */
    private static final String EARLIEST = SqlTerms.NOW + " - 60000";

    /** {@link UserStatements#admit} locks every guard, also one that refuses. The seal follows, and changes only those. */
    @Override
    public Sql write(List<DirectCopy> copies, Duration maxClockSkew) {
        List<RowWrite> rows = copies.stream().map(DirectCopy::row).toList();
        Sql notForgotten = RowGuard.notForgotten(copies, "excluded.admitted[1]");
        return bind(rows, arrays -> statements.admit(arrays, EARLIEST, maxClockSkew, " AND " + notForgotten.text()))
                .withParametersOf(notForgotten)
                .then(writeAndRemember(copies.get(0).write(), rows))
                .then(deferredTriggers())
                .then(seal(
                        copies.stream()
                                .filter(DirectCopy::seal)
                                .map(DirectCopy::row)
                                .toList(),
                        maxClockSkew))
                .then(bind(rows, this::outcome));
    }

    private Sql seal(List<RowWrite> rows, Duration maxClockSkew) {
        return rows.isEmpty()
                ? Sql.of()
                : bind(rows, arrays -> """
                INSERT INTO %s AS row (table_name, key, not_before, written_at)
                SELECT %s, batch.key::text, batch.deadline - 1, clock_timestamp() FROM unnest(%s, %s) AS batch (key, deadline)
                WHERE batch.deadline <= %s
                ON CONFLICT (table_name, key) DO UPDATE SET not_before = excluded.not_before, written_at = excluded.written_at
                WHERE row.not_before < excluded.not_before""".formatted(
                                statements.guards(),
                                statements.tableName(),
                                arrays.keys(),
                                arrays.deadlines(),
                                UserStatements.latest(maxClockSkew)));
    }

    private Sql writeAndRemember(DirectWrite first, List<RowWrite> rows) {
        List<Column> columns = BoundArrays.fieldsOf(rows.get(0)).columns();
        return switch (first.kind()) {
            case PUT ->
                bind(rows, statements::noteAbsent)
                        .then(UserBatches.merge(layout, statements, rows, statements.admitted()))
                        .then(deferredTriggers())
                        .then(remember(rows, statements.tookPut()));
            case REMOVE ->
                // A row that comes after the note stays, because no listener would hear of its removal.
                bind(rows, statements::noteAbsent)
                        .then(bind(
                                rows,
                                arrays -> statements.delete(
                                        arrays, statements.admitted() + " AND NOT " + UserStatements.WAS_ABSENT)))
                        .then(deferredTriggers())
                        .then(remember(rows, UserStatements.WAS_ABSENT + " OR NOT " + statements.hasRow("")));
            case FILL -> throw new IllegalArgumentException("a user's table cannot be a Spring cache");
            case PUT_IF_ABSENT ->
                rememberIfReturned(rows, bind(rows, arrays -> statements.insertIfAbsent(arrays, columns)))
                        .then(statements.generatedKeys().checkPutIfAbsent(rows));
            case REPLACE ->
                rememberIfReturned(
                                rows,
                                bind(rows, arrays -> statements.replace(arrays, columns))
                                        .with(Objects.requireNonNull(first.expected())
                                                .column()))
                        .then(statements.generatedKeys().refuseIfNoted());
        };
    }

    /** They could undo the write, so they run before the row is looked at. */
    private static Sql deferredTriggers() {
        return Sql.of("SET CONSTRAINTS ALL IMMEDIATE");
    }

    private Sql rememberIfReturned(List<RowWrite> rows, Sql write) {
        Sql remember =
                remember(rows, "EXISTS (SELECT FROM throughline_written AS written WHERE written.key = batch.key)");
        return write.between("WITH throughline_written AS (", ")\n" + remember.text())
                .withParametersOf(remember);
    }

    private Sql remember(List<RowWrite> rows, String taken) {
        return bind(rows, arrays -> statements.remember(arrays, taken, true));
    }

    private String outcome(UserStatements.Arrays arrays) {
        return """
                SELECT batch.id = ANY (coalesce(row.attempts, '{}')), coalesce(row.not_before, 0),
                    (SELECT %s FROM %s WHERE %s), row.attempts, %s
                FROM unnest(%s, %s) WITH ORDINALITY AS batch (key, id, number)
                LEFT JOIN LATERAL (SELECT * FROM %s AS row WHERE %s OFFSET 0) AS row ON true
                ORDER BY batch.number""".formatted(
                        layout.document(),
                        layout.table(),
                        layout.key().is("batch.key"),
                        SqlTerms.NOW,
                        arrays.keys(),
                        arrays.ids(),
                        statements.guards(),
                        statements.isGuard());
    }

    private Sql bind(List<RowWrite> rows, Function<BoundArrays, String> text) {
        return BoundArrays.bind(layout, rows, text);
    }
}
