package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.internal.dynamicconfig.ConfigurationService;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import org.jspecify.annotations.Nullable;

/** The settings of a member's maps as Hazelcast holds them. It still answers while the member shuts down. Thread-safe. */
public final class MapConfigs {

    private final NodeEngineImpl engine;
    private final MapServiceContext maps;
    private final ConfigurationService added;

    public MapConfigs(MemberInternals member) {
        this.engine = member.engine();
        this.maps = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.added = engine.getConfigurationService();
    }

    /** Returns the configuration that the member was started with. */
    public Config ofStart() {
        return engine.getNode().config.getStaticConfig();
    }

    /** Returns the entry that stock Hazelcast would give a map. */
    public MapConfig given(String map) {
        MapConfig entry = engine.getConfig().getMapConfigOrNull(map);
        return entry == null ? ofStart().getMapConfig("default") : entry;
    }

    /** Returns the entry that was added for a map at run time, by its name or by a pattern. */
    public @Nullable MapConfig added(String map) {
        return added.findMapConfig(StringPartitioningStrategy.getBaseName(map));
    }

    /** Returns the settings that this member has created a map with. It is quick enough for every operation. */
    public @Nullable MapConfig inForce(String map) {
        MapContainer created = maps.getExistingMapContainer(map);
        return created == null ? null : created.getMapConfig();
    }
}
