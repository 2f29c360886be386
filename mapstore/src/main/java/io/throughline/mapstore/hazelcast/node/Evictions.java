package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.OwnEviction;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evicts entries that may now differ from their rows. An eviction is queued behind the partition's current operation, and nothing waits
 * for it. If a store asks for it before returning, it runs before anything that the client sends after that store's answer. Thread-safe.
 */
public final class Evictions {

    private static final Logger log = LoggerFactory.getLogger(Evictions.class);

    private final NodeEngineImpl engine;

    public Evictions(MemberInternals member) {
        this.engine = member.engine();
    }

    public void evict(String map, Object key, int partition) {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        MapServiceContext maps = service.getMapServiceContext();
        Data data = maps.toData(Serialization.forHazelcast(key));
        try {
            Future<?> unused = engine.getOperationService()
                    .invokeOnPartitionAsync(MapService.SERVICE_NAME, new OwnEviction(map, data), partition);
        } catch (RuntimeException notEvicted) {
            if (engine.isRunning()) {
                log.warn(
                        "an entry of {} stays in memory, and may differ from its row for as long as it lives",
                        map,
                        notEvicted);
            }
        }
    }
}
