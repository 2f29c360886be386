package io.throughline.mapstore.batch;

import io.throughline.mapstore.statement.TimeLimit;
import java.time.Duration;
import java.util.List;

/** How much time a batch gets on each lane. A limit that is too short costs time, but only the slow lane's makes an operation fail. */
record TimeLimits(Duration socketTimeout) {

    private static final Duration SHORTEST_ON_MAIN_LANE = Duration.ofMillis(250);

    /** Several times what a server needs for them without a user's code. */
    private static final long NANOS_OF_A_ROW = 250_000;

    private static final long NANOS_OF_A_BYTE = 100;

    /** The writes that wait for locks share this, so that a round of them takes little time however many they are. */
    private static final int LOCK_MILLIS_OF_A_ROUND = 50;

    /** For the answer to arrive before its caller gives up. */
    static final Duration MARGIN = Duration.ofMillis(200);

    TimeLimit onMainLane(List<? extends Pending> batch) {
        return TimeLimit.of(base().plus(allowance(batch)));
    }

    /** A single row gets more time than a group, because the next step puts it behind rows that take seconds. */
    TimeLimit whileSorting(List<? extends Pending> group) {
        return new TimeLimit(base().dividedBy(group.size() == 1 ? 2 : 5).plus(allowance(group)), Duration.ofMillis(1));
    }

    TimeLimit whileLocked(Pending write, int waiting) {
        return new TimeLimit(
                whileSorting(List.of(write)).statement(),
                Duration.ofMillis(Math.max(1, LOCK_MILLIS_OF_A_ROUND / waiting)));
    }

    TimeLimit onSlowLane(Pending operation) {
        long left = Math.max(1, operation.timeLeft().minus(MARGIN).toMillis());
        return left < longest().statement().toMillis() ? TimeLimit.of(Duration.ofMillis(left)) : longest();
    }

    TimeLimit longest() {
        return TimeLimit.within(socketTimeout);
    }

    private Duration base() {
        Duration share = socketTimeout.dividedBy(20);
        return share.compareTo(SHORTEST_ON_MAIN_LANE) > 0 ? share : SHORTEST_ON_MAIN_LANE;
    }

    private static Duration allowance(List<? extends Pending> batch) {
        long nanos = 0;
        for (Pending operation : batch) {
            nanos += NANOS_OF_A_ROW + NANOS_OF_A_BYTE * operation.bytes();
        }
        return Duration.ofNanos(nanos);
    }
}
