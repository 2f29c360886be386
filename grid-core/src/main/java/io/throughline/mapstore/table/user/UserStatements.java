package io.throughline.mapstore.table.user;

import static io.throughline.mapstore.table.user.UnchangedFields.field;

import io.throughline.mapstore.config.TableShape.Column;
import io.throughline.mapstore.table.RowGuard;
import io.throughline.mapstore.table.RowGuards;
import io.throughline.mapstore.table.SqlTerms;
import io.throughline.mapstore.table.TargetColumns;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The texts of the writes to a user's table.
 *
 * <p>A write of a resilient client takes three statements. The first locks the key's row in {@code throughline.row_guard}, and admits
 * the write by the rules of {@link RowGuard}. The second writes the user's row if it was admitted. The third lets the guard remember the
 * write if the row has taken it, which a trigger or a condition may have prevented.
 */
final class UserStatements {

    /** Whether {@link #noteAbsent} has found no row of {@code batch.key}. The subquery parses the list only once. */
    static final String WAS_ABSENT =
            "batch.key::text IN (SELECT unnest(nullif(current_setting('throughline.absent', true), '')::text[]))";

    /** The time is odd if the key had no row, as in {@link RowGuard#rememberWhether}. */
    private static final String TAKEN_DIRECTLY =
            "ARRAY[row.admitted[1], (" + SqlTerms.NOW + " | 1) - (NOT " + WAS_ABSENT + ")::integer]";

    /** The arrays with an element for each row. Each call stands for one use of the array, in the order of the statement's text. */
    interface Arrays {

        String keys();

        String documents();

        String deadlines();

        String ids();
    }

    /**
     * The condition that this transaction has written the row. It also holds if a later transaction has, and then a write that a trigger
     * has skipped counts as overwritten by that one. Unlike a comparison with the transaction's id, it holds under a savepoint.
     */
    static final String WRITTEN = "age(target.xmin) <= 0";

    private final UserLayout layout;
    private final boolean insertsKeys;

    UserStatements(UserLayout layout, boolean insertsKeys) {
        this.layout = layout;
        this.insertsKeys = insertsKeys;
    }

    /** Returns the condition that {@code row} is the guard of {@code batch.key}. */
    String isGuard() {
        return "row.table_name = " + tableName() + " AND row.key = batch.key::text";
    }

    /** Returns where this role finds the guards. sql/users/own_row_guard.sql explains the view. */
    String guards() {
        return layout.shape().ownGuardsOnly() ? "throughline.own_row_guard" : RowGuards.TABLE;
    }

    GeneratedKeys generatedKeys() {
        return new GeneratedKeys(layout, this);
    }

    String tableName() {
        return SqlTerms.literal(layout.shape().name());
    }

    /** Returns the condition that {@link #admit} has admitted the write of {@code batch.key}. */
    String admitted() {
        return "(SELECT row.admitted[2] FROM " + guards() + " AS row WHERE " + isGuard() + ") IS NOT NULL";
    }

    /**
     * ON CONFLICT would refuse an existing row if the value lacks a NOT NULL column, and would use up a value of each sequence.
     */
    String merge(Arrays arrays, List<Column> columns, String condition) {
        return "MERGE INTO " + layout.table() + " USING " + source(arrays, condition)
                + "\nON " + layout.key().joinsSource(arrays)
                + "\nWHEN MATCHED THEN " + (columns.isEmpty() ? "DO NOTHING" : "UPDATE " + assignments(columns))
                + "\nWHEN NOT MATCHED THEN INSERT "
                + (names(columns).isEmpty() ? "DEFAULT VALUES" : names(columns) + " VALUES (" + values(columns) + ")");
    }

    String delete(Arrays arrays, String condition) {
        return "DELETE FROM " + layout.table() + " "
                + layout.key()
                        .amongKeys("SELECT batch.key FROM unnest(" + arrays.keys() + ") AS batch (key) WHERE "
                                + condition);
    }

    /** Fails if the key has a row. */
    String insert(Arrays arrays, List<Column> columns, String condition) {
        return "INSERT INTO " + layout.table() + " " + names(columns) + " SELECT " + values(columns) + " FROM "
                + source(arrays, condition);
    }

    /** Returns the key if the row was inserted. */
    String insertIfAbsent(Arrays arrays, List<Column> columns) {
        return insert(arrays, columns, admitted())
                + "\nWHERE NOT EXISTS (SELECT FROM " + layout.table() + " WHERE "
                + layout.key().is("source.key") + " OFFSET 0)"
                + "\nON CONFLICT (" + quoted(layout.shape().keyColumns().stream()) + ") DO NOTHING RETURNING "
                + layout.key().sent()
                + " AS key";
    }

    /** Returns the key if the row was the document that is the last parameter. */
    String replace(Arrays arrays, List<Column> columns) {
        String matching = source(arrays, admitted()) + "\nWHERE " + layout.key().joinsSource(arrays) + " AND "
                + layout.document() + " = ?";
        return columns.isEmpty()
                ? "SELECT source.key FROM " + layout.table() + ", " + matching
                : "UPDATE " + layout.table() + " " + assignments(columns) + " FROM " + matching + " RETURNING "
                        + layout.key().sent() + " AS key" + generatedKeys().noteMoved();
    }

    /** {@code OFFSET 0} keeps PostgreSQL from parsing a document once for each column. */
    private String source(Arrays arrays, String condition) {
        return "(SELECT batch.key, batch.document, " + layout.fieldsOf("batch.document") + " AS fields FROM "
                + documents(arrays) + " WHERE " + condition + " OFFSET 0) AS source";
    }

