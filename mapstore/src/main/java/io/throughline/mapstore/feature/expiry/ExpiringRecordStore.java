package io.throughline.mapstore.feature.expiry;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.util.BiTuple;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.event.EntryEventData;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryReason;
import com.hazelcast.map.impl.recordstore.expiry.ExpirySystem;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.hook.ContextHook.MapPartition;
import io.throughline.mapstore.hazelcast.shared.RoutedStep.Route;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.row.Expiry;
import io.throughline.mapstore.row.Lifetime;
import io.throughline.mapstore.row.TimeToLive;
import io.throughline.mapstore.store.EndingValue;
import io.throughline.mapstore.store.TimedWrite;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The record store of a map with {@code entry-ttl: row}. An operation's time to live goes to the row, and memory holds only a copy.
 *
 * <p><b>Invariant.</b> A copy leaves memory no later than its row ends, and no later than the map's own time to live allows.
 *
 * <p><b>Why it holds.</b> Only spans of time pass between the member and the shard, so their clocks need not agree. A write counts its
 * time to live from the start of its operation, and the shard counts from later. A load counts what the row has left from before its
 * query. Backups get the owner's end.
 *
 * <p>A copy that leaves memory is no event for listeners. They hear {@code expired} when the row is purged ({@link RowEnds}).
 */
@SuppressWarnings("rawtypes") // as Hazelcast's
class ExpiringRecordStore extends GridRecordStore {

    /** Stands for the time to live of a write that keeps its row's end. Hazelcast treats it like any negative time, as unset. */
    static final long KEPT = Long.MIN_VALUE + 1;

    ExpiringRecordStore(MapPartition place) {
        super(place);
    }

    @Override
    protected @Nullable Route route(@Nullable Route usual, State state) {
        return ExpiryRoute.around(usual, state);
    }

    @Override
    protected ExpirySystem createExpirySystem(MapContainer map) {
        return new ExactExpiry(this, map);
    }

    /** Joins a value with the times of its operation. */
    @Override
    protected TimedWrite forStore(Object value, long ttl, long maxIdle) {
        return new TimedWrite(value, expiry(Expiry.Change.WITH_VALUE, ttl, maxIdle));
    }

    @Override
    public Expiry expiryOf(long ttl, long maxIdle, boolean keepsEnd) {
        return expiry(Expiry.Change.WITH_VALUE, keepsEnd ? KEPT : ttl, maxIdle);
    }

    @Override
    public boolean holdsBack(State call) {
        return ExpiryRoute.hasMaxIdle(call);
    }

    Expiry expiry(Expiry.Change change, long ttl, long maxIdle) {
        Lifetime lifetime = lifetime(ttl, maxIdle);
        return ttl == KEPT ? Expiry.KEPT : new Expiry(change, lifetime.ttlMillis(), lifetime.maxIdleMillis());
    }

    /** Returns the lifetime of a row that is written by a call with these times. */
    Lifetime lifetime(long ttl, long maxIdle) {
        return new Lifetime(TimeToLive.ofHazelcast(ttl), TimeToLive.NONE);
    }

    /** Returns how long memory holds a copy. By default, that is the map's time to live. */
    long copyTtl() {
        return Record.UNSET;
    }

    /** Returns the value that goes into memory. */
    @Override
    public Object putIntoMapStore0(Data key, Object newValue, long ttl, long maxIdle, long now, UUID transaction) {
        Object value = StoreArguments.of(mapContainer).value(newValue);
        store(key, new TimedWrite(value, expiry(Expiry.Change.WITH_VALUE, ttl, maxIdle)));
        return Serialization.forHazelcast(value);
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
        store(key, new TimedWrite(null, expiry(Expiry.Change.ALONE, ttl, maxIdle)));
    }

