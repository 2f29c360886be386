package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.core.EntryView;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.EntryViews;
import com.hazelcast.map.impl.SimpleEntryView;
import com.hazelcast.map.impl.operation.EvictOperation;
import com.hazelcast.map.impl.operation.GetAllOperation;
import com.hazelcast.map.impl.operation.GetEntryViewOperation;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.PutAllOperation;
import com.hazelcast.map.impl.operation.PutIfAbsentOperation;
import com.hazelcast.map.impl.operation.PutTransientOperation;
import com.hazelcast.map.impl.operation.ReplaceIfSameOperation;
import com.hazelcast.map.impl.operation.SetOperation;
import com.hazelcast.map.impl.operation.SetTtlOperation;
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
import io.throughline.mapstore.hazelcast.access.CopyEviction;
import io.throughline.mapstore.hazelcast.correction.record.StoreStep;
import io.throughline.mapstore.hazelcast.shared.EvictAllOperations;
import io.throughline.mapstore.hazelcast.shared.PlainOperations;
import io.throughline.mapstore.hazelcast.shared.RoutedStep;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.TimeToLive;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The steps that keep the answers and events of a map from depending on what is in memory. */
final class EntryRoute {

    private EntryRoute() {}

    static @Nullable Route around(@Nullable Route usual, State state) {
        records(state).correctQueryCaches(state);
        Route own = of(state);
        return own == null ? usual : step -> own.inPlaceOf(usual == null ? step : usual.inPlaceOf(step));
    }

    /**
     * A query cache with a predicate needs the old value to drop an entry, and the events of a delete and a setAll have none. The value of a
     * putTransient leaves memory without an event.
     */
    static List<Data> misleadsQueryCaches(State state) {
        MapOperation operation = state.getOperation();
        if (operation instanceof PlainOperations.Delete || operation instanceof PutTransientOperation) {
            return List.of(state.getKey());
        }
        return operation instanceof PutAllOperation && !state.isTriggerMapLoader()
                ? state.getMapEntries().entries().stream()
                        .map(Map.Entry::getKey)
                        .toList()
                : List.of();
    }

    private static @Nullable Route of(State state) {
        MapOperation operation = state.getOperation();
        if (operation instanceof SetOperation || operation instanceof TxnSetOperation) {
            return records(state).setsLoad() ? withOldValue(state) : null;
        }
        if (operation instanceof EvictOperation) {
            // This only drops a copy. On a plain map, an application's evict is another operation.
            return afterRun(List.of(state.getKey()));
        }
        if (operation instanceof EvictAllOperations.Copies) {
            return afterRun(null);
        }
        if (operation instanceof SetTtlOperation && !records(state).rowsExpire()) {
            return once(
                    step -> true,
                    step -> RoutedStep.step(
                            same -> records(state).storeEnd(state.getKey(), state.getTtl(), state.getMaxIdle()), step));
        }
        if (operation instanceof PutTransientOperation
                && records(state).copies().keepsCopies()) {
            return step -> RoutedStep.step(EntryRoute::refuseTransient, null);
        }
        if (operation instanceof PlainOperations.Evict && records(state).hasInterceptors()) {
            return withStoredValue(state);
        }
        if (operation instanceof PlainOperations.Delete) {
            return step -> step == RemoveOpSteps.LOAD ? deleteAfterMiss(state) : step;
        }
        if (operation instanceof GetEntryViewOperation && operation.getThreadId() != CopyEviction.THREAD_ID) {
            return step -> stepOfView(step, state);
        }
        if (operation instanceof PutIfAbsentOperation || operation instanceof ReplaceIfSameOperation) {
            // Without a store, these calls use an entry even if they leave it as it is.
            return once(
                    step -> step == UtilSteps.FINAL_STEP && state.isStopExecution(),
                    step -> RoutedStep.step(EntryRoute::useIfPresent, step));
        }
        if (operation instanceof GetAllOperation && records(state).rowsExpire()) {
            return once(step -> step == UtilSteps.FINAL_STEP, step -> RoutedStep.step(EntryRoute::useLoaded, step));
        }
        return null;
    }

    /** Returns a route that replaces only the first step that matches. */
    private static Route once(Predicate<IMapOpStep> matches, Route replacement) {
        AtomicBoolean done = new AtomicBoolean();
        return step -> matches.test(step) && !done.getAndSet(true) ? replacement.inPlaceOf(step) : step;
    }

    private static EntryRecordStore records(State state) {
        return (EntryRecordStore) state.getRecordStore();
    }

    /**
     * A delete is stored even if it finds no row, so that no earlier write with an unknown outcome can appear after it. Interceptors need
     * the old value, and the batches of a user's table do not look for it.
     */
    private static IMapOpStep deleteAfterMiss(State state) {
        EntryRecordStore records = records(state);
        return records.hasInterceptors()
                        || StoreArguments.of(records.getMapContainer()).store().readsBack()
                ? new LoadForEvent(RemoveOpSteps.DELETE, DeleteOpSteps.DELETE)
                : StoreStep.ofUncachedDelete(state);
    }

    /** A set does not load by itself, unless the map has interceptors. */
    private static Route withOldValue(State state) {
        Route loading = once(
                step -> step == PutOpSteps.PROCESS
                        && state.getOldValue() == null
                        && !records(state).hasInterceptors(),
                step -> new LoadForEvent(step, step));
        return step -> {
            if (step == PutOpSteps.STORE) {
                state.setEntryEventType(state.getOldValue() == null ? EntryEventType.ADDED : EntryEventType.UPDATED);
            }
            return loading.inPlaceOf(step);
        };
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

    /**
     * Copies are dropped because their rows may have changed, which query caches must learn too.
     *
     * @param keys null for all keys of the partition
     */
    private static Route afterRun(@Nullable List<Data> keys) {
        return step -> step != UtilSteps.DIRECT_RUN_STEP
                ? step
                : RoutedStep.instead(step, state -> {
                    step.runStep(state);
                    records(state).rowsChanged(keys);
                });
    }

    private static void refuseTransient(State state) {
        throw new UnsupportedOperationException(
                "Map '" + state.getOperation().getName()
                        + "' refuses putTransient, because it has keep-for and would serve that value in place of the row's. Use set.");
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
                        CopyExpiry.Times times = records(state).copies().times(state.getKey());
                        if (records(state).rowsExpire() && times != null && times.lifetime() == null) {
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
        if (record == null) {
            return null;
        }
        SimpleEntryView<Data, Data> view = (SimpleEntryView<Data, Data>) EntryViews.createSimpleEntryView(
                state.getKey(),
                state.getOperation().getNodeEngine().toData(record.getValue()),
                record,
                ExpiryMetadata.NULL);
        CopyExpiry.Times times = records(state).copies().times(state.getKey());
        Lifetime lifetime = times == null ? null : times.lifetime();
        if (times == null || lifetime == null) {
            return view.withTtl(Long.MAX_VALUE).withMaxIdle(Long.MAX_VALUE).withExpirationTime(Long.MAX_VALUE);
        }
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
