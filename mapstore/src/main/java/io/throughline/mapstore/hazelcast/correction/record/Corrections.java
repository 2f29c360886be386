package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.ClearOperation;
import com.hazelcast.map.impl.operation.DeleteOperation;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MergeOperation;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.map.impl.operation.PartitionWideEntryOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.operation.SetTtlOperation;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.tx.TxnDeleteOperation;
import com.hazelcast.map.impl.tx.TxnLockAndGetOperation;
import com.hazelcast.map.impl.tx.TxnSetOperation;
import io.throughline.mapstore.hazelcast.correction.index.TypedPredicates;
import io.throughline.mapstore.hazelcast.shared.ClearKeys;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the corrections that an operation needs.
 *
 * <p>For a map with a store, Hazelcast 5.7.0 splits each operation into steps and runs the operations of one partition from a queue.
 * Its steps assume that nothing happens between them, and that memory holds the whole map. Neither is true here: entries expire and
 * locks are taken while a step waits for its shard, and owner and backups hold different keys. The package's comment goes through
 * every operation. Gets need no correction, and run Hazelcast's steps as they are.
 *
 * <p>Everything here runs on the partition thread.
 */
final class Corrections {

    private Corrections() {}

    /** Returns the first step of an operation whose turn has come. */
    static Step<?> firstStep(Step<?> hazelcasts, State state) {
        GridRecordStore records = GridRecordStore.of(state);
        PartitionKeys.narrow(state);
        records.turnBegins(state.getNow());
        CallTimeouts.renew(state.getOperation());
        Step<?> aside = records.heldCalls().setAside(hazelcasts, state);
        if (aside != null) {
            return aside;
        }
        Route corrected = records.route(routeOf(state), state);
        Route route = RowDecides.around(InterceptorRoute.after(corrected, state), state);
        // The route is chosen first, because that makes a refused commit release its lock.
        Step<?> refusal = ServiceCheck.refusal(hazelcasts, state);
        if (refusal != null) {
            return refusal;
        }
        Step<?> routed =
                records.lockedRows().before(route == null ? hazelcasts : RoutedStep.of(hazelcasts, route), state);
        Runnable wait = records.waitOf(state);
        Step<?> first = wait == null ? routed : RoutedStep.waiting(wait, () -> routed);
        // An operation without steps of its own, such as evict, never reaches the store.
        if (hazelcasts == UtilSteps.DIRECT_RUN_STEP) {
            return first;
        }
        // A write that has shared a commit does not take the ordinary step, so it ends before the partition migrates.
        RuntimeException migration = records.refusalBeforeMigration(state.getOperation());
        Step<?> ordinary = migration == null
                ? InputCheck.before(TypedPredicates.before(first, state), state)
                : RoutedStep.step(same -> same.setThrowable(migration), null);
        return records.shortcut().firstStep(state, ordinary, corrected == null ? step -> step : corrected);
    }

    private static @Nullable Route routeOf(State state) {
        MapOperation operation = state.getOperation();
        if (PartitionEviction.isAskedBy(operation)) {
            return PartitionEviction.routeOf(state);
        }
        if (operation instanceof DeleteOperation || operation instanceof EvictOperation) {
            // Hazelcast tells the backups only if the owner had the entry.
            Route copies = copying(state, end -> List.of(end.getKey()), step -> step);
            if (operation instanceof EvictOperation) {
                return copies;
            }
            Route once = AtMostOnce.of(state);
            return step -> copies.inPlaceOf(once.inPlaceOf(step));
        }
        if (operation instanceof PutAllOperation) {
            return copying(state, Corrections::keysOfEntries, AtMostOnce.around(OverwrittenValues.of(state), state));
        }
        if (operation instanceof TxnSetOperation || operation instanceof TxnDeleteOperation) {
            return AtMostOnce.around(
                    GridRecordStore.of(state).transactionLocks().routeOfCommit(state), state);
        }
        if (AtMostOnce.putsOrRemoves(operation)) {
            return AtMostOnce.of(state);
        }
        if (operation instanceof EntryOperation) {
            return copying(state, Corrections::keyIfChanged, AtMostOnce.of(state));
        }
        if (state.getEntryProcessor() instanceof ClearKeys) {
            return copying(state, Clearing::keys, AtMostOnce.around(step -> Clearing.inPlaceOf(step, state), state));
        }
        if (operation instanceof MultipleEntryOperation || operation instanceof PartitionWideEntryOperation) {
            return copying(state, Corrections::changedKeys, AtMostOnce.around(new HeldValues(), state));
        }
        if (operation instanceof SetTtlOperation) {
            return copying(state, end -> List.of(end.getKey()), AtMostOnce.around(Corrections::stepOfSetTtl, state));
        }
        if (operation instanceof LocalOperation local) {
            return copying(state, end -> local.keys(), step -> step);
        }
        if (operation instanceof ClearOperation) {
            return Backups.sending(state, Backups::ofOperation, AtMostOnce.of(state));
        }
        if (operation instanceof MergeOperation) {
            return step -> RoutedStep.step(Corrections::refuseMerge, null);
        }
        if (operation instanceof TxnLockAndGetOperation) {
            return GridRecordStore.of(state).transactionLocks().routeOfLock(state);
        }
        return null;
    }

    /** Ends a route by giving the backups what the owner now holds for some keys. */
    private static Route copying(State state, Function<State, List<Data>> keys, Route route) {
        return Backups.sending(state, end -> Backups.copiesOf(keys.apply(end), end.getRecordStore()), route);
    }

    /**
     * Hazelcast's setTtl stores the value that is in memory, over anything that SQL or a fallback has written since. This one loads
     * the row and stores nothing. It must load, because only a value that has just been read or written may begin a new time to live
     * (docs/internals/write-path.md#memory-has-a-lease).
     */
    private static IMapOpStep stepOfSetTtl(IMapOpStep step) {
        if (step == PutOpSteps.READ) {
            return RoutedStep.step(Corrections::forgetEntry, PutOpSteps.LOAD);
        }
        // The step before has let interceptors change the value, as if it were about to be stored.
        return step == PutOpSteps.STORE
                ? RoutedStep.step(state -> state.setNewValue(state.getOldValue()), PutOpSteps.ON_STORE)
                : step;
    }

    /** A grid discards entries after a split, so only a client's putAllWithMetadata merges. Hazelcast would not store its entries. */
    private static void refuseMerge(State state) {
        throw new UnsupportedOperationException("Map '" + state.getOperation().getName()
                + "' refuses putAllWithMetadata, because its entries would stay in memory only. Use putAll.");
    }

    /** The row stays, so the event journal must record an eviction and not a removal. */
    private static void forgetEntry(State state) {
        GridRecordStore records = GridRecordStore.of(state);
        Record<?> record = records.getRecord(state.getKey());
        if (record != null) {
            records.removeOrEvictEntry(state.getKey(), record, true, false);
        }
        state.getOperation().invalidateNearCache(state.getKey());
    }

    static List<Data> keysOfEntries(State state) {
        return state.getMapEntries().entries().stream().map(Map.Entry::getKey).toList();
    }

    private static List<Data> keyIfChanged(State state) {
        return state.getOperator().getEventType() == null ? List.of() : List.of(state.getKey());
    }

    static List<Data> changedKeys(State state) {
        return Stream.concat(state.getToStore().stream(), state.getToRemove().stream())
                .map(State::getKey)
                .toList();
    }
}
