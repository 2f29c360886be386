package io.throughline.mapstore.feature.loading;

import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.routing.Share;
import io.throughline.mapstore.table.Table.Pages.StoredKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Has the members that own a map's keys load those that they don't have in memory, a few at a time. For one thread. */
final class OwnersOfKeys {

    /** Of each key: so a query's worth of them, 256, is on its way at most. */
    private static final long LEAST_BYTES = 32 << 10;

    private static final long BYTES_OF_A_PARTITION = 1 << 20;
    private static final long BYTES_AT_A_TIME = 8 << 20;
    private static final long LOOK_AGAIN_NANOS = 2_000_000;

    private final MemberMaps maps;
    private final String map;
    private final SpareMemory memory;
    private final List<CompletableFuture<?>> sent = new ArrayList<>();
    private final Map<Integer, Long> underWay = new HashMap<>();
    private int loaded;

    OwnersOfKeys(MemberMaps maps, String map, SpareMemory memory) {
        this.maps = maps;
        this.map = map;
        this.memory = memory;
    }

    /**
     * Returns when they are in memory, but for those whose load has failed, and for the rest when memory is full.
     *
     * @return how many there was room for
     */
    int load(List<StoredKey> keys, Share share) throws Exception {
        loaded = 0;
        sent.clear();
        underWay.clear();
        Map<Integer, Parcel> parcels = new HashMap<>();
        for (StoredKey stored : keys) {
            Object key = stored.key().toObject();
            int partition = maps.partitionOf(key);
            if (!share.includes(partition)) {
                continue;
            }
            Parcel parcel = parcels.computeIfAbsent(partition, Parcel::new);
            parcel.add(key, stored.bytes());
            if (parcel.bytes >= BYTES_OF_A_PARTITION) {
                send(parcel);
                parcels.remove(partition);
            }
        }
        for (Parcel rest : parcels.values()) {
            send(rest);
        }
        awaitAllBut(0);
        return loaded;
    }

    /** Keys of one partition. */
    private static final class Parcel {
        final int partition;
        final List<Object> keys = new ArrayList<>();
        long bytes;

        Parcel(int partition) {
            this.partition = partition;
        }

        void add(Object key, int valueBytes) {
            keys.add(key);
            bytes += Math.max(LEAST_BYTES, valueBytes);
        }
    }

    private void send(Parcel parcel) throws Exception {
        awaitAllBut(BYTES_AT_A_TIME - parcel.bytes);
        if (memory.isFull()) {
            return;
        }
        loaded += parcel.keys.size();
        underWay.merge(parcel.partition, parcel.bytes, Long::sum);
        sent.add(maps.beginLoad(map, parcel.partition, parcel.keys));
    }

    private void awaitAllBut(long bytes) throws Exception {
        while (underWay.values().stream().mapToLong(Long::longValue).sum() > Math.max(0, bytes)) {
            sent.forEach(CompletableFuture::join);
            sent.clear();
            Map<Integer, Boolean> loaded = maps.areLoaded(map, underWay.keySet());
            if (!underWay.keySet().removeIf(partition -> Boolean.TRUE.equals(loaded.get(partition)))) {
                LockSupport.parkNanos(this, LOOK_AGAIN_NANOS);
            }
        }
    }
}
