package io.throughline.mapstore.feature.refresh;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.record.Record;
import com.hazelcast.map.impl.recordstore.expiry.ExpiryMetadata;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.correction.record.GridRecordStore;
import io.throughline.mapstore.hazelcast.entries.EntryRecordStore;
import io.throughline.mapstore.hazelcast.shared.EndingValue;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.store.BackgroundLoads;
import io.throughline.mapstore.store.MapFeature;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads a map's entries anew when they are read near the end of their time to live, while readers go on with what is in memory.
 *
 * <p><b>Invariant.</b> What is in memory is never older for it than a load would have made it, nor older than what was written through
 * the cache.
 *
 * <p><b>Why it holds.</b>
 *
 * <ul>
 *   <li>The partition's thread compares: only the very record that was read is replaced or prolonged, in the version that was read,
 *       while nothing that is under way may write its key ({@link RefreshOperation}). So every put, removal, eviction and lock wins.
 *   <li>An entry's new time begins with the <em>read</em> that asked for it, which is before the load. So what SQL or a client has
 *       written to the shard is seen within one time to live, as before. And only members that hear a majority answer reads, so the sum
 *       by which a lost owner's memory has expired before it is replaced (docs/internals/write-path.md, "Memory has a lease") is the same.
 *   <li>Rows come as for any load, which also looks at the member's own row as a writer: one that is fenced gets none. So the read was
 *       before the fence, and what it prolonged ends within one time to live of it, which is what a successor waits for at most.
 *   <li>Backups are told nothing of a row that is as it was: what they hold ends when it would have. Where it has changed they drop
 *       theirs, so that one that is promoted doesn't go back behind what was read.
 * </ul>
 *
 * <p>Thread-safe.
 */
final class RefreshAhead implements MapFeature {

    /** Reads a map's rows in the background, as {@link BackgroundLoads#read} does. */
    @FunctionalInterface
    interface Rows {
        boolean read(Object key, BiConsumer<@Nullable Object, @Nullable Throwable> answer);
    }

    /**
     * An entry as a reader found it.
     *
     * @param at when it was read, by the clock that entries expire by
     */
    record Seen(Record<?> record, int version, long at) {

        boolean isStill(@Nullable Record<?> now) {
            return now == record && now.getVersion() == version;
        }
    }

    private final NodeEngineImpl engine;
    private final String map;
    private final long ttlMillis;
    private final double share;
    private final Rows rows;
    private final Set<Data> underWay = ConcurrentHashMap.newKeySet();

    /** @param share of an entry's time to live, after which a read has it loaded anew */
    RefreshAhead(MemberInternals member, String map, double share, Rows rows) {
        this.engine = member.engine();
        this.map = map;
        this.ttlMillis =
                TimeUnit.SECONDS.toMillis(engine.getConfig().findMapConfig(map).getTimeToLiveSeconds());
        this.share = share;
        this.rows = rows;
    }

    @Override
    public void prepare(EntryRecordStore records) {
        records.addReadListener(this::read);
    }

    /** Called on the partition's thread when an entry was read. */
    void read(GridRecordStore store, Data key, Record<?> record, long now) {
        int partition = store.getPartitionId();
        if (isNearItsEnd(store.getExpirySystem().getExpiryMetadata(key), now)
                && engine.getPartitionService().getPartition(partition, false).isLocal()
                && underWay.add(key)) {
            refresh(key, partition, new Seen(record, record.getVersion(), now));
        }
    }

    private boolean isNearItsEnd(ExpiryMetadata expiry, long now) {
        return now - expiry.getLastUpdateTime() >= share * ttlMillis;
    }

    private void refresh(Data key, int partition, Seen seen) {
        MapContainer container = engine.<MapService>getService(MapService.SERVICE_NAME)
                .getMapServiceContext()
                .getMapContainer(map);
        boolean sent = rows.read(StoreArguments.of(container).key(key), (value, failure) -> {
            if (failure == null) {
                apply(key, partition, seen, value == null ? null : EndingValue.of(value));
            } else {
                underWay.remove(key);
            }
        });
        if (!sent) {
            underWay.remove(key);
        }
    }

    private void apply(Data key, int partition, Seen seen, @Nullable EndingValue loaded) {
        EndingValue row =
                loaded == null ? null : loaded.withValue(engine.toData(Serialization.forHazelcast(loaded.value())));
        RefreshOperation refresh = new RefreshOperation(map, key, seen, row, () -> underWay.remove(key));
        refresh.setPartitionId(partition);
        engine.getOperationService().executeOrSend(MapService.SERVICE_NAME, refresh, engine.getThisAddress());
    }
}
