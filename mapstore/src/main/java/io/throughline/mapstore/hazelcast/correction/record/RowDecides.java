package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.ReadOnly;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import com.hazelcast.map.impl.MapEntries;
import com.hazelcast.map.impl.operation.EntryOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.MultipleEntryOperation;
import com.hazelcast.map.impl.operation.PartitionWideEntryOperation;
import com.hazelcast.map.impl.operation.PutIfAbsentOperation;
import com.hazelcast.map.impl.operation.RemoveIfSameOperation;
import com.hazelcast.map.impl.operation.ReplaceIfSameOperation;
import com.hazelcast.map.impl.operation.ReplaceOperation;
import com.hazelcast.map.impl.operation.steps.EntryOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.MultipleEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PartitionWideEntryOpSteps;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.spi.impl.operationservice.Operation;
import com.hazelcast.spi.impl.operationservice.OperationResponseHandler;
import io.throughline.mapstore.hazelcast.shared.ClearKeys;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.Conditions;
import io.throughline.mapstore.internal.KeyOutcomes;
import io.throughline.mapstore.table.Fingerprint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The route of a write that depends on what it reads, in a map that other programs write too. It loads its rows, decides on them, and
 * stores on the condition that they are unchanged. The keys whose rows have changed meanwhile get another round. Nothing of their
 * earlier round was stored or published. {@link TransactionRows} does the same for transactions, which cannot decide again.
 */
final class RowDecides implements Route {

    /** The operation holds up its partition's queue, so a row that changes all the time must not keep it for ever. */
    private static final int MOST_ROUNDS = 100;

    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final State state;
    private final Route usual;
    private final FreshRows rows;
    private final StoreArguments arguments;
    private final long begun = System.nanoTime();
    private final @Nullable Object givenValue;
    private final long givenTtl;

    /** These hold what the earlier rounds of an operation on several keys have finished. */
    private final MapEntries answers = new MapEntries(0);

    private final List<State> stored = new ArrayList<>();

    private @Nullable IMapOpStep first;
    private List<Data> changed = List.of();
    private int rounds;

    /** The fingerprint that the row must have in a round without a load. */
    private long assumed = Fingerprint.ANY;

    private RowDecides(State state, Route usual) {
        this.state = state;
        this.usual = usual;
        this.rows = new FreshRows(state);
        this.arguments = StoreArguments.of(state.getRecordStore().getMapContainer());
        this.givenValue = state.getNewValue();
        this.givenTtl = state.getTtl();
    }

    /** Must be called before the operation's first step, as {@link Backups#sending}. */
    static @Nullable Route around(@Nullable Route usual, State state) {
        boolean ofTransaction = TransactionRows.concern(state);
        if (!(ofTransaction || dependsOnValue(state))
                || !StoreArguments.of(state.getRecordStore().getMapContainer())
                        .store()
                        .hasOtherWriters()) {
            return usual;
        }
        Route others = usual == null ? step -> step : usual;
        if (ofTransaction) {
            return new TransactionRows(state, others);
        }
        RowDecides route = new RowDecides(state, others);
        route.explainFailures();
        return route;
    }

    private static boolean dependsOnValue(State state) {
        MapOperation operation = state.getOperation();
        if (operation instanceof EntryOperation
                || operation instanceof MultipleEntryOperation
                || operation instanceof PartitionWideEntryOperation) {
            return !(state.getEntryProcessor() instanceof ReadOnly || state.getEntryProcessor() instanceof ClearKeys);
        }
        return operation instanceof PutIfAbsentOperation
                || operation instanceof ReplaceOperation
                || operation instanceof ReplaceIfSameOperation
                || operation instanceof RemoveIfSameOperation;
    }

    /** The error of a later round says that nothing was stored, which is not true of the earlier ones. */
    @SuppressWarnings("unchecked") // Hazelcast returns the raw type.
    private void explainFailures() {
        OperationResponseHandler<Operation> caller = state.getOperation().getOperationResponseHandler();
        state.getOperation()
                .setOperationResponseHandler((operation, response) -> caller.sendResponse(
                        operation,
                        response instanceof Throwable failure && !stored.isEmpty()
                                ? new IndeterminateOperationStateException(KeyOutcomes.incomplete(
                                                "the call has stored " + stored.size()
                                                        + " key(s) of one partition, and has failed for those that another program had changed. Read the keys.",
                                                failure)
                                        .getMessage())
                                : response));
    }

