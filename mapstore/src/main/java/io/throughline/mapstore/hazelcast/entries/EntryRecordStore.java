package io.throughline.mapstore.hazelcast.entries;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.cluster.Address;
import com.hazelcast.config.MapConfig;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryReason;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystem;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ContextHook.MapPartition;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.hazelcast.shared.MapListeners;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.TimedWrite;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.TimeToLive;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The record store of every stored map. A call's time to live and max-idle time go to the row, and the map's store refuses them where rows
 * cannot expire. Memory holds only a copy, and nobody hears of a copy that enters or leaves it. Listeners hear {@code expired} when the row
 * is purged.
 *
 * <p><b>Invariant.</b> A copy leaves memory no later than its row ends, and no later than the map's time for copies allows.
 *
 * <p><b>Why it holds.</b> Only spans of time pass between the member and the shard, so their clocks need not agree. A write counts its
 * time to live from the start of its operation, and the shard counts from later. A load counts what the row has left from before its
 * query. Backups get the owner's end.
 */
@SuppressWarnings("rawtypes") // as Hazelcast's
public final class EntryRecordStore extends GridRecordStore {

    /** A map's store that chooses how copies expire. */
    public interface Source {

        /** The record store is still being constructed, and knows only its map and its partition. */
        CopyExpiry newExpiry(GridRecordStore records);
    }

    /** Stands for the time to live of a write that keeps its row's end. Hazelcast treats it like any negative time, as unset. */
    static final long KEPT = Long.MIN_VALUE + 1;

    /** Has the part of a loaded row for which Hazelcast's tuple has no room. It holds its keys weakly and by identity. */
    private static final Map<Object, EndingValue> LOADED_ROWS = Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<Object, EndingValue>build()
            .asMap();

    private final StoreArguments arguments;
    private final boolean rowsExpire;
    private final boolean plain;
    private final Lifetime ofMap;
    private @Nullable OpenRenewals renewals;

    public EntryRecordStore(MapPartition place, boolean rowsExpire, boolean plain) {
        super(place);
        this.arguments = StoreArguments.of(mapContainer);
        this.rowsExpire = rowsExpire;
        this.plain = plain;
        this.ofMap = plain ? lifetimeOf(mapContainer.getMapConfig()) : Lifetime.ENDLESS;
    }

    /** Returns the lifetime that Hazelcast's settings give the entries of a plain map. On other maps, those times concern the copies. */
    public static Lifetime lifetimeOf(MapConfig map) {
        return new Lifetime(
                        TimeUnit.SECONDS.toMillis(map.getTimeToLiveSeconds()),
                        TimeUnit.SECONDS.toMillis(map.getMaxIdleSeconds()))
                .or(Lifetime.ENDLESS);
    }

    /** @param renew takes a key as the store does, and moves the end of its row after a read */
    public void renewWith(Function<Object, CompletableFuture<?>> renew) {
        renewals = new OpenRenewals(key -> renew.apply(arguments.key(key)));
    }

    /** Hazelcast's constructor calls this, before the fields of this class are set. */
    @Override
    protected ExpirySystem createExpirySystem(MapContainer map) {
        return ((Source) StoreArguments.of(map).store()).newExpiry(this);
    }

    public CopyExpiry copies() {
        return (CopyExpiry) expirySystem;
    }

    public boolean rowsExpire() {
        return rowsExpire;
    }

    @Override
    protected @Nullable Route route(@Nullable Route usual, State state) {
        return EntryRoute.around(rowsExpire ? LifetimeRoute.around(usual, state) : usual, state);
    }

    @Override
    public void correctQueryCaches(State state) {
        List<Data> doubted = EntryRoute.misleadsQueryCaches(state);
        if (!doubted.isEmpty()) {
            rowsChanged(doubted); // The repair waits behind this operation.
        }
    }

    @Override
    protected @Nullable Runnable waitOf(State call) {
        return RenewalWait.of(call);
    }

    private Lifetime lifetime(long ttl, long maxIdle) {
        return ttl < 0 && maxIdle < 0 ? ofMap : new Lifetime(ttl, maxIdle).or(ofMap);
    }

    private Expiry expiry(Expiry.Change change, long ttl, long maxIdle) {
        Lifetime lifetime = lifetime(ttl, maxIdle);
        return ttl == KEPT ? Expiry.KEPT : new Expiry(change, lifetime.ttlMillis(), lifetime.maxIdleMillis());
    }

