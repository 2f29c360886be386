package io.throughline.mapstore.feature.expiry;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.EntryView;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.EntryViews;
import com.hazelcast.map.impl.SimpleEntryView;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.GetEntryViewOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutIfAbsentOperation;
import com.hazelcast.map.impl.operation.ReplaceIfSameOperation;
import com.hazelcast.map.impl.operation.SetOperation;
import com.hazelcast.map.impl.operation.steps.DeleteOpSteps;
import com.hazelcast.map.impl.operation.steps.GetOpSteps;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.PutOpSteps;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.map.impl.tx.TxnSetOperation;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.hazelcast.shared.PlainOperations;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.WatchedEviction;
import io.throughline.mapstore.internal.CodedMessage;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.TimeToLive;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The steps that keep the answers and events of a plain map from depending on what is in memory. */
final class PlainRoute {

    private PlainRoute() {}

    static @Nullable Route around(@Nullable Route usual, State state) {
        Route own = of(state);
        return own == null ? usual : step -> own.inPlaceOf(usual == null ? step : usual.inPlaceOf(step));
    }

    private static @Nullable Route of(State state) {
        MapOperation operation = state.getOperation();
        if (operation instanceof SetOperation || operation instanceof TxnSetOperation) {
            return records(state).setsLoad() ? withOldValue(state) : null;
        }
        if (operation instanceof EvictOperation) {
            // An application's evict is another operation (PlainOperations).
            return step ->
                    step == UtilSteps.DIRECT_RUN_STEP ? RoutedStep.instead(step, PlainRoute::dropOutdatedCopy) : step;
        }
        if (operation instanceof PlainOperations.Evict && records(state).hasInterceptors()) {
            return withStoredValue(state);
        }
        if (operation instanceof PlainOperations.Delete) {
            return step -> step == RemoveOpSteps.LOAD ? unlessDamaged(step, DeleteOpSteps.DELETE, state) : step;
        }
        if (operation instanceof GetEntryViewOperation) {
            return step -> stepOfView(step, state);
        }
        if (operation instanceof PutIfAbsentOperation || operation instanceof ReplaceIfSameOperation) {
            // Without a store, these calls use an entry even if they leave it as it is.
            return once(
                    step -> step == UtilSteps.FINAL_STEP && state.isStopExecution(),
                    step -> RoutedStep.step(PlainRoute::useIfPresent, step));
        }
        if (operation instanceof GetAllOperation) {
            return once(step -> step == UtilSteps.FINAL_STEP, step -> RoutedStep.step(PlainRoute::useLoaded, step));
        }
        return null;
    }

    /** Returns a route that replaces only the first step that matches. */
    private static Route once(Predicate<IMapOpStep> matches, Route replacement) {
        AtomicBoolean done = new AtomicBoolean();
        return step -> matches.test(step) && !done.getAndSet(true) ? replacement.inPlaceOf(step) : step;
    }

    private static PlainRecordStore records(State state) {
        return (PlainRecordStore) state.getRecordStore();
    }

    /** A set does not load by itself, unless the map has interceptors. */
    private static Route withOldValue(State state) {
        Route loading = once(
                step -> step == PutOpSteps.PROCESS
                        && state.getOldValue() == null
                        && !records(state).hasInterceptors(),
                step -> unlessDamaged(PutOpSteps.LOAD, step, state));
        return step -> {
            if (step == PutOpSteps.STORE) {
                state.setEntryEventType(state.getOldValue() == null ? EntryEventType.ADDED : EntryEventType.UPDATED);
            }
            return loading.inPlaceOf(step);
        };
    }

    /** A set or a delete loads only for its event, and must stay the way to get rid of a damaged row. Such a row counts as absent. */
    private static IMapOpStep unlessDamaged(IMapOpStep load, IMapOpStep otherwise, State state) {
        AtomicBoolean damaged = new AtomicBoolean();
        return RoutedStep.waiting(
                () -> {
                    try {
                        load.runStep(state);
                    } catch (HazelcastException failure) {
                        if (CodedMessage.of(failure)
                                .filter(coded -> coded.code().equals(ErrorCode.ROW_DAMAGED.name()))
                                .isEmpty()) {
                            throw failure;
                        }
                        damaged.set(true);
                        records(state).rowsChanged(List.of(state.getKey()));
                    }
                },
                () -> damaged.get() ? otherwise : load.nextStep(state));
    }

