package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.OwnTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * When the values of one key end. The shard adds a time to live to its clock at some moment during the write, so the history knows each
 * end only as a range. No value is written twice, so a value has one range. Immutable.
 */
final class Ends {

    /** Shards use the wall clock and the history uses the monotonic clock. This much is allowed for converting between them, in ns. */
    private static final long TOLERANCE = 50_000_000L;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    /** The range in which a value ends, in ns. */
    record End(long earliest, long latest) {

        static final End NEVER = new End(Step.NEVER_OVER, Step.NEVER_OVER);

        boolean mayBeAt(long moment) {
            return earliest <= moment && moment <= latest;
        }
    }

    private final Map<State, End> ends = new HashMap<>();

    Ends(List<Operation> history) {
        for (Operation operation : history) {
            if (operation.call() == Call.SET_MAX_IDLE && operation.action() instanceof Action.Put idle) {
                // Each read moves this end.
                ends.put(
                        State.of(idle.value()),
                        new End(operation.invoked() + OwnTimes.MAX_IDLE - TOLERANCE, Step.NEVER_OVER));
            } else if (operation.action() instanceof Action.Put put) {
                add(operation, put.value(), put.ttlMillis());
            } else if (operation.action() instanceof Action.ReplaceIfSame replace) {
                add(operation, replace.value(), replace.ttlMillis());
            }
        }
    }

    private void add(Operation write, String value, long ttlMillis) {
        if (ttlMillis != Action.PERMANENT) {
            long ttl = ttlMillis * NANOS_PER_MILLI;
            // A write without an answer may still arrive, and its time to live begins only then.
            long latest = write.outcome() == AnswerKind.UNKNOWN ? Step.NEVER_OVER : write.completed() + ttl + TOLERANCE;
            ends.put(State.of(value), new End(write.invoked() + ttl - TOLERANCE, latest));
        }
    }

    boolean areNone() {
        return ends.isEmpty();
    }

    End of(State value) {
        return ends.getOrDefault(value, End.NEVER);
    }

    /** Returns the states in which the key may look absent at this moment: absence itself, and the values that may have ended. */
    Set<State> absentBy(long moment) {
        Set<State> states = new HashSet<>(Set.of(State.ABSENT));
        ends.forEach((value, end) -> {
            if (end.earliest() <= moment) {
                states.add(value);
            }
        });
        return states;
    }
}