    @Override
    public Expiry expiryOf(long ttl, long maxIdle, boolean keepsEnd) {
        return expiry(Expiry.Change.WITH_VALUE, keepsEnd && rowsExpire ? KEPT : ttl, maxIdle);
    }

    /** Returns the value that goes into memory. */
    @Override
    public Object putIntoMapStore0(Data key, Object newValue, long ttl, long maxIdle, long now, UUID transaction) {
        Object value = arguments.value(newValue);
        return Serialization.forHazelcast(
                arguments.store().storeAndKeep(arguments.key(key), forStore(value, ttl, maxIdle)));
    }

    /** Hazelcast stores through this method when an operation runs without steps, as one does that an entry processor calls. */
    @Override
    public Object putIntoMapStore(
            Record record, Data key, Object newValue, long ttl, long maxIdle, long now, UUID transaction) {
        Object value = putIntoMapStore0(key, newValue, ttl, maxIdle, now, transaction);
        storage.updateRecordValue(key, record, value);
        onStore(record);
        return value;
    }

    @Override
    protected void storeEnd(Data key, long ttl, long maxIdle) {
        Expiry end = expiry(Expiry.Change.ALONE, ttl, maxIdle);
        if (rowsExpire) {
            mapStoreContext.getMapStoreWrapper().store(arguments.key(key), new TimedWrite(null, end));
        } else {
            arguments.store().checkLifetime(arguments.key(key), end);
        }
    }

    private long copyTtl() {
        return plain
                ? GridMapConfig.PLAIN_COPY_TTL.toMillis()
                : TimeUnit.SECONDS.toMillis(mapContainer.getMapConfig().getTimeToLiveSeconds());
    }

    /** {@code UNSET} has Hazelcast take the map's own. */
    private long copyMaxIdle() {
        return plain ? TimeToLive.NONE : Record.UNSET;
    }

    /** Tells whether another member's copy comes with a time to live that a copy may have. */
    private boolean isCopyTtl(long ttl) {
        return ttl > 0 && ttl <= copyTtl();
    }

    @Override
    public Record putMemory(
            Record record,
            Data key,
            @Nullable Object oldValue,
            long ttl,
            long maxIdle,
            long expiryTime,
            long now,
            EntryEventType type,
            boolean backup) {
        if (backup && isCopyTtl(ttl)) {
            return super.putMemory(record, key, oldValue, ttl, maxIdle, expiryTime, now, type, true);
        }
        super.putMemory(record, key, oldValue, copyTtl(), copyMaxIdle(), Record.UNSET, now, type, backup);
        if (ttl == KEPT) {
            // The copy that knew the kept end has left memory during the store, so this one must not be read.
            copies().rowLives(key, Lifetime.ENDLESS, now, now);
        } else if (!backup && type != EntryEventType.LOADED) {
            written(key, lifetime(ttl, maxIdle), now);
        }
        return record;
    }

    @Override
    public Object updateMemory(
            Record record,
            Data key,
            @Nullable Object oldValue,
            Object newValue,
            boolean changeExpiry,
            long ttl,
            long maxIdle,
            long expiryTime,
            long now,
            boolean backup) {
        if (backup && isCopyTtl(ttl)) {
            return super.updateMemory(
                    record, key, oldValue, newValue, changeExpiry, ttl, maxIdle, expiryTime, now, true);
        }
        Object old = super.updateMemory(
                record, key, oldValue, newValue, changeExpiry, copyTtl(), copyMaxIdle(), Record.UNSET, now, backup);
        if (changeExpiry && !backup) {
            written(key, lifetime(ttl, maxIdle), now);
        }
        return old;
    }

    /** Of a partition that comes from another member. */
    @Override
    public Record putOrUpdateReplicatedRecord(
            Data key, Record replicated, ExpiryMetadata expiry, boolean indexesMustBePopulated, long now) {
        Record record = super.putOrUpdateReplicatedRecord(key, replicated, expiry, indexesMustBePopulated, now);
        if (!isCopyTtl(expiry.getTtl())) {
            expirySystem.add(key, copyTtl(), copyMaxIdle(), Record.UNSET, now, now);
        }
        return record;
    }

    private void written(Data key, Lifetime lifetime, long now) {
        rowLives(key, lifetime, now, lifetime.end(now, now));
    }