    static String documents(Arrays arrays) {
        return "unnest(" + arrays.keys() + ", " + arrays.documents() + ") AS batch (key, document)";
    }

    private static String assignments(List<Column> columns) {
        return columns.stream()
                .map(column -> column.quotedName() + " = " + UnchangedFields.keptOr(column, updatedValue(column)))
                .collect(Collectors.joining(", ", "SET ", ""));
    }

    private String names(List<Column> columns) {
        String names = quoted(Stream.concat(withoutGenerated(layout.shape().keyColumns()), columns.stream()));
        return names.isEmpty() ? "" : "(" + names + ") OVERRIDING SYSTEM VALUE";
    }

    /** PostgreSQL rejects a statement with a value for a generated column, even if it inserts no row. */
    private <T> Stream<T> withoutGenerated(List<T> ofKeyParts) {
        return IntStream.range(0, ofKeyParts.size())
                .filter(index -> !layout.shape().keyParts().get(index).generated())
                .mapToObj(ofKeyParts::get);
    }

    private static String quoted(Stream<Column> columns) {
        return columns.map(Column::quotedName).collect(Collectors.joining(", "));
    }

    private String values(List<Column> columns) {
        String key = insertsKeys ? "source.key" : "throughline.refuse_new_key(source.key)";
        return Stream.concat(
                        withoutGenerated(layout.key().columnsOf(key)),
                        columns.stream().map(UserStatements::newValue))
                .collect(Collectors.joining(", "));
    }

    private static String newValue(Column column) {
        return sparingSequence(column, "");
    }

    /** A value from a get has the number that the sequence has given its row, and may be put back. */
    private static String updatedValue(Column column) {
        return sparingSequence(column, " OR " + field(column) + " = " + TargetColumns.column(column));
    }

    /**
     * Returns a column's field, or raises an error if the column's sequence could later make the same value.
     *
     * @param harmless empty, or a further condition that lets the field pass and begins with OR
     */
    private static String sparingSequence(Column column, String harmless) {
        if (!column.leftToSequence()) {
            return field(column);
        }
        return """
                CASE WHEN %1$s IS NULL%2$s THEN %1$s
                WHEN throughline.refuse_new_key(concat(source.key, %3$s, %1$s, ' (leave that field out)')) IS NULL THEN NULL END""".formatted(field(column), harmless, SqlTerms.literal(" together with " + column.name() + " = "));
    }

    /**
     * @param earliest SQL for the earliest deadline that is admitted
     * @param further empty, or a further condition on the guard that begins with AND
     */
    String admit(Arrays arrays, String earliest, Duration maxClockSkew, String further) {
        return """
                INSERT INTO %s AS row (table_name, key, admitted, written_at)
                SELECT %s, batch.key::text, ARRAY[batch.id, batch.deadline], clock_timestamp()
                FROM unnest(%s, %s, %s) AS batch (key, deadline, id)
                WHERE batch.deadline BETWEEN %s AND %s AND %s
                ON CONFLICT (table_name, key) DO UPDATE SET admitted = excluded.admitted, written_at = excluded.written_at
                WHERE row.not_before < excluded.admitted[2] AND (row.attempts IS NULL OR excluded.admitted[1] <> ALL (row.attempts))%s""".formatted(
                        guards(),
                        tableName(),
                        arrays.keys(),
                        arrays.deadlines(),
                        arrays.ids(),
                        earliest,
                        latest(maxClockSkew),
                        SqlTerms.MAY_WRITE,
                        further);
    }

    static String latest(Duration maxClockSkew) {
        return SqlTerms.NOW + " + " + maxClockSkew.toMillis();
    }

    /**
     * @param taken the condition that the row of {@code batch.key} has taken the write
     * @param direct whether the write also raises {@code not_before}, which an attempt does not
     */
    String remember(Arrays arrays, String taken, boolean direct) {
        return """
                UPDATE %s AS row SET admitted = CASE WHEN NOT batch.taken THEN row.admitted[1:1] END,
                    attempts = CASE WHEN batch.taken THEN (%s || row.attempts)[1:%s] ELSE row.attempts END%s
                FROM (SELECT batch.key, %s AS taken FROM %s OFFSET 0) AS batch
                WHERE %s AND row.key = ANY (%s::text[]) AND row.admitted[2] IS NOT NULL""".formatted(
                guards(),
                direct ? TAKEN_DIRECTLY : RowGuard.takenNow("row.admitted[1]"),
                RowGuard.REMEMBERED,
                direct ? ", not_before = CASE WHEN batch.taken THEN row.admitted[2] ELSE row.not_before END" : "",
                taken,
                documents(arrays),
                isGuard(),
                arrays.keys());
    }

    /** Notes the keys without a row for the rest of the transaction, so that a direct write can tell what listeners must hear. */
    String noteAbsent(Arrays arrays) {
        return "SELECT set_config('throughline.absent', ARRAY(SELECT batch.key::text FROM unnest(" + arrays.keys()
                + ") AS batch (key) WHERE NOT " + hasRow("") + ")::text, true)";
    }

    /** Returns the condition that the row of {@code batch.key} has taken a put. A trigger may skip an update that changes nothing. */
    String tookPut() {
        return hasRow(" AND (" + WRITTEN + " OR " + layout.holds("batch.document") + ")");
    }

    /** @param further empty, or a further condition on the row of {@code batch.key} that begins with AND */
    String hasRow(String further) {
        return "EXISTS (SELECT FROM " + layout.table() + " WHERE "
                + layout.key().is("batch.key") + further + " OFFSET 0)";
    }
}
