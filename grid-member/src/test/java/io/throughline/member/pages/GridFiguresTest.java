package io.throughline.member.pages;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.member.health.HealthServer;
import io.throughline.member.health.Page;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GridFiguresTest {

    @ParameterizedTest
    @CsvSource({"404, console.enabled is false in throughline.yaml", "503, this member has not joined yet"})
    void why_a_member_tells_nothing_is_passed_on(int status, String reason) throws IOException {
        try (HealthServer member = HealthServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Map.of("/console/grid.json", () -> new Page(status, "text/plain", reason + "\n")))) {
            URI health = URI.create("http://127.0.0.1:" + member.address().getPort());

            assertThatThrownBy(() -> GridFigures.ask(List.of(MemberPages.at(health))))
                    .hasMessage("no member answers: " + health + " (it says " + status + ": " + reason + ")");
        }
    }
}
