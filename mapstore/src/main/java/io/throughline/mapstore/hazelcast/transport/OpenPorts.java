package io.throughline.mapstore.hazelcast.transport;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;
import com.hazelcast.internal.server.tcp.TcpServer;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import java.net.ServerSocket;

/** Keeps a member without security on loopback, unless its throughline.yaml asks for an open grid. Stateless. */
public final class OpenPorts {

    private OpenPorts() {}

    /** By default Hazelcast listens on every interface, even if the member's own address is on loopback. */
    public static void narrow(Config hazelcast, GridConfig grid) {
        // This also looks at the property's parent, hazelcast.socket.bind.any.
        boolean stated = new HazelcastProperties(hazelcast).containsKey(ClusterProperty.SOCKET_SERVER_BIND_ANY);
        if (!stated && needsLoopback(grid)) {
            hazelcast.setProperty(ClusterProperty.SOCKET_SERVER_BIND_ANY.getName(), "false");
        }
    }

    /**
     * Looks at the sockets themselves, because many settings decide where they are bound. Must be called before they accept connections.
     *
     * @throws StartRefusedException if one is beyond loopback
     */
    public static void check(HazelcastInstance member, GridConfig grid) {
        if (!(MemberInternals.of(member).engine().getNode().getServer() instanceof TcpServer server)) {
            return; // Hazelcast's test members have no sockets.
        }
        for (ServerSocketRegistry.Pair port : server.getRegistry()) {
            ServerSocket socket = port.getChannel().socket();
            if (!socket.getInetAddress().isLoopbackAddress() && needsLoopback(grid)) {
                throw refusal(socket, grid);
            }
        }
    }

    private static boolean needsLoopback(GridConfig grid) {
        return grid.security() == null && !GridConfigReader.asksForOpenGrid(grid.file());
    }

    private static StartRefusedException refusal(ServerSocket socket, GridConfig grid) {
        String address = socket.getInetAddress().isAnyLocalAddress()
                ? "every network interface"
                : socket.getInetAddress().getHostAddress();
        return new StartRefusedException("""
                this member would listen on %s, port %d, where anybody could read and change every map without a login. Do one of these:
                  Secure the grid with 'grid-member init --secure' (docs/operations/security.md).
                  Ask for an open grid with the line 'security: {mode: off}' in %s.
                  Stay on loopback, with Hazelcast's interface 127.0.0.1 and its property hazelcast.socket.bind.any set to false""".formatted(address, socket.getLocalPort(), grid.file()));
    }
}
