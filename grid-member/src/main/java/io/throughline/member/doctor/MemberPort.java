package io.throughline.member.doctor;

import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Whether a member listens at an address, and can be reached from here. */
final class MemberPort {

    private static final int PATIENCE_MILLIS = 2_000;

    /** What members greet each other with: Hazelcast 5.7 answers it before anything else is said ({@code Protocols.CLUSTER}). */
    private static final byte[] GREETING = "HZC".getBytes(StandardCharsets.US_ASCII);

    private MemberPort() {}

    static Finding check(String address) {
        String subject = MemberFindings.subject(address);
        try (Socket socket = new Socket()) {
            HostAndPort place = HostAndPort.parse(address);
            socket.connect(new InetSocketAddress(place.host(), place.port()), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            return greets(socket)
                    ? new Finding(Level.FINE, subject, "port", "it listens, and is reached from here")
                    : new Finding(
                            Level.BREAKS_PROMISE,
                            subject,
                            "port",
                            "something that is no member has this port. End it, or give the member another --port, and"
                                    + " change member-list in hazelcast.yaml everywhere");
        } catch (IOException | IllegalArgumentException e) {
            return new Finding(
                    Level.BREAKS_PROMISE,
                    subject,
                    "port",
                    "can't be reached: " + e.getMessage()
                            + ". Start it, or open the port to this machine, the other members and the clients");
        }
    }

    private static boolean greets(Socket socket) throws IOException {
        socket.getOutputStream().write(GREETING);
        try {
            return Arrays.equals(socket.getInputStream().readNBytes(GREETING.length), GREETING);
        } catch (IOException silentOrClosed) {
            return false;
        }
    }
}
