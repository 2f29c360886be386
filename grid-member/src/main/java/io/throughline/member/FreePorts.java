package io.throughline.member;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Ports of loopback for members that are started later, by tests, the benchmark and the torture command. They lie below those that
 * the system gives to connections: one of these could have the port by then, or a member that looks for another there be connected to
 * itself. Thread-safe.
 */
public final class FreePorts {

    /** Not where a JVM beside this one begins. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(10_000 + (int) (ProcessHandle.current().pid() % 50) * 100);

    /** The UDP ports of the same numbers keep other JVMs off, as those of local shards do. */
    private static final Queue<DatagramSocket> CLAIMS = new ConcurrentLinkedQueue<>();

    private FreePorts() {}

    /** So many, and others each time. */
    public static List<Integer> take(int count) {
        return IntStream.generate(NEXT::getAndIncrement)
                .filter(FreePorts::claim)
                .limit(count)
                .boxed()
                .toList();
    }

    private static boolean claim(int port) {
        try {
            CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }
}
