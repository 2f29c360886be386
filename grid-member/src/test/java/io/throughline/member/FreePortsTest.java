package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.internal.PortClaims;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    @Test
    void a_port_is_given_once_and_never_to_a_connection() throws IOException {
        int first = FreePorts.take(1).get(0);
        try (PortClaims neighbour = new PortClaims();
                ServerSocket taken = new ServerSocket()) {
            int inUse = neighbour.take(1, List.of(), first).get(0);
            assertThat(inUse).isNotEqualTo(first);
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), inUse));
            assertThat(FreePorts.take(3))
                    .doesNotContain(first, taken.getLocalPort())
                    .doesNotHaveDuplicates()
                    .allMatch(port -> port < 32_768, "below the range of Linux, which begins lowest");
        }
    }
}
