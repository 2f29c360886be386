package io.throughline.localmembers;

import io.throughline.localmembers.TcpProxy.Connection;
import io.throughline.localmembers.TcpProxy.Direction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A loopback network between members that can be split, for tests and the torture command. Each member is reached through its own proxy,
 * which recognizes the calling member by its source port. During a split, bytes between the sides are held back until it heals, as TCP
 * would retransmit them, and new connections fail. Clients can always reach every member. Thread-safe.
 */
public final class MemberNetwork implements AutoCloseable {

    private static final int CALLING_PORTS = 40;
    private static final int GIVE_UP_MILLIS = 2_000;

    private final List<TcpProxy> proxies = new ArrayList<>();
    private final Set<Flow> flows = ConcurrentHashMap.newKeySet();
    private final int firstCallingPort;
    private List<Set<Integer>> sides = List.of();
    private boolean heldBack;
    private long bitsPerSecond;
    private long wireFreeAt = System.nanoTime();

    private MemberNetwork(int firstCallingPort) {
        this.firstCallingPort = firstCallingPort;
    }

    /** @param memberPorts where the members listen; number 1 is the first */
    public static MemberNetwork before(List<Integer> memberPorts) {
        // Below the ports that systems give out by themselves.
        int first = 20_000 + (int) (ProcessHandle.current().pid() % 80) * 150;
        MemberNetwork network = new MemberNetwork(first);
        try {
            for (int port : memberPorts) {
                int number = network.proxies.size() + 1;
                network.proxies.add(new TcpProxy(connection -> network.serve(connection, number, port)));
            }
            return network;
        } catch (IOException e) {
            network.close();
            throw new UncheckedIOException(e);
        }
    }

    /** Where each member is reached. */
    public List<String> addresses() {
        return proxies.stream().map(TcpProxy::address).toList();
    }

    /** The network section of this member's hazelcast.yaml begins with this. */
    public String settingsOf(int number) {
        return settings(proxies.get(number - 1).address(), callingPorts(number));
    }

    /** The ports that this member calls from, as {@code first-last}. */
    public String callingPorts(int number) {
        int first = firstCallingPort + (number - 1) * CALLING_PORTS;
        return first + "-" + (first + CALLING_PORTS - 1);
    }

    /** What {@link #settingsOf} is made of; both may be {@code ${…}} of a system property. */
    public static String settings(String publicAddress, String callingPorts) {
        return """
                    public-address: %s
                    outbound-ports:
                      - %s
                """.formatted(publicAddress, callingPorts);
    }

    /** @param parts the numbers of the members on each side; a member that is on no side is cut off from all others */
    public synchronized void split(List<Set<Integer>> parts) {
        sides = parts;
        heldBack = false;
    }

    /**
     * Drops all further bytes from one member to another on the connections that are open now. Those never recover, so kill the sender
     * afterwards.
     */
    public void drop(int sender, int receiver) {
        for (Flow flow : flows) {
            if (flow.sender == sender && flow.receiver == receiver) {
                flow.dropped = true;
            }
        }
    }

    /** Lets all connections between members share one wire of this speed. Zero lifts the limit. */
    public synchronized void limitTo(long bits) {
        bitsPerSecond = bits;
    }

    /** Returns the nanoseconds until these bytes have crossed the wire. */
    private synchronized long bookWire(int bytes) {
        if (bitsPerSecond == 0) {
            return 0;
        }
        long now = System.nanoTime();
        wireFreeAt = now + Math.max(0, wireFreeAt - now) + TimeUnit.SECONDS.toNanos(8L * bytes) / bitsPerSecond;
        return wireFreeAt - now;
    }

    /** Tells whether the last split has held back anything that one member sent to another. */
    public synchronized boolean hasHeldBack() {
        return heldBack;
    }

    public synchronized void heal() {
        sides = List.of();
        notifyAll();
    }

    private synchronized boolean connected(int one, int other) {
        return sides.isEmpty() || sides.stream().anyMatch(side -> side.contains(one) && side.contains(other));
    }

    private synchronized void awaitConnected(int one, int other) throws InterruptedException {
        while (!connected(one, other)) {
            heldBack = true;
            wait();
        }
    }

    /** Number of the member that calls from this port; 0 for a client. */
    private int callerAt(int port) {
        int offset = port - firstCallingPort;
        return offset >= 0 && offset < proxies.size() * CALLING_PORTS ? offset / CALLING_PORTS + 1 : 0;
    }

    private void serve(Connection connection, int member, int port) throws IOException, InterruptedException {
        int caller = callerAt(connection.client.getPort());
        if (caller != 0 && !connected(caller, member)) {
            Thread.sleep(GIVE_UP_MILLIS);
            return;
        }
        connection.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        connection.bothWays(direction -> {
            Flow flow = direction == Direction.TO_SERVER ? new Flow(caller, member) : new Flow(member, caller);
            flows.add(flow);
            boolean ended = connection.read(direction, bytes -> {
                if (caller != 0) {
                    awaitConnected(caller, member);
                    TimeUnit.NANOSECONDS.sleep(bookWire(bytes.length));
                }
                if (!flow.dropped) {
                    connection.write(direction, bytes);
                }
            });
            if (ended && caller != 0) {
                awaitConnected(caller, member); // A split holds back the end of a connection too.
            }
            flows.remove(flow);
            connection.cut();
        });
    }

    @Override
    public void close() {
        heal();
        proxies.forEach(TcpProxy::close);
    }

    /** One direction of a connection. */
    private static final class Flow {

        final int sender;
        final int receiver;
        volatile boolean dropped;

        Flow(int sender, int receiver) {
            this.sender = sender;
            this.receiver = receiver;
        }
    }
}
