package io.throughline.mapstore.feature.nearcache;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.nearcache.impl.invalidation.BatchInvalidator;
import com.hazelcast.internal.nearcache.impl.invalidation.Invalidation;
import com.hazelcast.internal.nearcache.impl.invalidation.Invalidator;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.EventListenerFilter;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.spi.properties.ClusterProperty;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Sends the Near Cache invalidations of the grid's maps at once, where Hazelcast collects them for up to 10 s. Other maps keep Hazelcast's
 * behaviour. Hazelcast calls this class only for a map that somebody near-caches.
 *
 * <p>A Near Cache ignores an invalidation that names its own client or member as the source (5.7.0, {@code RepairingHandler}), because it
 * assumes that its own proxy has dropped the copy. That is wrong for what a member does on behalf of others, such as an expiry, an
 * eviction by the change feed or a client's transaction. It is also wrong for a write that lands after its caller has given up. These
 * invalidations therefore name nobody. Thread-safe.
 */
final class PromptInvalidator extends BatchInvalidator {

    static final UUID NOBODY = new UUID(0, 0);

    private final Predicate<String> maps;
    private final boolean batchesOthers;
    private final Runnable beforeDestroy;

    PromptInvalidator(NodeEngineImpl engine, Predicate<String> maps, Invalidator hazelcasts, Runnable beforeDestroy) {
        super(
                MapService.SERVICE_NAME,
                engine.getProperties().getInteger(ClusterProperty.MAP_INVALIDATION_MESSAGE_BATCH_SIZE),
                engine.getProperties().getInteger(ClusterProperty.MAP_INVALIDATION_MESSAGE_BATCH_FREQUENCY_SECONDS),
                registration -> registration.getFilter() instanceof EventListenerFilter filter
                        && filter.eval(EntryEventType.INVALIDATION.getType()),
                engine);
        this.maps = maps;
        this.batchesOthers = hazelcasts instanceof BatchInvalidator;
        this.beforeDestroy = beforeDestroy;
    }

    /** Hazelcast removes the map's listeners right after this (5.7.0, {@code MapServiceContextImpl.destroyMap}). */
    @Override
    public void destroy(String map, UUID source) {
        beforeDestroy.run();
        super.destroy(map, source);
    }

    @Override
    protected Invalidation newInvalidation(Data key, String map, UUID source, int partition) {
        return super.newInvalidation(key, map, maps.test(map) ? NOBODY : source, partition);
    }

    @Override
    protected void invalidateInternal(Invalidation invalidation, int orderKey) {
        if (batchesOthers && !maps.test(invalidation.getName())) {
            super.invalidateInternal(invalidation, orderKey);
        } else {
            sendImmediately(invalidation, orderKey);
        }
    }
}
