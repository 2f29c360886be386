package io.throughline.localpostgres.internal;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * A loopback port that answers no SYN, like the port of a machine without power. The kernel drops a SYN while the listener's queue of
 * connections is full, so this needs no firewall and no privileges. For one thread.
 */
public final class SilentPort implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int NO_ANSWER_MILLIS = 200;

    /** PostgreSQL's queue has room for twice its max_connections. */
    private static final int LONGEST_QUEUE = 1_000;

    private final List<Closeable> sockets = new ArrayList<>();
    private int port;

    private SilentPort(int port) {
        this.port = port;
    }

    /** @param port one that nobody listens on, or 0 for any free one */
    public static SilentPort take(int port) {
        SilentPort silent = new SilentPort(port);
        try {
            ServerSocket listener = new ServerSocket();
            silent.sockets.add(listener);
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(LOOPBACK, port), 1);
            silent.port = listener.getLocalPort();
            silent.fillQueue();
            return silent;
        } catch (IOException e) {
            throw silent.failed(e);
        }
    }

    /** @param port of a server that is frozen, and therefore takes no connection out of its queue */
    public static SilentPort ofFrozenServer(int port) {
        SilentPort silent = new SilentPort(port);
        try {
            silent.fillQueue();
            return silent;
        } catch (IOException e) {
            throw silent.failed(e);
        }
    }

    private void fillQueue() throws IOException {
        while (sockets.size() < LONGEST_QUEUE) {
            Socket socket = new Socket();
            sockets.add(socket);
            try {
                socket.connect(new InetSocketAddress(LOOPBACK, port), NO_ANSWER_MILLIS);
            } catch (SocketTimeoutException full) {
                return;
            }
        }
        throw new IOException("it still accepts connections");
    }

    private UncheckedIOException failed(IOException cause) {
        close();
        return new UncheckedIOException("Port " + port + " could not be silenced: " + cause.getMessage(), cause);
    }

    public int port() {
        return port;
    }

    @Override
    public void close() {
        try {
            for (Closeable socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
