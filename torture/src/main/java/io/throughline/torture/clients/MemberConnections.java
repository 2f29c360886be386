package io.throughline.torture.clients;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.core.HazelcastInstance;

/** Looks at a client's connections, which Hazelcast's API does not show. */
public final class MemberConnections {

    private MemberConnections() {}

    /** A connection becomes active when its login has been answered. */
    public static boolean areComplete(HazelcastInstance client) {
        return ((HazelcastClientProxy) client)
                        .client
                        .getConnectionManager()
                        .getActiveConnections()
                        .size()
                >= client.getCluster().getMembers().size();
    }
}
