package io.throughline.client.direct;

import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.statement.DirectReply;
import io.throughline.mapstore.statement.InterceptedRows;
import io.throughline.mapstore.statement.Obstacle;
import io.throughline.mapstore.table.DirectWrite;
import io.throughline.mapstore.table.Table.Trait;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a direct write's reply says about it. Pure. */
enum Verdict {
    /** The row has taken it, now or when it was sent before. */
    WRITTEN,
    /** Its condition did not hold. */
    CONDITION_FAILED,
    /** The row has taken a later deadline: try with one later still. */
    OVERTAKEN,
    /** Its condition holds now and did not a moment ago: try again. */
    CHANGED,
    /** The deadline is too far ahead of the shard's clock. */
    AHEAD,
    /** An earlier copy may have been taken, and forgotten since. */
    FORGOTTEN,
    /** The row could not rule that out, but the receipts have: try again. */
    NEVER_TAKEN,
    /** The write would not have been durable, so nothing was written. */
    NOT_REPLICATED,
    /** The map has interceptors. No copy has been taken, and the seal keeps the earlier ones out. */
    LEFT_TO_MEMBERS,
    /** A trigger or a rule has skipped or changed it. */
    ALTERED;

    /** How far this client may be off with when a copy was sent, on the shard's clock. */
    static final long MARGIN_MILLIS = 50;

    /** @param firstSent when the first copy was sent that may have been taken; far ahead where there is none */
    static Verdict of(
            DirectWrite write,
            DirectReply reply,
            long deadline,
            long firstSent,
            Duration maxClockSkew,
            boolean mustBeGuarded) {
        return of(write, reply, deadline, firstSent, ClockSpread.NONE, maxClockSkew, mustBeGuarded);
    }

    /** Judges a row that may have moved. The slowest clock decides whether a copy may be forgotten, and the fastest what came after it. */
    static Verdict of(
            DirectWrite write,
            DirectReply reply,
            long deadline,
            long firstSent,
            ClockSpread spread,
            Duration maxClockSkew,
            boolean mustBeGuarded) {
        if (reply.taken()) {
            // If an earlier copy was taken, other writes may have followed it, even with the same deadline.
            boolean takenNow = reply.notBefore() == deadline && reply.attempts().indexOf(write.id()) == 0;
            return takenNow && isAltered(write, reply) ? ALTERED : WRITTEN;
        }
        if (mustBeGuarded && reply.obstacle() != Obstacle.NONE) {
            return NOT_REPLICATED;
        }
        if (deadline > reply.now() + maxClockSkew.toMillis()) {
            return AHEAD;
        }
        if (reply.notBefore() >= deadline) {
            return OVERTAKEN;
        }
        if (mayBeForgotten(reply, firstSent - spread.behind())) {
            // A later put to a user's table may have left this one's columns as they were.
            return !write.kind().conditional()
                            && !write.table().has(Trait.PARTIAL_PUTS)
                            && overwritten(write, reply.attempts(), firstSent + spread.ahead())
                    ? WRITTEN
                    : FORGOTTEN;
        }
        if (reply.leftToMembers()) {
            return LEFT_TO_MEMBERS;
        }
        if (!holds(write, reply.column())) {
            return CONDITION_FAILED;
        }
        // In a user's table, an AFTER trigger can undo a write too.
        boolean skipped = reply.intercepted()
                || (write.table().has(Trait.COMPUTED_ROWS) && !write.kind().conditional());
        return skipped ? ALTERED : CHANGED;
    }

    /** Tells whether this verdict was given without knowing if the row has taken an earlier copy. */
    boolean restsOnForgetting(DirectReply reply) {
        return this == FORGOTTEN || (this == WRITTEN && !reply.taken());
    }

    /** The row of a user's table is expected to differ from the value. */
    private static boolean isAltered(DirectWrite write, DirectReply reply) {
        return write.table().has(Trait.COMPUTED_ROWS)
                ? write.value() != null && reply.column() == null
                : reply.intercepted() && !InterceptedRows.holds(reply.column(), write.value());
    }

    private static boolean mayBeForgotten(DirectReply reply, long firstSent) {
        return reply.remembersAllItCan()
                && reply.attempts().get(reply.attempts().size() - 1) >= forgottenFrom(firstSent);
    }

    static long forgottenFrom(long firstSent) {
        return firstSent == Long.MAX_VALUE ? firstSent : firstSent - MARGIN_MILLIS;
    }

    /**
     * Whether an unconditional write was taken since: then this one, taken or not, counts as written just before it. Such
     * writes have even ids. A later put of this process counts whatever its time.
     */
    private static boolean overwritten(DirectWrite write, List<Long> attempts, long firstSent) {
        for (int id = 0; id < attempts.size(); id += 2) {
            if (Attempt.isCountedAfter(attempts.get(id), write.id())
                    || (attempts.get(id) % 2 == 0 && attempts.get(id + 1) > firstSent + MARGIN_MILLIS)) {
                return true;
            }
        }
        return false;
    }

    private static boolean holds(DirectWrite write, @Nullable Object column) {
        return switch (write.kind()) {
            case PUT, REMOVE -> true;
            // A row that was changed stays changed.
            case FILL -> false;
            case PUT_IF_ABSENT -> column == null;
            case REPLACE -> column != null && InterceptedRows.holds(column, write.expected());
        };
    }
}
