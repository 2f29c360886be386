package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Takes one move from wherever it is to its end. Not thread-safe. */
final class MoveRun {

    /** A member that starts with a new map creates its table on one shard after the other. */
    private static final int LOOKS_DURING_MIGRATION = 15;

    private final Claim claim;
    private final Move move;
    private final Progress progress;
    private boolean triedBefore;

    /** Whether this run has begun the move, and has not begun to copy yet. */
    private boolean nothingToKeep;

    MoveRun(Claim claim, Move move) {
        this.claim = claim;
        this.move = move;
        this.progress = new Progress(claim, move);
    }

    MoveResult run() {
        try {
            claim.persist(this::attempt);
            return progress.result();
        } catch (MoveException failure) {
            boolean diskFull =
                    failure.getCause() instanceof SQLException cause && Retries.DISK_FULL.equals(cause.getSQLState());
            if (diskFull) {
                throw new MoveException(
                        failure.reason(),
                        "A disk is full. " + failure.getMessage() + " No row is lost. " + undo()
                                + " Make room, and run the command again.",
                        failure);
            }
            if (nothingToKeep && failure.reason() == MoveException.Reason.REFUSED) {
                throw new MoveException(failure.reason(), failure.getMessage() + " " + undo(), failure);
            }
            throw failure;
        }
    }

    private String undo() {
        try {
            claim.persist(new CleanUp(claim, progress)::run);
            return move.isDecidedIn(claim.placement()) ? "The move is finished." : "The move was undone.";
        } catch (MoveException failure) {
            return "The move is unfinished, and could not be undone: " + failure.getMessage();
        }
    }

    private void attempt() throws SQLException {
        Optional<MoveState> recorded = claim.sessions().unfinishedMove();
        boolean decided = move.isDecidedIn(claim.placement());
        boolean possible = decided
                || claim.placement().shardMap().partitionsOf(move.source()).containsAll(move.partitions());
        if (!possible || !recorded.map(move::isRecordedAs).orElse(true)) {
            throw MoveException.refused(
                    "Another move has begun since this one was planned. Run the command again, or cancel the unfinished move.");
        }
        if (!decided) {
            transfer(recorded.isPresent());
        }
        new CleanUp(claim, progress).run();
    }

    private void transfer(boolean resumed) throws SQLException {
        Session source = claim.sessions().on(move.source());
        Session receiver = claim.sessions().on(move.receiver());
        for (int look = 0;
                triedBefore
                        && look < LOOKS_DURING_MIGRATION
                        && !MoveChecks.obstacles(source, receiver).isEmpty();
                look++) {
            Retries.sleep(Duration.ofSeconds(1));
        }
        triedBefore = true;
        MoveChecks.requireFit(source, receiver);
        MoveRecord.write(claim, move);
        nothingToKeep |= !resumed;
        progress.begin(MoveState.Phase.CHECKING);
        Mirror mirror = new Mirror(claim, move, progress);
        mirror.check();
        DiskRoom.reserve(receiver, move);
        nothingToKeep = false;
        progress.begin(MoveState.Phase.COPYING);
        mirror.copy(resumed);
        progress.begin(MoveState.Phase.COMPARING);
        mirror.compare();
        progress.begin(MoveState.Phase.SWITCHING);
        new Switch(claim, move, mirror, progress).run();
    }
}