    /** Hazelcast shows an evicted value to {@code interceptRemove}, but ignores the result. */
    private static Route withStoredValue(State state) {
        AtomicReference<@Nullable Object> stored = new AtomicReference<>();
        return step -> {
            if (step == RemoveOpSteps.READ) {
                return RoutedStep.instead(step, same -> {
                    step.runStep(state);
                    Record<?> record = records(state).getRecord(state.getKey());
                    stored.set(record == null ? null : record.getValue());
                });
            }
            if (step == RemoveOpSteps.DELETE) {
                stored.compareAndSet(null, state.getOldValue());
            } else if (step == RemoveOpSteps.ON_DELETE) {
                state.setOldValue(stored.get());
            }
            return step;
        };
    }

    private static void dropOutdatedCopy(State state) {
        dropCopy(state);
        if (state.getOperation() instanceof WatchedEviction watched) {
            watched.copyDropped();
        }
        records(state).rowsChanged(List.of(state.getKey()));
    }

    /** The event journal records this as an eviction, and not as a removal. */
    private static void dropCopy(State state) {
        Record<?> record = records(state).getRecord(state.getKey());
        if (record != null) {
            records(state).removeOrEvictEntry(state.getKey(), record, true, false);
        }
        records(state).invalidateNearCaches(state.getKey());
    }

    private static void useIfPresent(State state) {
        Record<?> record = records(state).getRecord(state.getKey());
        if (record != null) {
            records(state).accessRecord(state.getKey(), record, state.getNow());
        }
    }

    private static void useLoaded(State state) {
        List<?> keysAndRows = state.loadedKeyAndOldValueWithTtlPairs();
        for (int index = 0; index < keysAndRows.size(); index += 2) {
            records(state).used((Data) keysAndRows.get(index), state.getNow());
        }
    }

    /** A view takes the steps of a get, except the last one, which would use the entry. */
    private static IMapOpStep stepOfView(IMapOpStep step, State state) {
        if (step == UtilSteps.DIRECT_RUN_STEP) {
            return RoutedStep.step(
                    same -> {
                        ExactExpiry.Times times = records(state).times(state.getKey());
                        if (times != null && times.lifetime() == null) {
                            dropCopy(state);
                        }
                    },
                    GetOpSteps.READ);
        }
        return step == GetOpSteps.RESPONSE
                ? RoutedStep.step(same -> state.getOperation().sendResponse(view(state)), null)
                : step;
    }

    private static @Nullable EntryView<Data, Data> view(State state) {
        @SuppressWarnings("unchecked") // Only the record's statistics are read.
        Record<Data> record = records(state).getRecord(state.getKey());
        ExactExpiry.Times times = records(state).times(state.getKey());
        Lifetime lifetime = times == null ? null : times.lifetime();
        if (record == null || times == null || lifetime == null) {
            return null;
        }
        SimpleEntryView<Data, Data> view = (SimpleEntryView<Data, Data>) EntryViews.createSimpleEntryView(
                state.getKey(),
                state.getOperation().getNodeEngine().toData(record.getValue()),
                record,
                ExpiryMetadata.NULL);
        if (!lifetime.equals(Lifetime.ENDLESS)) {
            view.setLastUpdateTime(times.written());
        }
        return view.withTtl(inView(lifetime.ttlMillis()))
                .withMaxIdle(inView(lifetime.maxIdleMillis()))
                .withExpirationTime(times.rowEnd());
    }

    /** Hazelcast keeps whole seconds in an int, and at least one ({@code ExpirationTimeSetter}). */
    private static long inView(long millis) {
        long seconds = Math.max(1, millis / 1_000);
        return millis == TimeToLive.NONE || seconds >= Integer.MAX_VALUE ? Long.MAX_VALUE : seconds * 1_000;
    }
}
