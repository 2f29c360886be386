package io.throughline.localpostgres.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortClaimsTest {

    private static final int FIRST = 28_701;

    @Test
    void a_port_that_another_grid_claims_is_passed_over_although_nobody_listens_on_it() {
        try (PortClaims one = new PortClaims();
                PortClaims other = new PortClaims()) {
            List<Integer> first = one.take(3, List.of(), FIRST);
            assertThat(first).hasSize(3).doesNotHaveDuplicates();
            assertThat(other.take(3, List.of(), FIRST)).hasSize(3).doesNotContainAnyElementsOf(first);
        }
    }

    @Test
    void a_port_in_use_is_passed_over() throws IOException {
        try (PortClaims claims = new PortClaims();
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(claims.take(1, List.of(taken.getLocalPort()), FIRST)).doesNotContain(taken.getLocalPort());
        }
    }

    @Test
    void a_member_whose_port_is_taken_moves_and_the_others_keep_theirs() throws IOException {
        List<Integer> ports;
        try (PortClaims claims = new PortClaims()) {
            ports = claims.take(3, List.of(), FIRST + 100);
        }
        try (PortClaims claims = new PortClaims();
                ServerSocket taken = new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress())) {
            List<Integer> next = claims.take(3, ports, FIRST + 100);
            assertThat(next.subList(1, 3)).isEqualTo(ports.subList(1, 3));
            assertThat(next.get(0)).isNotIn(ports).isNotEqualTo(taken.getLocalPort());
        }
    }

    @Test
    void those_of_the_last_time_are_taken_again_once_they_are_let_go() {
        List<Integer> ports;
        try (PortClaims claims = new PortClaims()) {
            ports = claims.take(2, List.of(), FIRST + 50);
        }
        try (PortClaims claims = new PortClaims()) {
            assertThat(claims.take(3, ports, FIRST))
                    .startsWith(ports.get(0), ports.get(1))
                    .hasSize(3);
        }
    }

    @Test
    void a_port_that_is_claimed_until_exit_is_given_once_and_never_to_a_connection() {
        int first = PortClaims.untilExit(1).get(0);
        try (PortClaims neighbour = new PortClaims()) {
            assertThat(neighbour.claim(first)).isFalse();
        }
        assertThat(PortClaims.untilExit(3))
                .doesNotContain(first)
                .doesNotHaveDuplicates()
                .allMatch(port -> port < 32_768, "below the range of Linux, which begins lowest");
    }
}
