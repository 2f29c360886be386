package io.throughline.admin.move;

import io.throughline.mapstore.internal.MoveState;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Tells the listener and all shards how far a move is, and throttles it. Not thread-safe. */
final class Progress {

    private static final long LARGEST_STEP_BYTES = 8 << 20;

    private final Claim claim;
    private final Move move;
    private final long begun = System.nanoTime();
    private MoveState.Phase phase = MoveState.Phase.CHECKING;
    private long rows;
    private long rowsCopied;
    private Duration pause = Duration.ZERO;
    private long nextCopy = System.nanoTime();

    Progress(Claim claim, Move move) {
        this.claim = claim;
        this.move = move;
    }

    long stepBytes() {
        long rate = claim.options().bytesPerSecond();
        return rate > 0 ? Math.min(LARGEST_STEP_BYTES, rate / 2 + 1) : LARGEST_STEP_BYTES;
    }

    void begin(MoveState.Phase next) throws SQLException {
        phase = next;
        rows = 0;
        nextCopy = System.nanoTime();
        show(true);
    }

    void advance(long moreRows) throws SQLException {
        rows += moreRows;
        show(false);
    }

    private void show(boolean atOnce) throws SQLException {
        claim.show(atOnce, ", phase = ?, rows_done = ?", phase.name(), rows);
        claim.options().listener().progress(move, phase, rows);
    }

    /** Waits until the throttle allows the next step. */
    void copied(Session.Copied step) throws SQLException {
        rowsCopied += step.rows();
        advance(step.rows());
        long rate = claim.options().bytesPerSecond();
        if (rate > 0) {
            nextCopy += (long) (step.bytes() * 1e9 / rate);
            for (long left = nextCopy - System.nanoTime(); left > 0; left = nextCopy - System.nanoTime()) {
                Retries.sleep(Duration.ofMillis(Math.min(1000, TimeUnit.NANOSECONDS.toMillis(left) + 1)));
                advance(0);
            }
            nextCopy = System.nanoTime();
        }
    }

    void paused(Duration length) {
        pause = length;
    }

    MoveResult result() {
        return new MoveResult(move, rowsCopied, pause, Duration.ofNanos(System.nanoTime() - begun));
    }
}
