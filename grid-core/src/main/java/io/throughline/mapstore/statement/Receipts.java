package io.throughline.mapstore.statement;

import static io.throughline.mapstore.table.SqlTerms.NOW;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.table.RowWrite;
import io.throughline.mapstore.table.Sql;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The SQL on a shard's receipts, which list the attempts that its rows have accepted within the last minute.
 *
 * <p>A receipt commits together with its attempt. So once a fallback has sealed the row, the receipts say for good whether the attempt was
 * accepted. sql/shard/V9__receipts.sql decides whether they are complete.
 */
public final class Receipts {

    private static final String WRITE = """
            ), receipt AS (
                INSERT INTO throughline.receipt (taken_at, ids)
                SELECT %s, array_agg(id) FROM unnest(?::bigint[], ?::bigint[]) WITH ORDINALITY AS attempt (number, id, place)
                WHERE number = ANY (ARRAY(SELECT number FROM throughline_outcome WHERE taken))%s HAVING count(*) > 0)
            TABLE throughline_outcome""";

    private static final String WRITE_ALL = WRITE.formatted(NOW, "");

    private static final String WRITE_TIMELY = WRITE.formatted(
            NOW,
            " AND (?::bigint[])[place] >= (ARRAY(SELECT earliest FROM throughline_outcome ORDER BY number))[number]");

    /** The lower bound spares the dead rows that a user's long transaction keeps from the vacuum. */
    private static final String MAINTAIN = """
            WITH bound AS (SELECT %1$s - 60000 AS oldest),
            listed AS (INSERT INTO throughline.receipt_writer VALUES (?, %1$s) ON CONFLICT DO NOTHING),
            unlisted AS (DELETE FROM throughline.receipt_writer
                         WHERE listed_at < (TABLE bound) AND member NOT IN (SELECT member FROM throughline.writer)),
            purged AS (DELETE FROM throughline.receipt WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM throughline.receipt WHERE taken_at >= ? AND taken_at < (TABLE bound) FOR UPDATE SKIP LOCKED)))
            TABLE bound""".formatted(NOW);

    private Receipts() {}

    /**
     * Makes a batch's last statement write the receipt too. Overwritten attempts count as accepted with the one that overwrites them,
     * unless they were late.
     *
     * @param attempts its last statement returns each row's {@code number}, and whether the row has {@code taken} the attempt. If
     *     any attempt is overwritten, it also returns the {@code earliest} deadline that the row would have accepted.
     */
    static Sql addedTo(Sql attempts, List<RowWrite> rows) {
        List<Long> numbers = new ArrayList<>();
        List<Long> ids = new ArrayList<>();
        List<Long> deadlines = new ArrayList<>();
        long number = 0;
        for (RowWrite row : rows) {
            numbers.add(++number);
            ids.add(Objects.requireNonNull(row.attempt()).id());
            // The row has judged this one itself, and the clock may have advanced since.
            deadlines.add(Long.MAX_VALUE);
            for (Attempt overwritten : row.overwritten()) {
                numbers.add(number);
                ids.add(overwritten.id());
                deadlines.add(overwritten.deadline());
            }
        }
        boolean combined = ids.size() > rows.size();
        Sql sql = attempts.withLastBetween("WITH throughline_outcome AS (", combined ? WRITE_TIMELY : WRITE_ALL)
                .withArray("int8", numbers.toArray(Long[]::new))
                .withArray("int8", ids.toArray(Long[]::new));
        return combined ? sql.withArray("int8", deadlines.toArray(Long[]::new)) : sql;
    }

    /**
     * Lists a member that writes receipts with all its attempts, and purges old receipts.
     *
     * @param purgedUntil what the last call has returned, or 0
     */
    public static long maintain(Connection connection, UUID member, long purgedUntil) throws SQLException {
        return Sql.of(MAINTAIN).with(member).with(purgedUntil).number(connection);
    }

    /**
     * Returns those of the attempts that a row has accepted, or nothing if the shard cannot tell.
     *
     * @param sentAt no attempt was sent before this time of the shard's clock
     */
    public static Optional<Set<Long>> taken(Connection connection, List<Long> ids, long sentAt) throws SQLException {
        Sql sql = Sql.of("SELECT throughline.taken_attempts(?::bigint[], ?)")
                .withArray("int8", ids.toArray(Long[]::new))
                .with(sentAt);
        try (PreparedStatement statement = sql.prepare(connection);
                ResultSet row = statement.executeQuery()) {
            row.next();
            Array taken = row.getArray(1);
            return taken == null ? Optional.empty() : Optional.of(Set.of((Long[]) taken.getArray()));
        }
    }
}
