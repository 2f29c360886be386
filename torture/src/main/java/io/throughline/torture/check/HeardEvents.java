package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Observations;
import io.throughline.torture.history.Operation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * While a key's owner is well, a listener hears each value that was written, and its last event matches the row. It hears the writes of
 * members once and in their order, except that a direct or unknown write can make it hear the row again. It never hears of a refused
 * write. It hears at most once that a value has expired. Immutable.
 */
public final class HeardEvents {

    /** An event gets this long to arrive, and a client to add its listener to a member again, in ns. */
    private static final long MARGIN = 5_000_000_000L;

    /** An owner publishes the row 6 s after a write with an unknown outcome, in ns. */
    private static final long CORRECTION = 6_000_000_000L + MARGIN;

    /** It may take this long if the shard is not well, because the owner then asks only every 30 s, in ns. */
    private static final long SLOW_CORRECTION = 60_000_000_000L;

    private final Map<String, Operation> writers = new LinkedHashMap<>();
    private final List<Operation> history;
    private final Ends ends;
    private final Circumstances circumstances;
    private final Disturbances disturbances;

    /** @param history of one key */
    public HeardEvents(List<Operation> history, Circumstances circumstances, Disturbances disturbances) {
        this.history = history;
        this.ends = new Ends(history);
        this.circumstances = circumstances;
        this.disturbances = disturbances;
        for (Operation operation : history) {
            if (UnknownWrites.mayHaveWritten(operation)) {
                valueOf(operation.action()).ifPresent(value -> writers.put(value, operation));
            }
        }
    }

    private static Optional<String> valueOf(Action action) {
        if (action instanceof Action.Put put) {
            return Optional.of(put.value());
        } else if (action instanceof Action.Swap swap) {
            return Optional.of(swap.value());
        }
        return action instanceof Action.ReplaceIfSame replace ? Optional.of(replace.value()) : Optional.empty();
    }

    /**
     * @param events of this key, in the order in which they were heard
     * @param until when the listener stopped
     */
    public Optional<Finding> violation(List<Observations.Event> events, long until) {
        Set<Operation> heard = new HashSet<>();
        Set<Operation> expired = new HashSet<>();
        Operation newest = null;
        for (Observations.Event event : events) {
            if (event.isRemoval()) {
                continue;
            }
            Operation write = writers.get(event.value());
            if (write == null) {
                String sentence = "A listener heard of %s, which no write has stored in key %s."
                        .formatted(Wording.value(event.value()), event.key());
                return Optional.of(Finding.stored(Kind.WRONG_EVENT, event.key(), sentence, List.of(), List.of()));
            }
            if (event.expired()) {
                if (!expired.add(write)
                        || event.at() < ends.of(State.of(event.value())).earliest()) {
                    return finding(write, "wrote a value whose expiry was announced twice, or before its time.");
                }
            } else if (!heard.add(write)) {
                if (disturbances.ownerWasWell(write.invoked(), event.at()) && !mayShowRow(event)) {
                    return finding(write, "was heard twice.");
                }
            } else if (newest == null || write.invoked() > newest.invoked()) {
                newest = write;
            } else if (isAcknowledgedByMember(write)
                    && write.completed() < newest.invoked()
                    && disturbances.ownerWasWell(write.invoked(), event.at())) {
                return finding(write, "was heard after the later " + Wording.named(newest) + ".");
            }
        }
        return writers.values().stream()
                .filter(write -> !heard.contains(write) && mustBeHeard(write, until))
                .findFirst()
                .flatMap(write -> finding(write, "was never heard, although the key's owner was well."));
    }

    /** Tells whether an owner may have published the row then, because a write had left the key's last event in doubt. */
    private boolean mayShowRow(Observations.Event event) {
        return history.stream()
                .filter(write -> UnknownWrites.mayHaveWritten(write)
                        && !(isAcknowledgedByMember(write)
                                && disturbances.allWasWell(write.invoked(), write.completed())))
                .anyMatch(write -> write.invoked() <= event.at()
                        && (event.at() <= write.completed() + CORRECTION
                                || !disturbances.allWasWell(write.invoked(), event.at())));
    }

    /**
     * Compares the last event with the row, unless the owner was in trouble since the last value that was surely written.
     *
     * @param row its final value, or null if the key has no entry
     */
    public Optional<Finding> lastEventViolation(List<Observations.Event> events, @Nullable String row, long until) {
        Optional<Operation> surelyWritten = writers.values().stream()
                .filter(write -> write.outcome() == AnswerKind.OK)
                .max(Comparator.comparingLong(Operation::invoked));
        if (surelyWritten.isEmpty() || !ends.areNone()) {
            return Optional.empty();
        }
        Operation write = surelyWritten.get();
        Observations.Event last = events.isEmpty() ? null : events.get(events.size() - 1);
        long ended = history.stream()
                .filter(UnknownWrites::mayHaveWritten)
                .mapToLong(Operation::completed)
                .max()
                .orElseThrow();
        long from = write.invoked() - MARGIN;
        long quiet = Math.max(ended, last == null ? ended : last.at());
        long due = quiet + (disturbances.allWasWell(from, quiet + CORRECTION) ? CORRECTION : SLOW_CORRECTION);
        String heard = last == null || last.isRemoval() ? null : last.value();
        if (Objects.equals(heard, row) || due > until || !disturbances.ownerWasWell(from, due)) {
            return Optional.empty();
        }
        return finding(
                write,
                "was followed by a last event with %s, but the row holds %s."
                        .formatted(Wording.value(heard), Wording.value(row)));
    }

    private boolean mustBeHeard(Operation write, long until) {
        if (write.call() == Call.PUT_ALL && !disturbances.allWasWell(write.invoked(), write.completed())) {
            // The error of a putAll can list a key as stored, and such a call only evicts its entries.
            return false;
        }
        long due = write.completed() + MARGIN;
        // The owner reads the row before it publishes a direct write.
        return (isAcknowledgedByMember(write)
                        || (write.outcome() == AnswerKind.OK && disturbances.allWasWell(write.invoked(), due)))
                && due <= until
                && disturbances.ownerWasWell(write.invoked() - MARGIN, due);
    }

    private boolean isAcknowledgedByMember(Operation write) {
        return write.outcome() == AnswerKind.OK
                && !bypassesMembers(write)
                && !circumstances.fellBack().test(write);
    }

    private static boolean bypassesMembers(Operation write) {
        return write.call() == Call.PUT_ALL_DIRECT
                || (write.kind().isResilientMap() && !(write.action() instanceof Action.Put));
    }

    private static Optional<Finding> finding(Operation write, String what) {
        return Optional.of(Finding.seen(
                Kind.WRONG_EVENT, write.key(), write, Wording.sentence(write) + " " + what, List.of(write)));
    }
}
