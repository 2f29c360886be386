package io.throughline.client;

import com.github.benmanes.caffeine.cache.Ticker;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether calls bypass one member. It opens only when the member has answered nothing in time for a while, because a healthy member
 * on a busy machine lets a whole batch of calls time out together. Any timely answer closes it. Thread-safe.
 */
final class Breaker {

    private static final int FEWEST_FAILURES = 3;
    private static final long SILENCE_NANOS = Duration.ofMillis(600).toNanos();
    private static final long BETWEEN_PROBES_NANOS = Duration.ofSeconds(1).toNanos();

    /** A probe whose end has not been reported by then is followed by another. */
    private static final long LONGEST_PROBE_NANOS = Duration.ofSeconds(5).toNanos();

    private final UUID member;
    private final Ticker clock;
    private volatile boolean open;
    private long lastAnswer;

    /** The calls that were sent after the last timely answer and have failed, and when the first of them was sent. */
    private int failures;

    private long silentSince;
    private long nextProbe;
    private @Nullable Permit probe;

    Breaker(UUID member, Ticker clock) {
        this.member = member;
        this.clock = clock;
        this.lastAnswer = clock.read();
    }

    boolean isOpen() {
        return open;
    }

    /** Returns null if the breaker is open. */
    @Nullable
    Permit askIfClosed() {
        return open ? null : new Permit(this, true);
    }

    /** Returns null if the breaker is open, unless a probe is due. */
    @Nullable
    Permit ask() {
        return open ? askForProbe() : new Permit(this, true);
    }

    private synchronized @Nullable Permit askForProbe() {
        long now = clock.read();
        if (open && now - nextProbe < 0) {
            return null;
        }
        nextProbe = now + LONGEST_PROBE_NANOS;
        probe = new Permit(this, true);
        return probe;
    }

    private synchronized void answered() {
        lastAnswer = clock.read();
        failures = 0;
        probe = null;
        open = false;
    }

    /** A member that resumes first answers what has piled up. The late answer to a probe shows only that it is still slow. */
    private synchronized void answeredLate(Permit permit) {
        if (open && probe == null && !permit.wasSentWhileOpen) {
            nextProbe = clock.read();
        }
    }

    private synchronized void unanswered(Permit permit, boolean byMembersFault) {
        long now = clock.read();
        if (permit.equals(probe)) {
            probe = null;
            nextProbe = byMembersFault ? now + BETWEEN_PROBES_NANOS : now;
        }
        if (open || !byMembersFault || permit.begun - lastAnswer < 0) {
            return;
        }
        if (failures++ == 0) {
            silentSince = permit.begun;
        }
        if (failures >= FEWEST_FAILURES && now - silentSince >= SILENCE_NANOS) {
            nextProbe = now + BETWEEN_PROBES_NANOS;
            open = true;
        }
    }

    /** The permission to ask a member. Its holder reports once how the call has ended. */
    static final class Permit {

        private final Breaker breaker;
        private final boolean countsFailure;
        private final boolean wasSentWhileOpen;
        private final long begun;

        private Permit(Breaker breaker, boolean countsFailure) {
            this.breaker = breaker;
            this.countsFailure = countsFailure;
            this.wasSentWhileOpen = breaker.open;
            this.begun = breaker.clock.read();
        }

        UUID member() {
            return breaker.member;
        }

        /** Returns a permit for a call that travels with this one's, and whose failure therefore says nothing new. */
        Permit share() {
            return new Permit(breaker, false);
        }

        /** Reports how many keys of a message the member has answered in time. */
        void answered(int keys) {
            if (keys > 0) {
                answered();
            }
        }

        void answered() {
            breaker.answered();
        }

        /** Reports an answer that has come after the timeout. It is reported in addition to that. */
        void answeredLate() {
            breaker.answeredLate(this);
        }

        /**
         * Reports that the member has not answered in time.
         *
         * @param permit null where no member was asked
         * @param shardWasQuick whether that says anything about the member, because a slow shard makes every member slow
         */
        static void giveBack(@Nullable Permit permit, boolean shardWasQuick) {
            if (permit != null && permit.countsFailure) {
                permit.breaker.unanswered(permit, shardWasQuick);
            }
        }
    }
}
