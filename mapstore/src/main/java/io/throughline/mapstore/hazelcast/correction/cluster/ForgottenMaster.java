package io.throughline.mapstore.hazelcast.correction.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a new member its master back. {@code TcpIpJoiner} (5.7.0) forgets the master after {@code connection-timeout-seconds}. If the join
 * succeeds at that moment, {@code setMasterAddressToJoin} warns that it cannot do that, and does it anyway. The member then refuses every
 * migration, until the next member list makes the master drop it. Stateless.
 */
public final class ForgottenMaster {

    private static final Logger log = LoggerFactory.getLogger(ForgottenMaster.class);

    private ForgottenMaster() {}

    /** To be called after the start, and some times a second, because the joiner can go on waiting. The master is the oldest member. */
    public static void restore(Node node) {
        ClusterServiceImpl cluster = node.getClusterService();
        if (!node.isRunning() || !cluster.isJoined() || cluster.getMasterAddress() != null) {
            return;
        }
        cluster.getMembers().stream().findFirst().ifPresent(oldest -> setMaster(cluster, oldest.getAddress()));
    }

    private static void setMaster(ClusterServiceImpl cluster, Address oldest) {
        try {
            NodeHooks.setMasterIfAbsent(cluster, oldest);
        } catch (ReflectiveOperationException unknown) {
            log.warn("This member has forgotten its master and can get no partitions. Restart it.", unknown);
        }
    }
}