    @Override
    public IMapOpStep inPlaceOf(IMapOpStep hazelcasts) {
        if (first == null) {
            first = hazelcasts;
            return firstRound(hazelcasts);
        }
        if (assumed != Fingerprint.ANY && hazelcasts == PutOpSteps.LOAD) {
            return round(allKeys()); // The entry has left memory.
        }
        IMapOpStep step = usual.inPlaceOf(hazelcasts);
        if (step == PutOpSteps.STORE || step == EntryOpSteps.STORE) {
            return storeOne(step, List.of(state), List.of());
        }
        if (step == RemoveIfSameOpSteps.DELETE || step == EntryOpSteps.DELETE) {
            return storeOne(step, List.of(), List.of(state));
        }
        if (step == MultipleEntryOpSteps.STORE_OR_DELETE) {
            return RoutedStep.waiting(
                    same -> store(state.getToStore(), state.getToRemove()), () -> step.nextStep(state));
        }
        if (step == MultipleEntryOpSteps.ON_STORE_OR_DELETE) {
            return RoutedStep.step(same -> endRound(), changed.isEmpty() ? UtilSteps.FINAL_STEP : round(changed));
        }
        return rows.inPlaceOf(step);
    }

    /** A replace that finds its expected text in memory needs no load, because the store compares that text with the row. */
    private IMapOpStep firstRound(IMapOpStep hazelcasts) {
        if (state.getOperation() instanceof ReplaceIfSameOperation
                && arguments.store().storesText()) {
            Record<?> record = GridRecordStore.of(state).getRecord(state.getKey());
            if (record != null
                    && isText(record.getValue())
                    && arguments.service().toData(record.getValue()).equals(state.getExpect())) {
                assumed = Fingerprint.of(arguments.value(record.getValue()));
                return usual.inPlaceOf(hazelcasts);
            }
        }
        return round(allKeys());
    }

    /** A putTransient may have left any type in memory, and what is thrown outside a step never reaches the caller. */
    private static boolean isText(Object value) {
        return value instanceof String
                || (value instanceof Data data && data.getType() == SerializationConstants.CONSTANT_TYPE_STRING);
    }

    private List<Data> allKeys() {
        if (state.getKey() != null) {
            return List.of(state.getKey());
        }
        if (state.getKeys() != null) {
            return state.getKeys().stream()
                    .filter(GridRecordStore.of(state)::isInPartition)
                    .toList();
        }
        List<Data> keys = new ArrayList<>();
        GridRecordStore.of(state).forEach((key, record) -> keys.add(key), false);
        return keys;
    }

    /** An executeOnEntries goes on as an executeOnKeys, with those of its entries that still exist. */
    private IMapOpStep round(List<Data> keys) {
        rounds++;
        assumed = Fingerprint.ANY;
        boolean ofEntries = state.getPredicate() != null || first == PartitionWideEntryOpSteps.PROCESS;
        return rows.load(
                keys,
                RoutedStep.step(
                        same -> {
                            changed = List.of();
                            state.setOldValue(null)
                                    .setNewValue(givenValue)
                                    .setTtl(givenTtl)
                                    .setChangeExpiryOnUpdate(true);
                            state.setRecordExistsInMemory(false);
                            state.setLoadedOldValueWithTtl(null);
                            state.setLoadedKeyAndOldValueWithTtlPairs(List.of());
                            state.setKeys(
                                    ofEntries ? keys.stream().filter(rows::has).toList() : keys);
                        },
                        state.getKey() == null ? MultipleEntryOpSteps.FIND_KEYS_TO_LOAD : first));
    }

    private IMapOpStep storeOne(IMapOpStep hazelcasts, List<State> puts, List<State> removals) {
        return RoutedStep.waiting(
                same -> store(puts, removals), () -> changed.isEmpty() ? hazelcasts.nextStep(state) : round(changed));
    }

    private void store(List<State> puts, List<State> removals) {
        Set<Object> keys = new HashSet<>();
        boolean last = rounds == MOST_ROUNDS || System.nanoTime() - begun > LONGEST_NANOS;
        ChangesTogether.store(
                state,
                puts,
                removals,
                new Conditions(assumed == Fingerprint.ANY ? rows::fingerprint : key -> assumed, last ? null : keys));
        changed = Stream.concat(puts.stream(), removals.stream())
                .map(State::getKey)
                .filter(key -> keys.contains(arguments.key(key)))
                .toList();
    }

    /** Brings the changes that were stored into memory. The backups get them at once, because the next round may fail. */
    private void endRound() {
        Set<Data> again = Set.copyOf(changed);
        state.setToStore(state.getToStore().stream()
                .filter(put -> !again.contains(put.getKey()))
                .toList());
        state.setToRemove(state.getToRemove().stream()
                .filter(removal -> !again.contains(removal.getKey()))
                .toList());
        MultipleEntryOpSteps.ON_STORE_OR_DELETE.runStep(state);
        ((MapEntries) state.getResult()).entries().forEach(answer -> answers.add(answer.getKey(), answer.getValue()));
        if (again.isEmpty()) {
            state.setResult(answers);
            // The answer waits for the backups of all rounds.
            state.setToStore(
                    Stream.concat(stored.stream(), state.getToStore().stream()).toList());
        } else {
            stored.addAll(state.getToStore());
            stored.addAll(state.getToRemove());
            Backups.send(state, Backups.copiesOf(Corrections.changedKeys(state), state.getRecordStore()));
        }
    }
}
