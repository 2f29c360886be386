package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.MapKeyLoader;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.PartitionContainer;
import com.hazelcast.map.impl.PartitionContainerImpl;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.recordstore.RecordStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the {@link MapServiceContext} of partitions and of transactions' maps. Partitions ask it for their record stores, and
 * transactions ask it for their query engine. Every other call goes to Hazelcast's own context.
 */
public final class ContextHook {

    /** What Hazelcast gives a new record store. */
    public record MapPartition(
            MapContainer map, int partition, @Nullable MapKeyLoader keys) {}

    private final MapServiceContext hazelcasts;
    private final MapService service;
    private volatile Function<MapPartition, @Nullable RecordStore<?>> recordStores = place -> null;
    private volatile Function<QueryEngine, QueryEngine> queries = Function.identity();

    ContextHook(MapServiceContext hazelcasts) {
        this.hazelcasts = hazelcasts;
        this.service = new Service((MapServiceContext) Proxy.newProxyInstance(
                MapServiceContext.class.getClassLoader(),
                new Class<?>[] {MapServiceContext.class},
                (proxy, method, arguments) -> call(method, arguments)));
    }

    /**
     * Record stores that exist already stay as they are.
     *
     * @param factory returns null to leave a record store to Hazelcast
     */
    public void createRecordStores(Function<MapPartition, @Nullable RecordStore<?>> factory)
            throws ReflectiveOperationException {
        recordStores = factory;
        for (PartitionContainer partition : hazelcasts.getPartitionContainers()) {
            PrivateFields.set(PartitionContainerImpl.class, "mapService", partition, service);
        }
    }

    /** The member's own query engine stays as it is, because it also answers the clients that ask for memory. */
    public synchronized void wrapQueriesOfTransactions(UnaryOperator<QueryEngine> wrapper) {
        queries = queries.andThen(wrapper);
    }

    /** Returns the service for a transaction's map, which asks it for nothing but the context (5.7.0). */
    public MapService service() {
        return service;
    }

    private @Nullable Object call(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("createRecordStore")) {
            RecordStore<?> ours = recordStores.apply(
                    new MapPartition((MapContainer) arguments[0], (int) arguments[1], (MapKeyLoader) arguments[2]));
            if (ours != null) {
                return ours;
            }
        }
        try {
            Object result = method.invoke(hazelcasts, arguments);
            return result instanceof QueryEngine engine ? queries.apply(engine) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static final class Service extends MapService {

        Service(MapServiceContext context) {
            mapServiceContext = context;
        }
    }
}
