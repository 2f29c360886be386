package io.throughline.torture.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

final class LinkTest {

    @Test
    void what_was_held_arrives_although_its_sender_has_gone() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 0, loopback);
                Link link = new Link("shard-1")) {
            HostAndPort address = link.to(new HostAndPort(loopback.getHostAddress(), listener.getLocalPort()));
            Socket client = new Socket(loopback, address.port());
            try (Socket server = listener.accept()) {
                try (client) {
                    link.hold();
                    client.getOutputStream().write(new byte[] {1, 2});
                    server.getOutputStream().write(3);
                    assertThat(client.getInputStream().read())
                            .as("an answer passes")
                            .isEqualTo(3);
                }
                server.setSoTimeout(100);
                assertThatThrownBy(() -> server.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

                link.deliver();

                server.setSoTimeout(0);
                assertThat(server.getInputStream().readAllBytes()).containsExactly(1, 2);
            }
        }
    }
}
