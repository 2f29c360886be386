package io.throughline.member.watchdog;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A process with a watchdog. The arguments are a port, the configured majority, and the number of connections to each peer. */
final class WatchedProgram {

    private WatchedProgram() {}

    public static void main(String[] arguments) throws IOException {
        List<List<Socket>> peers = new ArrayList<>();
        for (int peer = 2; peer < arguments.length; peer++) {
            List<Socket> sockets = new ArrayList<>();
            while (sockets.size() < Integer.parseInt(arguments[peer])) {
                sockets.add(new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])));
            }
            peers.add(sockets);
        }
        Watchdog.start(
                Duration.parse(System.getProperty("max.silence", "PT0.5S")),
                Integer.parseInt(arguments[1]),
                () -> peers);
        System.in.transferTo(System.out);
    }
}
