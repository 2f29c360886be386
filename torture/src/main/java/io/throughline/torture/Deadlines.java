package io.throughline.torture;

import io.throughline.torture.check.Circumstances;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Spans;
import io.throughline.torture.workload.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Tells by when the work that no client waits for is over: the eviction after a direct write, and a stock client's write that has failed.
 * Each gets some time in which nothing is in its way. What is in the way is known from the faults, and also from the calls that were slow,
 * so that a busy machine moves the deadlines. Times are in ns. Not thread-safe.
 */
final class Deadlines {

    /** A client sends an eviction again 1.2 s after it has failed. */
    private static final long EVICTION = 2_000_000_000L;

    /** The promised 5 s, and 2 s for the lease that a member may still hold when the clients see it leave. */
    private static final long CUTOFF = 7_000_000_000L;

    private static final long SLOW = 1_000_000_000L;

    /** The members give back the locks of a client that has gone after a minute, and a lease is shorter. */
    private static final long LOCK_LEFT_BEHIND = 90_000_000_000L;

    private final Troubles troubles;
    private final Map<Integer, Spans> slowPartitions = new HashMap<>();
    private final Map<String, Spans> locks = new HashMap<>();

    /** Reads were slow or failed, although no fault had struck their keys. The machine was busy, or the members had no majority. */
    private final Spans slowGrid = new Spans();

    /** Nobody sees which members the Python client lists. If it follows one that is struck, it may not reach the others. */
    private final Spans struckMembers = new Spans();

    Deadlines(List<Operation> operations, Troubles troubles) {
        this.troubles = troubles;
        for (Operation operation : operations) {
            boolean slow = operation.completed() - operation.invoked() >= SLOW;
            boolean unknown = operation.outcome() == AnswerKind.UNKNOWN;
            if (slow && !operation.call().readsWholeMap()) {
                slowPartition(operation).add(operation.invoked(), operation.completed());
            }
            if ((slow || unknown) && isUndisturbedGet(operation)) {
                slowGrid.add(operation.invoked(), operation.completed());
            }
            if (unknown && operation.call().locks()) {
                locksOf(operation.key()).add(operation.invoked(), operation.completed() + LOCK_LEFT_BEHIND);
            }
        }
        troubles.harms().stream()
                .filter(Harm::isOfMember)
                .forEach(harm -> struckMembers.add(harm.begun(), harm.ended()));
    }

    private boolean isUndisturbedGet(Operation operation) {
        return operation.call() == Call.SINGLE
                && operation.action() instanceof Action.Get
                && !Workload.ofKey(operation.key()).isGrouped()
                && !troubles.shardUnwell(operation)
                && faultsOf(operation).noneMatch(spans -> spans.overlap(operation));
    }

    private Stream<Spans> faultsOf(Operation operation) {
        Troubles.OfKey key = troubles.of(operation);
        return Stream.of(key.ownerStruck, key.moved, key.shardUnwell, key.shardSlow);
    }

    private Spans slowPartition(Operation operation) {
        return slowPartitions.computeIfAbsent(troubles.of(operation).partition, partition -> new Spans());
    }

    private Spans locksOf(String key) {
        return locks.computeIfAbsent(key, first -> {
            Spans spans = new Spans();
            troubles.harms().stream()
                    .filter(harm -> harm.type() == Harm.Type.LOCK && harm.strikes(key))
                    .forEach(harm -> spans.add(harm.begun(), harm.ended() + LOCK_LEFT_BEHIND));
            return spans;
        });
    }

    /** An eviction may miss the backups, so it proves nothing if one of them is promoted before its copy has expired. */
    long evicted(Operation write) {
        Troubles.OfKey key = troubles.of(write);
        long copiesEnd = Math.max(
                write.completed() + Judgement.STALENESS,
                key.clockShifted.endOfLastBegunBy(write.completed() + Judgement.STALENESS));
        if (key.ownerChanged.overlap(write.invoked(), copiesEnd)) {
            return Circumstances.NEVER;
        }
        List<Spans> inTheWay = new ArrayList<>(List.of(slowGrid, slowPartition(write)));
        faultsOf(write).forEach(inTheWay::add);
        if (write.kind() == ClientKind.PYTHON) {
            inTheWay.add(struckMembers);
        }
        return Spans.endOfGap(inTheWay, write.completed(), EVICTION);
    }

    /**
     * A client sends a call on one key to the key's owner, unless it has no connection to it. That can happen if a member is struck, or if
     * the whole machine stands still. The client of {@code late-connection} waits for its new connection.
     */
    boolean rerouted(Operation failed, Operation later) {
        Troubles.OfKey key = troubles.of(failed);
        return failed.kind() == ClientKind.EMBEDDED
                || failed.call().locks()
                || Troubles.goesThroughAnyMember(failed.call())
                || Stream.of(struckMembers, slowGrid, key.ownerStruck, key.moved, locksOf(failed.key()))
                        .anyMatch(spans -> spans.overlap(failed.invoked(), later.completed()));
    }

    /**
     * A write has a cutoff, which counts from its member's report of the failure or from that member's expulsion, whatever the shard does.
     * A call with several keys can fail before all its writes have.
     */
    long lastArrival(Operation write) {
        OptionalLong replaced = ownerReplaced(write);
        if (write.call() == Call.PUT_ALL || (replaced.isEmpty() && rerouted(write, write))) {
            return Circumstances.NEVER;
        }
        return Math.max(write.completed(), replaced.orElse(0)) + CUTOFF;
    }

    private OptionalLong ownerReplaced(Operation write) {
        List<Harm> ofMembers =
                troubles.harmsDuring(write).filter(Harm::isOfMember).toList();
        return ofMembers.size() == 1
                        && !Troubles.goesThroughAnyMember(write.call())
                        && write.kind() != ClientKind.EMBEDDED
                ? troubles.ownerReplaced(write, ofMembers.get(0))
                : OptionalLong.empty();
    }

    /** The write lives on in its member until that member is replaced, or until it has worked off its queue. The shard then has to follow. */
    long abandoned(Operation write) {
        Troubles.OfKey key = troubles.of(write);
        OptionalLong replaced = ownerReplaced(write);
        List<Spans> inTheWay =
                new ArrayList<>(List.of(slowGrid, slowPartition(write), locksOf(write.key()), key.shardUnwell));
        if (replaced.isEmpty()) {
            faultsOf(write).forEach(inTheWay::add);
        }
        long over = replaced.orElseGet(() -> struckMembers.endOfLastBegunBy(write.completed()));
        return Spans.endOfGap(inTheWay, Math.max(write.completed(), over), Troubles.MARGIN);
    }
}
