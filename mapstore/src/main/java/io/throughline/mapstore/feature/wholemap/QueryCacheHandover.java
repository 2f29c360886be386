package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.cluster.Member;
import com.hazelcast.internal.partition.MigrationAwareService;
import com.hazelcast.internal.partition.MigrationEndpoint;
import com.hazelcast.internal.partition.PartitionMigrationEvent;
import com.hazelcast.internal.partition.PartitionReplicationEvent;
import com.hazelcast.internal.services.CoreService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.querycache.publisher.PartitionAccumulatorRegistry;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.throughline.mapstore.writer.GridMembers;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes the {@link SentEntries} along when a partition migrates. Without them, its new owner would have to empty that part of each query
 * cache and fill it again.
 *
 * <p>Hazelcast's maps drop them in {@code beforeMigration}, and a {@link CoreService} is called before that (5.7.0,
 * {@code ServiceManagerImpl.getServices}). Thread-safe.
 */
final class QueryCacheHandover implements MigrationAwareService, CoreService {

    static final String SERVICE_NAME = "throughline:query-caches";

    private final MapServiceContext context;
    private final QueryCacheRepairs repairs;

    /** For each migrating partition, what each query cache was sent, by the cache's ID. */
    private final Map<Integer, Map<String, byte[]>> migrating = new ConcurrentHashMap<>();

    QueryCacheHandover(MapServiceContext context, QueryCacheRepairs repairs) {
        this.context = context;
        this.repairs = repairs;
    }

    private List<PartitionAccumulatorRegistry> caches() {
        return RepublishOperation.mapsWithQueryCaches(context).stream()
                .flatMap(map -> RepublishOperation.publishersOf(map, context).stream())
                .toList();
    }

    @Override
    public void beforeMigration(PartitionMigrationEvent event) {
        if (event.getMigrationEndpoint() != MigrationEndpoint.SOURCE || event.getCurrentReplicaIndex() != 0) {
            return;
        }
        Map<String, byte[]> ofCaches = new HashMap<>();
        for (PartitionAccumulatorRegistry cache : caches()) {
            SentEntries sent = SentEntries.behind(cache.getOrNull(event.getPartitionId()));
            if (sent != null && sent.isComplete() && !repairs.isFilling(cache)) {
                ofCaches.put(cache.getInfo().getCacheId(), sent.toBytes());
            }
        }
        if (!ofCaches.isEmpty()) {
            migrating.put(event.getPartitionId(), ofCaches);
        }
    }

    @Override
    public @Nullable Operation prepareReplicationOperation(PartitionReplicationEvent event) {
        Map<String, byte[]> ofCaches = migrating.get(event.getPartitionId());
        if (ofCaches == null || event.getReplicaIndex() != 0) {
            return null;
        }
        Member next = context.getNodeEngine().getClusterService().getMember(event.getTarget());
        return next != null && GridMembers.announcesProtocol(next) ? new Arrival(ofCaches) : null;
    }

    @Override
    public void commitMigration(PartitionMigrationEvent event) {
        end(event.getPartitionId(), event.getNewReplicaIndex() == 0);
    }

    @Override
    public void rollbackMigration(PartitionMigrationEvent event) {
        end(event.getPartitionId(), event.getCurrentReplicaIndex() == 0);
    }

    private void end(int partition, boolean owns) {
        Map<String, byte[]> ofCaches = migrating.remove(partition);
        if (ofCaches == null || !owns) {
            return;
        }
        for (PartitionAccumulatorRegistry cache : caches()) {
            byte[] sent = ofCaches.get(cache.getInfo().getCacheId());
            if (sent != null) {
                SentEntries.follow(cache, partition).restore(sent);
            }
        }
    }

    /** Members look this class up by its name, so it must not move. */
    public static final class Arrival extends Operation {

        private final Map<String, byte[]> ofCaches = new HashMap<>();

        public Arrival() {}

        Arrival(Map<String, byte[]> ofCaches) {
            this.ofCaches.putAll(ofCaches);
        }

        @Override
        public void run() {
            this.<QueryCacheHandover>getService().migrating.put(getPartitionId(), ofCaches);
        }

        @Override
        protected void writeInternal(ObjectDataOutput out) throws IOException {
            out.writeInt(ofCaches.size());
            for (Map.Entry<String, byte[]> cache : ofCaches.entrySet()) {
                out.writeString(cache.getKey());
                out.writeByteArray(cache.getValue());
            }
        }

        @Override
        protected void readInternal(ObjectDataInput in) throws IOException {
            for (int left = in.readInt(); left > 0; left--) {
                ofCaches.put(in.readString(), in.readByteArray());
            }
        }
    }
}
