package io.throughline.mapstore.hazelcast.feature.stored;

import com.hazelcast.map.impl.MapServiceContext;
import com.hazelcast.map.impl.query.QueryEngine;
import com.hazelcast.map.impl.tx.TransactionalMapProxy;
import com.hazelcast.map.impl.tx.TransactionalMapProxySupport;
import com.hazelcast.spi.impl.NodeEngine;
import io.throughline.mapstore.hazelcast.shared.PrivateFields;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/**
 * Gives a transaction's map the {@link StoredQueryEngine}. The member's one query engine cannot be replaced, because it also fills
 * query caches, which follow the events of memory.
 */
public final class TransactionQueries {

    private static final String FIELD = "mapServiceContext";

    private TransactionQueries() {}

    static void link() throws ReflectiveOperationException {
        PrivateFields.require(TransactionalMapProxySupport.class, FIELD);
    }

    /** Returns whether the map's calls on all entries are left to Hazelcast, which sees memory only. */
    public static boolean areForMemory(NodeEngine engine, String map) {
        StoredCalls calls = engine.getServiceOrNull(StoredCalls.SERVICE_NAME);
        return calls == null || calls.isForMemory(map);
    }

    public static void putInto(TransactionalMapProxy map, NodeEngine engine, MapServiceContext hazelcasts) {
        StoredCalls calls = engine.getServiceOrNull(StoredCalls.SERVICE_NAME);
        if (calls == null) {
            return;
        }
        Object context = Proxy.newProxyInstance(
                MapServiceContext.class.getClassLoader(),
                new Class<?>[] {MapServiceContext.class},
                (proxy, method, arguments) -> {
                    try {
                        Object result = method.invoke(hazelcasts, arguments);
                        return result instanceof QueryEngine queries ? new StoredQueryEngine(calls, queries) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        try {
            PrivateFields.set(TransactionalMapProxySupport.class, FIELD, map, context);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the field was there when the member started", e);
        }
    }
}
