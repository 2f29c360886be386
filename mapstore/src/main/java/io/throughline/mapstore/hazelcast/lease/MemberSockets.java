package io.throughline.mapstore.hazelcast.lease;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelCloseListener;
import com.hazelcast.internal.networking.nio.NioInboundPipeline;
import com.hazelcast.internal.networking.nio.NioOutboundPipeline;
import com.hazelcast.internal.networking.nio.NioThread;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The sockets between this member and the others. A frozen member's watchdog learns of the expulsion when they close. Thread-safe. */
public final class MemberSockets {

    /**
     * Java closes a socket only when each of its selectors wakes, and an idle one sleeps for 5 s (Hazelcast 5.7.0, {@code NioThread}). A
     * channel keeps its listeners in a set, so it can be given this one repeatedly.
     */
    private static final ChannelCloseListener WAKE_SELECTORS = channel -> {
        wake(((NioInboundPipeline) channel.inboundPipeline()).owner());
        wake(((NioOutboundPipeline) channel.outboundPipeline()).owner());
    };

    private final Node node;

    MemberSockets(Node node) {
        this.node = node;
    }

    public static MemberSockets of(HazelcastInstance member) {
        return new MemberSockets(MemberInternals.of(member).engine().getNode());
    }

    /** Returns one list for each other member that counts towards a majority. */
    public List<List<Socket>> byPeer() {
        return node.getClusterService().getMembers().stream()
                .filter(member -> !member.localMember() && !member.isLiteMember())
                .map(member -> channelsTo(member).map(Channel::socket).toList())
                .toList();
    }

    /**
     * Makes the connections to a member end with a reset, whenever Hazelcast closes them. An orderly close would wait behind the bytes that
     * no longer fit into a frozen member's receive buffer.
     */
    void resetWhenClosed(UUID id) {
        Member member = node.getClusterService().getMember(id);
        if (member == null) {
            return;
        }
        channelsTo(member).forEach(channel -> {
            channel.addCloseListener(WAKE_SELECTORS);
            try {
                channel.socket().setSoLinger(true, 0);
            } catch (SocketException ignored) {
                // The socket is closed already.
            }
        });
    }

    /** The sum falls when a connection closes. */
    long bytesReadFrom(Member member) {
        return channelsTo(member).mapToLong(Channel::bytesRead).sum();
    }

    private Stream<Channel> channelsTo(Member member) {
        return node
                .getServer()
                .getConnectionManager(EndpointQualifier.MEMBER)
                .getAllConnections(member.getAddress())
                .stream()
                .filter(TcpServerConnection.class::isInstance)
                .map(connection -> ((TcpServerConnection) connection).getChannel());
    }

    /** A pipeline has no owner while it moves to another thread. */
    private static void wake(@Nullable NioThread owner) {
        if (owner != null) {
            owner.getSelector().wakeup();
        }
    }
}
