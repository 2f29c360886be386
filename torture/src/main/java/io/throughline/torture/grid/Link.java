package io.throughline.torture.grid;

import io.throughline.localmembers.TcpProxy;
import io.throughline.localmembers.TcpProxy.Connection;
import io.throughline.localmembers.TcpProxy.Direction;
import io.throughline.mapstore.config.HostAndPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The network between clients and a member, or the servers of one shard. It can hold back what the clients send, and delivers that later even if they
 * have closed their connections, as a stalled proxy does. Answers always pass, so what it holds is a request that the server has not
 * seen. Thread-safe.
 */
public final class Link implements AutoCloseable {

    private final String name;
    private final List<TcpProxy> proxies = new CopyOnWriteArrayList<>();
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
        TcpProxy proxy = new TcpProxy(connection -> serve(connection, server));
        proxies.add(proxy);
        return new HostAndPort("127.0.0.1", proxy.port());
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

    private void serve(Connection connection, HostAndPort server) throws IOException, InterruptedException {
        // The logins that have piled up would use up the server's max_connections, so they are dropped.
        if (awaitDelivery()) {
            return;
        }
        connection.connect(new InetSocketAddress(server.host(), server.port()));
        connection.bothWays(direction -> {
            if (direction == Direction.TO_CLIENT) {
                connection.read(direction, answer -> connection.write(direction, answer));
                connection.client.close();
            } else {
                connection.read(direction, request -> {
                    awaitDelivery();
                    connection.write(direction, request);
                });
                // Closing the socket now could reset the connection before the server has read the last request.
                connection.server.shutdownOutput();
            }
        });
    }

    @Override
    public void close() {
        proxies.forEach(TcpProxy::close);
        deliver();
    }
}
