package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Deletes a move's copies and records, and disables its triggers. The copies are on the source after the switch, and on the receiver before it. */
record CleanUp(Claim claim, Progress progress) {

    void run() throws SQLException {

        progress.begin(MoveState.Phase.CLEANING);
        for (Session session : claim.sessions().all()) {
            // Each shard goes by its own record, because a restored shard may have that of an earlier move.
            Optional<MoveState> state = session.call(MoveState::read);
            if (state.isPresent()) {
                deleteCopies(session, state.get());
                claim.transaction(session, () -> MoveRecord.unmarkCopies(session));
            }
            MoveTriggers.disableAll(claim, session);
        }
        for (Session session : claim.sessions().all()) {
            MoveRecord.delete(claim, session);
        }
    }

    private void deleteCopies(Session session, MoveState state) throws SQLException {
        List<Integer> unserved = new ArrayList<>(state.partitions());
        unserved.removeAll(Set.copyOf(Sessions.routesOf(session).shardMap().partitionsOf(session.shard())));
        if (unserved.isEmpty()) {
            return;
        }
        boolean undoing = session.shard().equals(state.receiver());
        if (undoing) {
            DiskRoom.release(session);
        }
        // A receiver's proof must not outlive its copies.
        claim.durably(session, () -> session.execute("DELETE FROM throughline.next_routes"));
        String copies = new Move(state.source(), state.receiver(), unserved, 0, 0).condition();
        List<String> schemas = MoveRecord.schemasWithCopies(session);
        for (MovedTable table : MovedTable.allOn(session)) {
            if (schemas.contains(table.schema())) {
                table.byPages(session, progress.stepBytes(), pages -> delete(session, table, pages + " AND " + copies));
                // Nobody can update a copy, but VACUUM FULL would put it on another page.
                if (!MovedTable.allOn(session).contains(table)) {
                    throw Retries.passing(table.name() + " has changed during the clean-up");
                }
                if (undoing) {
                    // Its disk may be full. The copies were at the table's end, which VACUUM gives back.
                    session.updatePatiently("VACUUM " + table.name());
                }
            }
        }
    }

    private void delete(Session session, MovedTable table, String condition) throws SQLException {
        AtomicLong deleted = new AtomicLong();
        claim.transaction(session, () -> {
            session.execute("LOCK " + table.name() + " IN ROW EXCLUSIVE MODE");
            MoveChecks.requireDeletable(session, table);
            // These pages may have far more than their share of large values.
            deleted.set(session.updatePatiently("DELETE FROM " + table.name() + " WHERE " + condition));
        });
        progress.advance(deleted.get());
    }
}
