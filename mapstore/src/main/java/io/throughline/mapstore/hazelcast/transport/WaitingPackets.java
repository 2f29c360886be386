package io.throughline.mapstore.hazelcast.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.server.ServerConnectionManager;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.hazelcast.hook.NodeHooks;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Lets a packet wait for the handshake of its connection. Without a connection, Hazelcast tries a packet five more times within 1.5 s, and
 * then drops it without telling the sender ({@code TcpServerConnectionManagerBase.send}). A member that has just started can need longer for
 * TLS. If the packet belongs to a migration, its partition then stands still for six minutes.
 *
 * <p>This class takes the place of the scheduler of those tries. Thread-safe.
 */
final class WaitingPackets extends ScheduledThreadPoolExecutor {

    private static final long LOOK_MILLIS = 100;

    /** Each try waits as long as the other member allows for a handshake. */
    private static final int MOST_LOOKS = 50;

    private static final String TARGET = "targetAddress";

    private final Node node;

    private WaitingPackets(Node node) {
        super(1, Daemons.named("throughline-waiting-packets"));
        this.node = node;
    }

    static void putInto(Node node) {
        try {
            PrivateFields.require(
                    Class.forName("com.hazelcast.internal.server.tcp.TcpServerConnectionManagerBase$SendTask"), TARGET);
            NodeHooks.replaceSendScheduler(node, new WaitingPackets(node));
        } catch (ReflectiveOperationException e) {
            throw new StartRefusedException(
                    "this Hazelcast does not let packets wait for a TLS handshake. Use Hazelcast 5.7.0", e);
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable nextTry, long delay, TimeUnit unit) {
        return super.schedule(() -> runAfterHandshake(nextTry, MOST_LOOKS), delay, unit);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Hazelcast does not look at the result of a try either.
    private void runAfterHandshake(Runnable nextTry, int looksLeft) {
        if (looksLeft > 0 && isBeingGreeted(targetOf(nextTry))) {
            super.schedule(() -> runAfterHandshake(nextTry, looksLeft - 1), LOOK_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            nextTry.run();
        }
    }

    private Address targetOf(Runnable nextTry) {
        try {
            return (Address) PrivateFields.get(nextTry.getClass(), TARGET, nextTry);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the field was there when the member started", e);
        }
    }

    /** A connection has its address from the start, but Hazelcast finds it by that only after the members' greeting. */
    private boolean isBeingGreeted(Address address) {
        ServerConnectionManager connections = node.getServer().getConnectionManager(EndpointQualifier.MEMBER);
        return node.getClusterService().getMember(address) != null
                && connections.get(address) == null
                && connections.getConnections().stream().anyMatch(open -> address.equals(open.getRemoteAddress()));
    }
}
