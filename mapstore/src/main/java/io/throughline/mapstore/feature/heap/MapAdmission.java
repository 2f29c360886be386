package io.throughline.mapstore.feature.heap;

import com.hazelcast.core.DistributedObject;
import com.hazelcast.internal.services.RemoteService;
import com.hazelcast.internal.services.TransactionalService;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.transaction.TransactionalObject;
import com.hazelcast.transaction.impl.Transaction;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import io.throughline.mapstore.heap.HeapLimits;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Refuses a further map when the maps that a member has take their share of its heap. Only the member that is asked for the map decides.
 * The others follow it, because a member that could not create a map could take neither its backups nor its partitions. Thread-safe.
 */
final class MapAdmission {

    private final NodeEngineImpl engine;
    private final MapServiceContext context;
    private final Predicate<String> limited;
    private final HeapLimits limits;
    private final Overloads overloads;
    private final LongSupplier neededStores;

    /**
     * @param limited tells which maps may be refused
     * @param neededStores returns the bytes of the record stores that cannot be dropped
     */
    MapAdmission(
            NodeEngineImpl engine,
            Predicate<String> limited,
            HeapLimits limits,
            Overloads overloads,
            LongSupplier neededStores) {
        this.engine = engine;
        this.context = engine.<MapService>getService(MapService.SERVICE_NAME).getMapServiceContext();
        this.limited = limited;
        this.limits = limits;
        this.overloads = overloads;
        this.neededStores = neededStores;
    }

    void putInto(MapHooks hooks) throws ReflectiveOperationException {
        hooks.wrapProxies(next -> new RemoteService() {
            @Override
            public DistributedObject createDistributedObject(String name, UUID source, boolean existsElsewhere) {
                if (!existsElsewhere) {
                    admit(name);
                }
                return next.createDistributedObject(name, source, existsElsewhere);
            }

            @Override
            public void destroyDistributedObject(String name, boolean local) {
                next.destroyDistributedObject(name, local);
            }
        });
        hooks.wrapTransactions(next -> new TransactionalService() {
            @Override
            @SuppressWarnings("TypeParameterUnusedInFormals") // as Hazelcast declares it
            public <T extends TransactionalObject> T createTransactionalObject(String name, Transaction transaction) {
                if (!proxies().contains(name)) {
                    admit(name);
                }
                return next.createTransactionalObject(name, transaction);
            }

            @Override
            public void rollbackTransaction(UUID transaction) {
                next.rollbackTransaction(transaction);
            }
        });
    }

    private Collection<String> proxies() {
        return engine.getProxyService().getDistributedObjectNames(MapService.SERVICE_NAME);
    }

    /** The bytes that the maps in use keep even when all their entries have gone. */
    long held() {
        return weightOf(context.getMapContainers().size());
    }

    private long weightOf(long maps) {
        return maps * HeapLimits.BYTES_OF_MAP + neededStores.getAsLong();
    }

    private void admit(String name) {
        Set<String> used = context.getMapContainers().keySet();
        if (used.contains(name) || !limited.test(name)) {
            return;
        }
        // A map that was opened and not used yet has been promised its room.
        long maps = used.size()
                + proxies().stream()
                        .filter(other -> !used.contains(other) && !other.equals(name))
                        .count();
        if (weightOf(maps + 1) > limits.maps()) {
            throw overloads.refuse(
                    "map '" + name + "' was not opened, because this member's " + maps + " maps take "
                            + limits.describe(limits.maps()),
                    "Destroy maps that are not in use, which keeps their rows unless they have semantics: plain");
        }
    }
}
