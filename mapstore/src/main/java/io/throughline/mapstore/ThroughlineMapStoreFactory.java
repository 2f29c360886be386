package io.throughline.mapstore;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.MapLoader;
import com.hazelcast.map.MapStoreFactory;
import io.throughline.mapstore.hazelcast.StockMemberCheck;
import io.throughline.mapstore.store.GridMapStore;
import io.throughline.mapstore.store.MapWiring;
import java.util.Properties;

/** What hazelcast.yaml names under {@code map-store: factory-class-name}. A stock member also needs the {@link ThroughlineListener}. */
public final class ThroughlineMapStoreFactory implements MapStoreFactory<Object, Object> {

    @Override
    public MapLoader<Object, Object> newMapStore(String mapName, Properties properties) {
        return new GridMapStore(ThroughlineMapStoreFactory::wiring);
    }

    /** A member without the listener gets here only if {@link StockMemberCheck} could not see this map, which then cannot be created. */
    private static MapWiring wiring(String map, HazelcastInstance member) {
        return Throughline.of(member)
                .orElseThrow(() -> StockMemberCheck.refusal(map))
                .wire(map);
    }
}
