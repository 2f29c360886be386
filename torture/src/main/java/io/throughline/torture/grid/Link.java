package io.throughline.torture.grid;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.HostAndPort;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network between clients and a member, or the servers of one shard. It can hold back what the clients send, and delivers that later even if they
 * have closed their connections, as a stalled proxy does. Answers always pass, so what it holds is a request that the server has not
 * seen. Thread-safe.
 */
public final class Link implements AutoCloseable {

    private static final int CONNECT_MILLIS = 10_000;

    private final String name;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private boolean holding;

    /** @param name of the member or the shard */
    public Link(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** Returns a new address that leads to this server. */
    public HostAndPort to(HostAndPort server) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        ServerSocket listener = new ServerSocket(0, 0, loopback);
        open.add(listener);
        start(() -> accept(listener, server));
        return new HostAndPort(loopback.getHostAddress(), listener.getLocalPort());
    }

    public synchronized void hold() {
        holding = true;
    }

    public synchronized void deliver() {
        holding = false;
        notifyAll();
    }

    /** Returns whether it had to wait. */
    private synchronized boolean awaitDelivery() throws InterruptedException {
        boolean waits = holding;
        while (holding) {
            wait();
        }
        return waits;
    }

    private void accept(ServerSocket listener, HostAndPort server) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                start(() -> connect(client, server));
            } catch (IOException closed) {
                // The loop ends if it was the listener that was closed.
            }
        }
    }

    private void connect(Socket client, HostAndPort address) {
        Socket server = new Socket();
        open.addAll(List.of(client, server));
        try (client;
                server) {
            // The logins that have piled up would use up the server's max_connections, so they are dropped.
            if (!awaitDelivery()) {
                client.setTcpNoDelay(true);
                server.setTcpNoDelay(true);
                server.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
                Thread answers = start(() -> carryAnswers(server, client));
                carryRequests(client, server);
                // Closing the socket now could reset the connection before the server has read the last request.
                server.shutdownOutput();
                answers.join();
            }
        } catch (IOException serverGone) {
            // The client learns it from the end of its connection.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.removeAll(Set.of(client, server));
        }
    }

    private void carryRequests(Socket client, Socket server) throws InterruptedException {
        byte[] buffer = new byte[65_536];
        try {
            InputStream requests = client.getInputStream();
            for (int read = requests.read(buffer); read >= 0; read = requests.read(buffer)) {
                awaitDelivery();
                server.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException oneSideGone) {
            // The caller ends the connection.
        }
    }

    private static void carryAnswers(Socket server, Socket client) {
        try (client) {
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException oneSideGone) {
            // Closing the client's socket ends the other direction too.
        }
    }

    private Thread start(Runnable work) {
        return Daemons.start("link-to-" + name, work);
    }

    @Override
    public void close() {
        try {
            for (Closeable socket : open) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the link to " + name + " cannot be closed", e);
        } finally {
            deliver();
        }
    }
}
