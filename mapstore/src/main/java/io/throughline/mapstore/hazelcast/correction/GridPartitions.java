package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.logging.ILogger;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapKeyLoader;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.PartitionContainer;
import com.hazelcast.map.impl.PartitionContainerImpl;
import com.hazelcast.spi.impl.NodeEngineImpl;
import io.throughline.mapstore.hazelcast.feature.RefreshAhead;
import io.throughline.mapstore.hazelcast.feature.SerializedDataStore;
import io.throughline.mapstore.hazelcast.feature.WholeMaps;
import io.throughline.mapstore.hazelcast.shared.PrivateFields;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Has a member's partitions keep some maps in {@link GridRecordStore}s, and index them with {@link GridIndexes}. */
public final class GridPartitions {

    private static final String CREATES = "createRecordStore";

    private final NodeEngineImpl engine;
    private final Predicate<String> maps;
    private final Function<String, @Nullable RefreshAhead> refreshed;
    private final WholeMaps wholeMaps;
    private final MapServiceContext hazelcasts;

    private GridPartitions(
            NodeEngineImpl engine,
            Predicate<String> maps,
            Function<String, @Nullable RefreshAhead> refreshed,
            WholeMaps wholeMaps,
            MapServiceContext hazelcasts) {
        this.engine = engine;
        this.maps = maps;
        this.refreshed = refreshed;
        this.wholeMaps = wholeMaps;
        this.hazelcasts = hazelcasts;
    }

    /**
     * To be called before the first of the maps is used: what a partition holds already stays as it is.
     *
     * @throws ReflectiveOperationException if this Hazelcast has other fields
     */
    public static void putInto(
            NodeEngineImpl engine,
            Predicate<String> maps,
            Function<String, @Nullable RefreshAhead> refreshed,
            WholeMaps wholeMaps)
            throws ReflectiveOperationException {
        MapService service = engine.getService(MapService.SERVICE_NAME);
        MapServiceContext context = service.getMapServiceContext();
        GridIndexes.putInto(context, maps);
        MapService ours = new Service(new GridPartitions(engine, maps, refreshed, wholeMaps, context).context());
        for (PartitionContainer partition : context.getPartitionContainers()) {
            PrivateFields.set(PartitionContainerImpl.class, "mapService", partition, ours);
        }
    }

    /** What a partition asks for its record stores, and for little else. */
    private static final class Service extends MapService {
        Service(MapServiceContext context) {
            mapServiceContext = context;
        }
    }

    private MapServiceContext context() {
        return (MapServiceContext) Proxy.newProxyInstance(
                MapServiceContext.class.getClassLoader(),
                new Class<?>[] {MapServiceContext.class},
                (proxy, method, arguments) -> call(method, arguments));
    }

    private Object call(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals(CREATES) && maps.test(((MapContainer) arguments[0]).getName())) {
            MapContainer map = (MapContainer) arguments[0];
            int partition = (int) arguments[1];
            MapKeyLoader keys = (MapKeyLoader) arguments[2];
            ILogger logger = engine.getLogger(GridRecordStore.class);
            RefreshAhead refreshAhead = refreshed.apply(map.getName());
            GridRecordStore records = StoreArguments.rowsExpire(map)
                    ? new ExpiringRecordStore(map, partition, keys, logger, refreshAhead, wholeMaps)
                    : new GridRecordStore(map, partition, keys, logger, refreshAhead, wholeMaps);
            SerializedDataStore.putInto(records);
            return records;
        }
        try {
            return method.invoke(hazelcasts, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
