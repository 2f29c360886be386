package io.throughline.mapstore;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.transaction.HazelcastXAResource;
import io.throughline.mapstore.hazelcast.access.ClientXaResource;
import io.throughline.mapstore.internal.XaErrors;

/** Gives a transaction manager an XA resource whose errors it understands. Thread-safe. */
public final class XaResources {

    private XaResources() {}

    /**
     * Use this in place of a client's {@code getXAResource()}, also for recovery. Hazelcast's client throws every error of a commit as a
     * runtime exception. This resource throws an {@code XAException} with the standard code, and can forget a failed branch.
     * Members refuse the writes of any other client's resource to a stored map.
     */
    public static HazelcastXAResource of(HazelcastInstance hazelcast) {
        HazelcastXAResource resource = hazelcast.getXAResource();
        return resource instanceof XaErrors ? resource : new ClientXaResource(resource);
    }
}
