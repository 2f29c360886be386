package io.throughline.member.watchdog;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds sockets in Linux's tables of TCP sockets, where an inode number identifies each. */
final class SocketTable {

    private static final int INODE_COLUMN = 9;
    private static final String ESTABLISHED = "01";

    private SocketTable() {}

    /** A kernel without IPv6 has only one table, and other systems have none. */
    static List<Path> files() {
        return Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                .map(Path::of)
                .filter(Files::isReadable)
                .toList();
    }

    /** Returns the inodes of those sockets that the tables show as established. */
    static Map<Socket, String> inodesOf(Collection<Socket> sockets) throws IOException {
        Map<Socket, Ends> wanted = new HashMap<>();
        sockets.forEach(socket -> wanted.put(socket, Ends.of(socket)));
        Map<Socket, String> inodes = new HashMap<>();
        for (Path file : files()) {
            try (Stream<String> lines = Files.lines(file)) {
                lines.forEach(line -> wanted.forEach((socket, ends) -> {
                    if (line.contains(ends.remote() + ESTABLISHED) && line.contains(ends.localPort())) {
                        inodes.put(socket, line.strip().split(" +", -1)[INODE_COLUMN]);
                    }
                }));
            }
        }
        return inodes;
    }

    /** The two ends of a connection, as the tables print them. */
    private record Ends(String localPort, String remote) {

        /** An address is printed as words in the processor's byte order. The last word of an IPv4 address is the same in both tables. */
        static Ends of(Socket socket) {
            byte[] address = socket.getInetAddress().getAddress();
            int lastWord =
                    ByteBuffer.wrap(address).order(ByteOrder.nativeOrder()).getInt(address.length - Integer.BYTES);
            return new Ends(
                    ":%04X ".formatted(socket.getLocalPort()), "%08X:%04X ".formatted(lastWord, socket.getPort()));
        }
    }
}
