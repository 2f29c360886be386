package io.throughline.localmembers;

import io.throughline.mapstore.common.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A proxy on a free loopback port, whose owner injects network faults by deciding what becomes of each connection. Thread-safe. */
public final class TcpProxy implements AutoCloseable {

    private static final int CONNECT_MILLIS = 10_000;

    public enum Direction {
        TO_SERVER,
        TO_CLIENT
    }

    /** Work that may block. If it fails, its connection is cut. */
    public interface Step<T> {
        void run(T subject) throws IOException, InterruptedException;
    }

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();

    /** @param serve runs in a thread of its own for each client, whose connection is cut when it returns */
    public TcpProxy(Step<Connection> serve) throws IOException {
        Daemons.start("proxy-" + port(), () -> accept(serve));
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns {@code host:port}. */
    public String address() {
        return "127.0.0.1:" + port();
    }

    private void accept(Step<Connection> serve) {
        while (!listener.isClosed()) {
            try {
                Connection connection = new Connection(listener.accept());
                open.add(connection);
                Daemons.start("proxy-" + port(), () -> {
                    try {
                        connection.runOrCut(serve, connection);
                    } finally {
                        connection.cut();
                    }
                });
            } catch (IOException closed) {
                // The loop ends if it was the listener that was closed.
            }
        }
    }

    @Override
    public void close() {
        closeSocket(listener);
        open.forEach(Connection::cut);
    }

    private static void closeSocket(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The sockets to one client and to its server. */
    public final class Connection {

        public final Socket client;
        public final Socket server = new Socket();

        private Connection(Socket client) {
            this.client = client;
        }

        public void connect(InetSocketAddress address) throws IOException {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            server.connect(address, CONNECT_MILLIS);
        }

        /** Runs a step for both directions at once, and returns when both have ended. */
        public void bothWays(Step<Direction> step) throws IOException, InterruptedException {
            Thread answers = Daemons.start("proxy-" + port(), () -> runOrCut(step, Direction.TO_CLIENT));
            step.run(Direction.TO_SERVER);
            answers.join();
        }

        /** Hands on what arrives until the sender ends it, and returns true. Returns false if a socket fails. */
        public boolean read(Direction direction, Step<byte[]> arrived) throws InterruptedException {
            byte[] buffer = new byte[65_536];
            try {
                InputStream sent = (direction == Direction.TO_SERVER ? client : server).getInputStream();
                for (int read = sent.read(buffer); read >= 0; read = sent.read(buffer)) {
                    arrived.run(Arrays.copyOf(buffer, read));
                }
                return true;
            } catch (IOException oneSideGone) {
                return false;
            }
        }

        public void write(Direction direction, byte[] bytes) throws IOException {
            (direction == Direction.TO_SERVER ? server : client)
                    .getOutputStream()
                    .write(bytes);
        }

        public void cut() {
            open.remove(this);
            closeSocket(client);
            closeSocket(server);
        }

        private <T> void runOrCut(Step<T> step, T subject) {
            try {
                step.run(subject);
            } catch (IOException | InterruptedException e) {
                cut();
            }
        }
    }
}
