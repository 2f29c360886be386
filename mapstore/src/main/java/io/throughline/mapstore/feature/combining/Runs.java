package io.throughline.mapstore.feature.combining;

import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutOperation;
import com.hazelcast.map.impl.operation.SetOperation;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.config.Patch;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.store.MemberCore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Decides when a {@link Run} begins, and recognizes its calls when their turn comes. All partition threads of a member share it. */
final class Runs implements GridRecordStore.Shortcut {

    private static final int MOST_CALLS = 256;

    /** While partitions move, the partition table changes many times a second. */
    private static final long SETTLED_AFTER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record PartitionTable(long stamp, long settledAt) {}

    private final MemberCore core;
    private final NestedCalls nestedCalls = new NestedCalls();
    private final boolean takesPuts;
    private final boolean takesProcessors;

    /** They are not kept in their record store, because a migration can replace that during the commit. */
    private final Map<MapOperation, QueuedCall> followers = new ConcurrentHashMap<>();

    private volatile @Nullable PartitionTable lastSeen;

    Runs(MemberCore core) {
        this.core = core;
        this.takesPuts = !core.config().switchedOff().contains(Patch.COMBINED_WRITES);
        this.takesProcessors = !core.config().switchedOff().contains(Patch.COMBINED_PROCESSORS);
    }

    @Override
    public Step<?> firstStep(State state, Step<?> ordinary, Route route) {
        MapOperation operation = state.getOperation();
        QueuedCall follower = followers.remove(operation);
        if (follower != null && !follower.row().allowsNewRun()) {
            follower.guardAnswer();
            return follower.firstStep(ordinary, route);
        }
        GridRecordStore records = (GridRecordStore) state.getRecordStore();
        if (records.getOffloadedOperations().size() < 2 || !takesWrite(operation)) {
            return ordinary;
        }
        Run run = new Run(core, records, nestedCalls, followers, state.getNow());
        if (!run.isAllowed()) {
            return ordinary;
        }
        // The queue is copied, because a processor may add to it.
        List<MapOperation> queued = records.getOffloadedOperations().stream()
                .limit(MOST_CALLS)
                .takeWhile(
                        next -> (takesWrite(next) || QueuedCall.isGet(next)) && isUndecided(next) && run.admits(next))
                .toList();
        if (queued.stream().skip(1).allMatch(QueuedCall::isGet)) {
            return ordinary;
        }
        return run.begin(queued, ordinary, route);
    }

    /** When one key of a run begins again, the calls of its other keys still wait for their turns. */
    private boolean isUndecided(MapOperation operation) {
        QueuedCall follower = followers.get(operation);
        return follower == null || follower.row().allowsNewRun();
    }

    private boolean takesWrite(MapOperation operation) {
        return operation instanceof EntryOperation
                ? takesProcessors && partitionsAreSettled()
                : takesPuts && (operation instanceof SetOperation || operation instanceof PutOperation);
    }

    /** A migration that stops waiting for a slow commit leaves all its processors unknown, so they then commit one at a time. */
    private boolean partitionsAreSettled() {
        long stamp = core.member().engine().getPartitionService().getPartitionStateStamp();
        long now = System.nanoTime();
        PartitionTable table = lastSeen;
        if (table == null || table.stamp() != stamp) {
            table = new PartitionTable(stamp, table == null ? now : now + SETTLED_AFTER_NANOS);
            lastSeen = table;
        }
        return now - table.settledAt() >= 0;
    }
}
