package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;
import java.sql.SQLException;
import java.util.List;

/** Writes {@code throughline.move}, which says what a later mover must finish and may delete. */
final class MoveRecord {

    private MoveRecord() {}

    static void write(Claim claim, Move move) throws SQLException {
        int[] partitions =
                move.partitions().stream().mapToInt(Integer::intValue).toArray();
        for (Session session : claim.sessions().all()) {
            if (session.call(MoveState::read)
                    .filter(state -> !move.isRecordedAs(state))
                    .isPresent()) {
                throw MoveException.refused(
                        session.shard() + " records another unfinished move. Cancel the unfinished moves first.");
            }
            claim.durably(session, () -> session.execute("""
                    INSERT INTO throughline.move (source, receiver, partitions, rows_expected) VALUES (?, ?, ?, ?)
                    ON CONFLICT (source) DO UPDATE SET rows_expected = excluded.rows_expected""", move.source(), move.receiver(), partitions, move.rows()));
        }
    }

    static List<String> schemasWithCopies(Session session) throws SQLException {
        return session.texts("SELECT unnest(copies_in) FROM throughline.move");
    }

    static void markCopies(Session session, List<MovedTable> tables) throws SQLException {
        session.execute(
                "UPDATE throughline.move SET copies_in = ARRAY(SELECT DISTINCT unnest(copies_in || ?::text[]))",
                (Object) tables.stream().map(MovedTable::schema).toArray(String[]::new));
    }

    /** Without the triggers, a new row of these partitions could be somebody's only one. */
    static void unmarkCopies(Session session) throws SQLException {
        session.execute("UPDATE throughline.move SET copies_in = '{}'");
    }

    static void delete(Claim claim, Session session) throws SQLException {
        claim.durably(
                session, () -> session.execute("DELETE FROM throughline.move; DELETE FROM throughline.move_note"));
    }
}