    /** Where rows cannot expire, only the copy of a {@code putTransient} has an end. */
    private void rowLives(Data key, Lifetime lifetime, long written, long end) {
        if (rowsExpire || end != EndingValue.NEVER) {
            copies().rowLives(key, lifetime, written, end);
        }
    }

    /**
     * Every loaded value passes here. Hazelcast carries the second element as a time to live, but only to the two methods below, so it
     * can be the row's end. A time to live would grow by the time that the value takes to get there.
     */
    @Override
    public @Nullable BiTuple<Object, Long> getOldValueWithTtlTupleOrNull(@Nullable Object loaded, long now) {
        if (loaded == null) {
            return null;
        }
        EndingValue row = EndingValue.of(loaded);
        BiTuple<Object, Long> tuple = BiTuple.of(Serialization.forHazelcast(row.value()), row.end());
        if (mayEnd(row.end()) && loaded instanceof EndingValue) {
            LOADED_ROWS.put(tuple, row);
        }
        return tuple;
    }

    private boolean mayEnd(long end) {
        return end != EndingValue.NEVER || !ofMap.equals(Lifetime.ENDLESS);
    }

    /** Unlike Hazelcast's, this tells neither listeners nor query caches. */
    @Override
    public Record onLoadRecord(Data key, BiTuple<Object, Long> loaded, boolean backup, Address caller, long now) {
        Record record = createRecord(key, loaded.element1, now);
        putMemory(record, key, null, Record.UNSET, Record.UNSET, Record.UNSET, now, EntryEventType.LOADED, false);
        EndingValue row = mayEnd(loaded.element2) ? LOADED_ROWS.remove(loaded) : null;
        rowLoaded(key, row, loaded.element2, now);
        evictEntries(key);
        return record;
    }

    /** Lets a copy live on from the given time, after a load has found it equal to its row. */
    public void prolong(Data key, EndingValue row, long since) {
        expirySystem.add(key, copyTtl(), copyMaxIdle(), Record.UNSET, since, since);
        rowLoaded(key, row, row.end(), since);
    }

    private void rowLoaded(Data key, @Nullable EndingValue row, long storedEnd, long now) {
        Lifetime lifetime = row == null ? Lifetime.ENDLESS : row.lifetime().or(ofMap);
        long written = row == null ? 0 : row.written();
        // The second end is the earlier one in a row that has not got its map's lifetime yet.
        long end = Math.min(storedEnd, lifetime.end(written, now));
        // A get answers null if the copy has ended by the start of its operation. The row was alive later than that,
        // but its end can look earlier if the member's clock was set back during the load.
        rowLives(key, lifetime, written, Math.max(end, now + 1));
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

    /** Lets an entry's idle time begin anew, and does not wait for its row. */
    void used(Data key, long now) {
        if (renewals != null && !isLoadingAhead()) {
            renewals.used(key, copies().times(key), now);
        }
    }

    @Override
    public boolean isRenewing(Data key) {
        return renewals != null && renewals.isOpen(key);
    }

    /** Returns the unfinished renewals of rows that would otherwise end before the given time. */
    public Map<Data, CompletableFuture<?>> renewalsDueBy(long time) {
        return renewals == null ? Map.of() : renewals.dueBy(time);
    }

    /** A set loads if a listener or a query cache could tell an added entry from an updated one.  */
    @Override
    public boolean setsLoad() {
        return MapListeners.hearWrites(mapServiceContext.getNodeEngine(), name);
    }

    /** Unlike Hazelcast's, this publishes nothing. {@link #evict} has told the Near Caches, which must not outlast the copy. */
    @Override
    public void doPostEvictionOperations(Data key, Object value, ExpiryReason reason) {
        if (reason == ExpiryReason.MAX_IDLE_SECONDS) {
            // A backup drops an idle copy only when its owner says so.
            expirySystem.accumulateOrSendExpiredKey(key, value.hashCode());
        }
    }

    /** Publishes the end of a row. Memory still has a copy if somebody has moved that end with SQL. */
    public void rowExpired(Data key, @Nullable Object oldValue) {
        stats.increaseExpirations();
        evict(key, false);
        mapEventPublisher.publishEvent(thisAddress, name, EntryEventType.EXPIRED, key, oldValue, null);
        if (oldValue != null) {
            try {
                mapServiceContext.interceptRemove(mapContainer.getInterceptorRegistry(), oldValue);
            } catch (RuntimeException failure) {
                logger.warning("An interceptor of map " + name + " failed on an entry that has expired", failure);
            }
        }
    }
}
