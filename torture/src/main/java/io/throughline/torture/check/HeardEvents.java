package io.throughline.torture.check;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Observations;
import io.throughline.torture.history.Operation;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A listener hears each value that a member has written once, and in the order of the writes, unless the key's owner is in trouble. It never
 * hears of a refused write or of a write that only the shard has seen. It hears at most once that a value has expired. Immutable.
 */
public final class HeardEvents {

    /** An event gets this long to arrive, and a client to add its listener to a member again, in ns. */
    private static final long MARGIN = 5_000_000_000L;

    private final Map<String, Operation> writers = new LinkedHashMap<>();
    private final Ends ends;
    private final Circumstances circumstances;
    private final Disturbances disturbances;

    /** @param history of one key */
    public HeardEvents(List<Operation> history, Circumstances circumstances, Disturbances disturbances) {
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
            } else if (bypassesMembers(write)) {
                return finding(write, "went straight to the shard, but a listener heard of it.");
            } else if (!heard.add(write) && disturbances.ownerWasWell(write.invoked(), event.at())) {
                return finding(write, "was heard twice.");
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

    private boolean mustBeHeard(Operation write, long until) {
        if (write.call() == Call.PUT_ALL && !disturbances.allWasWell(write.invoked(), write.completed())) {
            // The error of a putAll can list a key as stored, and such a call only evicts its entries.
            return false;
        }
        long due = write.completed() + MARGIN;
        return isAcknowledgedByMember(write)
                && due <= until
                && disturbances.ownerWasWell(write.invoked() - MARGIN, due);
    }

    /** A put that has fallen back may be heard or not, because its attempt may have been stored. */
    private boolean isAcknowledgedByMember(Operation write) {
        return write.outcome() == AnswerKind.OK
                && !bypassesMembers(write)
                && !circumstances.fellBack().test(write);
    }

    private static boolean bypassesMembers(Operation write) {
        return write.call() == Call.PUT_ALL_DIRECT
                || (write.kind().isResilientMap() && write.action() instanceof Action.ReplaceIfSame);
    }

    private static Optional<Finding> finding(Operation write, String what) {
        return Optional.of(Finding.seen(
                Kind.WRONG_EVENT, write.key(), write, Wording.sentence(write) + " " + what, List.of(write)));
    }
}
