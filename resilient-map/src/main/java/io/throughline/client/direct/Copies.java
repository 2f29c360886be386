package io.throughline.client.direct;

import org.jspecify.annotations.Nullable;

/** The copies of one operation that have been sent, each with a later deadline than the one before. For one thread at a time. */
final class Copies {

    private long latest;
    private long firstSent;
    private boolean mayArrive;
    private boolean follow;
    private boolean lost;
    private boolean noneTaken;
    private @Nullable ShardClock clock;

    Copies(@Nullable SentAttempt attempt) {
        this.latest = attempt == null ? 0 : attempt.attempt().deadline();
        this.firstSent = attempt == null ? Long.MAX_VALUE : attempt.sentAt();
        this.mayArrive = attempt != null;
    }

    /** Counts on this clock from now on. Deadlines stay as they are, because the row compares them as numbers on any shard. */
    Copies on(ShardClock next) {
        if (clock != null && !clock.equals(next) && firstSent != Long.MAX_VALUE) {
            firstSent += next.aheadOf(clock);
        }
        clock = next;
        return this;
    }

    /** Whether one that was sent may still take effect, or may have. */
    boolean mayArrive() {
        return mayArrive;
    }

    /** When the first of them was sent; in an hour no clock knows where none may have arrived. */
    long firstSent() {
        return mayArrive && !noneTaken ? firstSent : Long.MAX_VALUE;
    }

    /** The deadline of the next copy. */
    long next(long now) {
        latest = Math.max(now, latest + 1);
        firstSent = Math.min(firstSent, now);
        return latest;
    }

    /** Returns the deadline of the last copy, or 0. */
    long latest() {
        return latest;
    }

    /** Makes the next deadline later than those of another operation, so that the row refuses its copies too. */
    void outlast(Copies other) {
        latest = Math.max(latest, other.latest);
    }

    /** The row has taken this deadline, so the next one has to be later. */
    void after(long notBefore) {
        latest = Math.max(latest, notBefore);
        follow = true;
    }

    /** Whether their deadline is the row's and not this client's clock's. */
    boolean follow() {
        return follow;
    }

    /** The answer to the last copy is lost. */
    void lost() {
        lost = true;
        noneTaken = false;
        mayArrive = true;
    }

    /** Whether that has happened: nobody else would know of that copy. */
    boolean anyLost() {
        return lost;
    }

    /** The row is sealed, and the attempt has no receipt. So the row has no copy that it could have forgotten. */
    void noneWasTaken() {
        noneTaken = true;
        firstSent = Long.MAX_VALUE;
    }

    /** What was sent has certainly not been taken, and its deadline was a wrong clock's. */
    void beginAnew() {
        latest = 0;
        firstSent = Long.MAX_VALUE;
    }
}
