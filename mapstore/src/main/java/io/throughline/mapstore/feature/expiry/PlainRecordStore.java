package io.throughline.mapstore.feature.expiry;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryReason;
import com.hazelcast.spi.impl.eventservice.EventRegistration;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.hook.ContextHook.MapPartition;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.store.EndingValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The record store of a map with {@code semantics: plain}. The map's own time to live and max-idle time belong to the rows, and nobody
 * hears of a copy that enters or leaves memory.
 *
 * <p>A read of an entry with a max-idle time asks {@link Renewals} to move the row's end, and does not wait for that. If the old end is
 * near, the key's next operations wait instead ({@link RenewalWait}), so they cannot find the row expired.
 */
@SuppressWarnings("rawtypes") // as Hazelcast's
final class PlainRecordStore extends ExpiringRecordStore {

    /** The part of a loaded row for which Hazelcast's tuple has no room. */
    record LoadedLife(Lifetime lifetime, long written) {}

    private static final LoadedLife ENDLESS = new LoadedLife(Lifetime.ENDLESS, 0);

    private final Function<Object, CompletableFuture<?>> renew;
    private final Map<Object, LoadedLife> loadedLives;
    private final Lifetime ofMap;

    /** @param end when the row ends without this renewal */
    private record Renewal(CompletableFuture<?> written, long end) {}

    private final Map<Data, Renewal> renewing = new HashMap<>();

    /**
     * @param renew takes a key as the store does
     * @param loadedLives is thread-safe, and holds its keys weakly and by identity
     */
    PlainRecordStore(
            MapPartition place, Function<Object, CompletableFuture<?>> renew, Map<Object, LoadedLife> loadedLives) {
        super(place);
        this.renew = renew;
        this.loadedLives = loadedLives;
        this.ofMap = lifetimeOf(place.map().getMapConfig());
    }

    static Lifetime lifetimeOf(MapConfig map) {
        return new Lifetime(
                        TimeUnit.SECONDS.toMillis(map.getTimeToLiveSeconds()),
                        TimeUnit.SECONDS.toMillis(map.getMaxIdleSeconds()))
                .or(Lifetime.ENDLESS);
    }

    @Override
    protected @Nullable Route route(@Nullable Route usual, State state) {
        return PlainRoute.around(ExpiryRoute.ofWrites(usual, state), state);
    }

    @Override
    protected @Nullable Runnable waitOf(State call) {
        return RenewalWait.of(call);
    }

    @Override
    public boolean holdsBack(State call) {
        return waitOf(call) != null;
    }

    @Override
    Lifetime lifetime(long ttl, long maxIdle) {
        return ttl < 0 && maxIdle < 0 ? ofMap : new Lifetime(ttl, maxIdle).or(ofMap);
    }

    @Override
    long copyTtl() {
        return GridMapConfig.PLAIN_COPY_TTL.toMillis();
    }

    @Override
    public @Nullable BiTuple<Object, Long> getOldValueWithTtlTupleOrNull(@Nullable Object loaded, long now) {
        BiTuple<Object, Long> tuple = super.getOldValueWithTtlTupleOrNull(loaded, now);
        if (tuple != null && loaded instanceof EndingValue row) {
            loadedLives.put(tuple, new LoadedLife(row.lifetime().or(ofMap), row.written()));
        }
        return tuple;
    }

    /** Unlike Hazelcast's, this tells neither listeners nor query caches. */
    @Override
    public Record onLoadRecord(Data key, BiTuple<Object, Long> loaded, boolean backup, Address caller, long now) {
        Record record = createRecord(key, loaded.element1, now);
        putMemory(record, key, null, Record.UNSET, Record.UNSET, Record.UNSET, now, EntryEventType.LOADED, false);
        LoadedLife life = Objects.requireNonNullElse(loadedLives.remove(loaded), ENDLESS);
        // The second end is the earlier one in a row that has not got its map's lifetime yet.
        long end = Math.min(loaded.element2, life.lifetime().end(life.written(), now));
        rowLives(key, life.lifetime(), life.written(), Math.max(end, now + 1));
        evictEntries(key);
        return record;
    }

    @Override
    public Map<Data, Object> putAndGetLoadedEntries(List keysAndLoaded, Address caller) {
        return putEachLoaded(keysAndLoaded, caller);
    }

    @Override
    public void accessRecord(Data key, Record record, long now) {
        super.accessRecord(key, record, now);
        used(key, now);
    }

    /** A get that an entry processor calls runs without steps, and Hazelcast then uses only an entry that was in memory. */
    @Override
    public @Nullable Object get(Data key, boolean backup, Address caller, boolean touch) {
        Object value = super.get(key, backup, caller, touch);
        if (touch && !backup && getRecord(key) != null) {
            used(key, getNow());
        }
        return value;
    }

    /** Lets an entry's idle time begin anew. */
    void used(Data key, long now) {
        if (isLoadingAhead()) {
            return;
        }
        ExactExpiry.Times times = times(key);
        long end = times == null ? now : times.rowEnd();
        if (times == null || times.renewsRow(now)) {
            CompletableFuture<?> written =
                    renew.apply(StoreArguments.of(mapContainer).key(key));
            renewing.merge(
                    key,
                    new Renewal(written, end),
                    (earlier, next) ->
                            earlier.written().isDone() ? next : new Renewal(written, Math.min(end, earlier.end())));
        }
    }

    ExactExpiry.@Nullable Times times(Data key) {
        return expirySystem.getExpiryMetadata(key) instanceof ExactExpiry.Times times ? times : null;
    }

    /** Returns the unfinished renewals of rows that would otherwise end before the given time. */
    Map<Data, CompletableFuture<?>> renewalsDueBy(long time) {
        if (renewing.isEmpty()) {
            return Map.of();
        }
        renewing.values().removeIf(renewal -> renewal.written().isDone());
        Map<Data, CompletableFuture<?>> due = new HashMap<>();
        renewing.forEach((key, renewal) -> {
            if (renewal.end() <= time) {
                due.put(key, renewal.written());
            }
        });
        return due;
    }

    /** A set loads if a listener or a query cache could tell an added entry from an updated one. Near Caches listen too, but cannot. */
    @Override
    public boolean setsLoad() {
        for (EventRegistration listener : eventService.getRegistrations(MapService.SERVICE_NAME, name)) {
            if (!(listener.getFilter() instanceof EventListenerFilter filter)
                    || filter.eval(EntryEventType.ADDED.getType()
                            | EntryEventType.UPDATED.getType()
                            | EntryEventType.REMOVED.getType())) {
                return true;
            }
        }
        return false;
    }

    /** A Near Cache must not outlast the owner's copy, or it would never see what SQL has changed. */
    @Override
    public void doPostEvictionOperations(Data key, Object value, ExpiryReason reason) {
        invalidateNearCaches(key);
    }

    @Override
    public void announceDropped(Data key, Object value) {}

    @Override
    void rowExpired(Data key, @Nullable Object oldValue) {
        stats.increaseExpirations();
        super.rowExpired(key, oldValue);
        if (oldValue != null) {
            try {
                mapServiceContext.interceptRemove(mapContainer.getInterceptorRegistry(), oldValue);
            } catch (RuntimeException failure) {
                logger.warning("An interceptor of map " + name + " failed on an entry that has expired", failure);
            }
        }
    }

    @Override
    protected void absentKeyEvicted(Data key) {
        super.absentKeyEvicted(key);
        rowsChanged(List.of(key));
    }
}
