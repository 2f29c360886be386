package io.throughline.mapstore.hazelcast.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.server.ServerConnection;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.tls.channel.TlsChannel;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stops a starting member that a secure grid does not let in, or that does not trust the grid. Hazelcast would try for five minutes.
 *
 * <p>An address that has turned this member away several times is given up. The member may still find its cluster at another address,
 * so one wrong neighbour stops nobody from joining. But it must not found a cluster, which would compete for the shards,
 * unless that neighbour has another cluster-name.
 *
 * <p>Thread-safe.
 */
public final class JoinAttempts {

    /** A member that ends in the middle of a handshake looks like one refusal. */
    private static final int TRIES = 3;

    private final Node node;
    private final Map<Address, Attempt> latest = new ConcurrentHashMap<>();
    private final Map<Address, Integer> failures = new ConcurrentHashMap<>();
    private final Map<Address, String> givenUp = new ConcurrentHashMap<>();
    private volatile boolean started;

    /** A refused member shuts down, and forgets that it is the master before it forgets that it has joined ({@code resetJoinState}). */
    private volatile boolean refused;

    public JoinAttempts(Node node) {
        this.node = node;
    }

    /** Must be called before Hazelcast adds its handlers to the channel. */
    public void watch(Channel channel) {
        if (!started
                && channel.isClientMode()
                && channel.attributeMap().get(Address.class) instanceof Address address) {
            Attempt before = latest.get(address);
            Attempt attempt = new Attempt(address, before != null && before.wasHungUpOn());
            channel.inboundPipeline().addLast(attempt);
            latest.put(address, attempt);
            channel.addCloseListener(closed -> attempt.countIfRefused());
        }
    }

    /** Tells whether this member has founded a cluster in spite of a refusal, or of what may be one. It must then serve nobody. */
    public boolean isShutOut() {
        boolean founded = !started && node.isMaster();
        return refused
                || (founded && (!givenUp.isEmpty() || latest.values().stream().anyMatch(Attempt::wasHungUpOn)));
    }

    /** @throws StartRefusedException if the member is shut out */
    public void end() {
        List<String> obstacles = isShutOut()
                ? latest.values().stream()
                        .flatMap(attempt -> attempt.obstacle().stream())
                        .toList()
                : List.of();
        if (!obstacles.isEmpty()) {
            refused = true;
            throw new StartRefusedException(
                    "this member cannot join " + String.join(". It cannot join ", obstacles)
                            + ". Compare the block security, the authority and the member certificate on both. If that address belongs to another grid,"
                            + " give this one its own cluster-name, or list only this grid's hosts and ports under join in hazelcast.yaml");
        }
        started = true;
        latest.clear();
    }

    private final class Attempt extends GreetingCheck {

        private final Address address;
        private final boolean followsHangUp;
        private volatile String answer = "";

        Attempt(Address address, boolean followsHangUp) {
            this.followsHangUp = followsHangUp;
            this.address = address;
        }

        @Override
        boolean passes(String greeting) throws IOException {
            answer = greeting;
            if (greeting.equals(NEEDS_TLS)) {
                throw new EOFException("the other member requires TLS");
            }
            failures.remove(address);
            givenUp.remove(address);
            return true;
        }

        /** Hazelcast connects again and again. An attempt that is still under way must not hide how the one before it ended. */
        boolean wasHungUpOn() {
            return (channel.isClosed() || followsHangUp)
                    && channel.bytesRead() == 0
                    && channel.attributeMap().containsKey(TlsChannel.class);
        }

        /** Says why this address forbids founding a cluster. A member without TLS hangs up, but so does a proxy in front of a stopped one. */
        Optional<String> obstacle() {
            if (!givenUp.containsKey(address) && !wasHungUpOn()) {
                return Optional.empty();
            }
            Neighbour neighbour = Neighbour.at(address, node.getConfig().getClusterName());
            if (neighbour == Neighbour.OTHER_CLUSTER) {
                // Hazelcast does the same, so that it does not keep looking there for a lost half.
                node.getJoiner().unblacklist(address);
                node.getJoiner().blacklist(address, true);
                return Optional.empty();
            }
            if (neighbour == Neighbour.PLAIN && wasHungUpOn()) {
                giveUp("that member has no TLS. To secure a running grid, begin with mode: accept on every member");
            }
            return Optional.ofNullable(givenUp.get(address));
        }

        void countIfRefused() {
            if (answer.equals(NEEDS_TLS)) {
                giveUp("that member requires TLS, and this one has no block security or has mode: accept");
            } else if (answer.isEmpty()
                    && channel.attributeMap().containsKey(TlsChannel.class)
                    && channel.bytesRead() > 0
                    && failures.merge(address, 1, Integer::sum) >= TRIES) {
                ServerConnection connection = Transport.connectionOf(channel);
                giveUp(
                        connection.getCloseCause() == null
                                ? connection.getCloseReason()
                                : "that member has not accepted this one's certificate, and its log says why");
            }
        }

        private void giveUp(String reason) {
            if (!started) {
                givenUp.put(address, address + ", because " + reason);
                node.getJoiner().blacklist(address, false);
            }
        }
    }
}
