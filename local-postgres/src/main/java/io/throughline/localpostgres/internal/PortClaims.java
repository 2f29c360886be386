package io.throughline.localpostgres.internal;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalPostgresException.Code;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Ports of loopback that no other grid on this machine takes while this one runs, also not while a server or member is yet to start, or
 * down for a moment. A claim is the UDP port of the same number: it is in no server's way, and ends with the process. Thread-safe.
 */
public final class PortClaims implements AutoCloseable {

    private static final byte[] LOOPBACK = {127, 0, 0, 1};
    private static final int HIGHEST = 65_535;

    private static final PortClaims UNTIL_EXIT = new PortClaims();

    private final Map<Integer, DatagramSocket> claims = new HashMap<>();

    /**
     * Claims free ports until this JVM ends, for members that start later. The ports lie below the range that the system gives to
     * outgoing connections, so no connection takes one of them in the meantime.
     */
    public static List<Integer> untilExit(int count) {
        // JVMs that run side by side begin their search at different ports.
        int first = 10_000 + (int) (ProcessHandle.current().pid() % 50) * 100;
        return UNTIL_EXIT.take(count, List.of(), first);
    }

    /**
     * Free ports.
     *
     * @param remembered each taken again in its place if it is free
     * @param first where the search for others begins
     */
    public synchronized List<Integer> take(int count, List<Integer> remembered, int first) {
        // First of all those that were somebody's already: whoever needs another must not get one of them.
        List<Integer> kept =
                remembered.stream().limit(count).filter(this::claimIfFree).toList();
        Iterator<Integer> others = IntStream.rangeClosed(first, HIGHEST)
                .filter(port -> !remembered.contains(port) && claimIfFree(port))
                .iterator();
        List<Integer> ports = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            if (index < remembered.size() && kept.contains(remembered.get(index))) {
                ports.add(remembered.get(index));
            } else if (others.hasNext()) {
                ports.add(others.next());
            } else {
                throw new LocalPostgresException(
                        Code.PORT_TAKEN, "There are not " + count + " free ports from " + first + " on. Begin lower.");
            }
        }
        return ports;
    }

    /** The claim first: to look whether a port is free takes it for a moment, in which its server couldn't start. */
    private boolean claimIfFree(int port) {
        if (!claim(port)) {
            return false;
        }
        boolean free = isFree(port);
        if (!free) {
            Objects.requireNonNull(claims.remove(port)).close();
        }
        return free;
    }

    /** Whoever listens there. False where it is claimed already. */
    public synchronized boolean claim(int port) {
        try {
            claims.put(port, new DatagramSocket(port, InetAddress.getByAddress(LOOPBACK)));
            return true;
        } catch (IOException claimed) {
            return false;
        }
    }

    /** Whether somebody listens on a claimed port: a claim keeps off only those who ask for one. */
    public synchronized boolean anyInUse() {
        return !claims.keySet().stream().allMatch(PortClaims::isFree);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(LOOPBACK), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        claims.values().forEach(DatagramSocket::close);
        claims.clear();
    }
}