    private void store(Data key, TimedWrite write) {
        mapStoreContext
                .getMapStoreWrapper()
                .store(StoreArguments.of(mapContainer).key(key), write);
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
        if (backup) {
            return super.putMemory(record, key, oldValue, ttl, maxIdle, expiryTime, now, type, true);
        }
        super.putMemory(record, key, oldValue, copyTtl(), TimeToLive.NONE, Record.UNSET, now, type, false);
        if (ttl == KEPT) {
            // The copy that knew the kept end has left memory during the store, so this one must not be read.
            rowEndsAt(key, now);
        } else if (type != EntryEventType.LOADED) {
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
        if (backup) {
            return super.updateMemory(
                    record, key, oldValue, newValue, changeExpiry, ttl, maxIdle, expiryTime, now, true);
        }
        Object old = super.updateMemory(
                record, key, oldValue, newValue, changeExpiry, copyTtl(), TimeToLive.NONE, Record.UNSET, now, false);
        if (changeExpiry) {
            written(key, lifetime(ttl, maxIdle), now);
        }
        return old;
    }

    private void written(Data key, Lifetime lifetime, long now) {
        rowLives(key, lifetime, now, lifetime.end(now, now));
    }

    final void rowLives(Data key, Lifetime lifetime, long written, long end) {
        if (expirySystem.getExpiryMetadata(key) instanceof ExactExpiry.Times times) {
            times.rowEndsAt(end);
            times.rowLives(lifetime, written);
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
        return BiTuple.of(Serialization.forHazelcast(row.value()), row.end());
    }

    @Override
    public Record onLoadRecord(Data key, BiTuple<Object, Long> loaded, boolean backup, Address caller, long now) {
        Record record = super.onLoadRecord(key, loaded, backup, caller, now);
        // A get answers null if the copy has ended by "now", the start of its operation. The row was alive later than
        // that, but its
        // end can look earlier if the member's clock was set back during the load.
        rowEndsAt(key, Math.max(loaded.element2, now + 1));
        return record;
    }

    @Override
    public Map<Data, Object> putAndGetLoadedEntries(List keysAndLoaded, Address caller) {
        Map<Data, Object> entries = super.putAndGetLoadedEntries(keysAndLoaded, caller);
        for (int index = 0; index < keysAndLoaded.size(); index += 2) {
            rowEndsAt((Data) keysAndLoaded.get(index), (Long) ((BiTuple) keysAndLoaded.get(index + 1)).element2);
        }
        return entries;
    }

    @Override
    public void rowEndsAt(Data key, long end) {
        if (expirySystem.getExpiryMetadata(key) instanceof ExactExpiry.Times times) {
            times.rowEndsAt(end);
        }
    }

    /** Hazelcast keeps a backup's copy for ten more seconds, but no copy may outlive its row. */
    @Override
    public ExpiryReason hasExpired(Data key, long now, boolean backup) {
        return expirySystem.hasExpired(key, now, false);
    }

    /**
     * A copy has left memory, because of its age or to make room. Near Caches and query caches drop it too, as they do for other maps.
     * Otherwise they would miss a later delete, which sends no event for a key that is not in memory.
     */
    @Override
    public void doPostEvictionOperations(Data key, Object value, ExpiryReason reason) {
        if (reason == ExpiryReason.NOT_EXPIRED) {
            stats.increaseEvictions();
        } else {
            stats.increaseExpirations();
        }
        if (hasQueryCache()) {
            mapEventPublisher.addEventToQueryCache(new EntryEventData(
                    thisAddress.toString(),
                    name,
                    thisAddress,
                    key,
                    null,
                    toData(value),
                    null,
                    EntryEventType.EVICTED.getType()));
        }
        invalidateNearCaches(key);
    }

    /** Publishes the end of a row. Memory still has a copy if somebody has moved that end with SQL. */
    void rowExpired(Data key, @Nullable Object oldValue) {
        evict(key, false);
        mapEventPublisher.publishEvent(thisAddress, name, EntryEventType.EXPIRED, key, oldValue, null);
        invalidateNearCaches(key);
    }
}
