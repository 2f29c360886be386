package io.throughline.mapstore.feature.heap;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.hazelcast.internal.monitor.impl.LocalMapStatsImpl;
import com.hazelcast.internal.monitor.impl.LocalRecordStoreStatsImpl;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.map.impl.LocalMapStatsProvider;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.recordstore.RecordStore;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Adds the counters of dropped record stores to a map's statistics, which Hazelcast sums up from its record stores. Thread-safe. */
final class RetainedStatistics extends LocalMapStatsProvider {

    private static final class Totals {
        /** Drops share this lock, and a sum takes it alone, so that it counts each record store once. */
        final ReadWriteLock lock = new ReentrantReadWriteLock();

        final AtomicLong hits = new AtomicLong();
        final AtomicLong evictions = new AtomicLong();
        final AtomicLong expirations = new AtomicLong();
        final AtomicLong lastAccess = new AtomicLong();
        final AtomicLong lastUpdate = new AtomicLong();
        volatile boolean changed;
    }

    private final MapServiceContext context;

    /** A destroyed map begins again at zero. */
    private final Cache<MapContainer, Totals> byMap =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    RetainedStatistics(MapServiceContext context) {
        super(context);
        this.context = context;
    }

    private Totals totalsOf(MapContainer map) {
        return byMap.get(map, unused -> new Totals());
    }

    /** Runs the removal of a record store and keeps its counters. It does nothing while the map is summed up, as it must not wait. */
    void retain(RecordStore<?> store, Runnable removal) {
        Totals totals = totalsOf(store.getMapContainer());
        if (!totals.lock.readLock().tryLock()) {
            return;
        }
        try {
            removal.run();
            LocalRecordStoreStatsImpl counted = store.getLocalRecordStoreStats();
            totals.hits.addAndGet(counted.getHits());
            totals.evictions.addAndGet(counted.getEvictionCount());
            totals.expirations.addAndGet(counted.getExpirationCount());
            totals.lastAccess.accumulateAndGet(counted.getLastAccessTime(), Math::max);
            totals.lastUpdate.accumulateAndGet(counted.getLastUpdateTime(), Math::max);
            totals.changed = true;
        } finally {
            totals.lock.readLock().unlock();
        }
    }

    @Override
    public LocalMapStatsImpl createLocalMapStats(String name) {
        MapContainer map = context.getExistingMapContainer(name);
        if (map == null) {
            return super.createLocalMapStats(name);
        }
        Totals totals = totalsOf(map);
        totals.lock.writeLock().lock();
        try {
            totals.changed = false;
            return super.createLocalMapStats(name);
        } finally {
            totals.lock.writeLock().unlock();
        }
    }

    /** For a map without record stores, Hazelcast would repeat its last figures, and so report entries that are gone. */
    @Override
    public Map<String, LocalMapStats> createAllLocalMapStats() {
        Map<String, LocalMapStats> all = super.createAllLocalMapStats();
        byMap.asMap().forEach((map, totals) -> {
            if (totals.changed) {
                all.computeIfPresent(map.getName(), (name, outdated) -> createLocalMapStats(name));
            }
        });
        return all;
    }

    @Override
    protected void addStructureStats(String name, LocalMapOnDemandCalculatedStats sum) {
        MapContainer map = context.getExistingMapContainer(name);
        if (map != null) {
            Totals totals = totalsOf(map);
            sum.incrementHits(totals.hits.get());
            sum.incrementEvictionCount(totals.evictions.get());
            sum.incrementExpirationCount(totals.expirations.get());
            sum.setLastAccessTime(totals.lastAccess.get());
            sum.setLastUpdateTime(totals.lastUpdate.get());
        }
    }
}
