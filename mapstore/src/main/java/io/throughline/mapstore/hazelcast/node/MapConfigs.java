package io.throughline.mapstore.hazelcast.node;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import com.hazelcast.internal.dynamicconfig.ClusterWideConfigurationService;
import com.hazelcast.internal.dynamicconfig.ConfigCheckMode;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.partition.strategy.StringPartitioningStrategy;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The settings of a member's maps as Hazelcast holds them. It still answers while the member shuts down. Thread-safe. */
public final class MapConfigs {

    private final NodeEngineImpl engine;
    private final MapServiceContext maps;
    private final ClusterWideConfigurationService added;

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

    /** Tells whether an entry of exactly this name was added at run time. */
    public boolean wasAdded(String name) {
        return added.getMapConfigs().containsKey(name);
    }

    /** Adds an entry on this member at once, and on the others soon. Members that join later get it before any partition. */
    public void add(MapConfig entry) {
        added.registerConfigLocally(entry, ConfigCheckMode.SILENT);
        var unused = added.broadcastConfigAsync(entry);
    }

    public Set<String> createdMaps() {
        return Set.copyOf(maps.getMapContainers().keySet());
    }

    /** Tells whether a map has got an index from {@code IMap.addIndex}, and has none in its settings. */
    public boolean isIndexedByCall(String map) {
        MapContainer created = maps.getExistingMapContainer(map);
        return created != null
                && !created.getIndexDefinitions().isEmpty()
                && created.getMapConfig().getIndexConfigs().isEmpty();
    }

    public boolean hasListeners(String map) {
        return engine.getEventService().hasEventRegistration(MapService.SERVICE_NAME, map);
    }

    /** Takes a map out of this member's memory, so that its next use looks its settings up again. Its rows stay. */
    public void forget(String map) {
        maps.destroyMap(map);
    }
}
