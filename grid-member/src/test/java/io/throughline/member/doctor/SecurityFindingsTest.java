package io.throughline.member.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.hazelcast.config.Config;
import io.throughline.admin.Inspection;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityFindingsTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @TempDir
    Path folder;

    private GridConfig grid(String host, String settings) throws IOException {
        return new GridConfigReader()
                .read(Files.writeString(
                        folder.resolve("throughline.yaml"),
                        "database: {password-env: PATH}\ndurability: single\nshards: {shard-1: {hosts: ['" + host
                                + ":5432']}}\nmaps: {kv: {value-format: text}}\n" + settings));
    }

    private static Config listeningOn(String member) {
        Config config = new Config().setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().getJoin().getTcpIpConfig().addMember(member);
        return config;
    }

    private static String warnings(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.level() == Level.WARNING)
                .map(Finding::text)
                .collect(Collectors.joining("\n"));
    }

    private String ofSettings(String host, String settings) throws IOException {
        return warnings(SecurityFindings.ofSettings(grid(host, settings), new Config()));
    }

    private String ofMember(String figures, String settings) throws IOException {
        return warnings(SecurityFindings.ofMember(
                new ObjectMapper().readTree(figures.replace('\'', '"')),
                grid("localhost", settings),
                listeningOn("127.0.0.1"),
                NOW));
    }

    @Test
    void a_grid_without_security_is_warned_only_beyond_loopback() throws IOException {
        GridConfig open = grid("db.example", "");
        assertThat(SecurityFindings.ofSettings(open, listeningOn("127.0.0.1:5701,localhost,[::1]:5701")))
                .isEmpty();
        for (Config exposed : List.of(
                listeningOn("192.0.2.1"),
                listeningOn("127.0.0.1").setProperty("hazelcast.socket.bind.any", "true"),
                new Config())) {
            assertThat(warnings(SecurityFindings.ofSettings(open, exposed))).contains("beyond loopback");
        }
        assertThat(ofMember("{'address': '127.0.0.1:5701', 'security': null}", ""))
                .isEmpty();
        assertThat(ofMember("{'address': '192.0.2.1:5701'}", "")).contains("beyond loopback", "security: {mode: off}");
        assertThat(ofSettings("db.example", "")).contains("do not start", "security: {mode: off}");
        assertThat(ofSettings("db.example", "security: {mode: off}")).contains("the mode is off");
    }

    @Test
    void weak_settings_of_a_secure_grid_are_named() throws IOException {
        assertThat(ofSettings("localhost", "security: {plain-clients: [192.0.2.0/24]}"))
                .isEmpty();
        assertThat(ofSettings("localhost", "security: {plain-clients: [192.0.2.0/23]}"))
                .contains("192.0.2.0/23");
        assertThat(ofSettings("localhost", "security: {mode: prefer}")).contains("the mode is prefer");
        assertThat(ofSettings("db.example", "security: {}\nconnections: {tls: require}"))
                .contains("db.example:5432", "verify-full");
        assertThat(ofSettings("db.example", "security: {}\nconnections: {tls: verify-full, root-certificate: system}"))
                .isEmpty();
    }

    @Test
    void a_setting_of_hazelcast_that_bypasses_security_breaks_a_promise() throws IOException {
        assertThat(Inspection.ofSettings(new Config(), grid("localhost", "security: {}"), "hazelcast.yaml"))
                .anyMatch(finding -> finding.level() == Level.BREAKS_PROMISE
                        && finding.text().contains("bypass: a join by multicast"));
        assertThat(Inspection.ofSettings(new Config(), grid("localhost", ""), "hazelcast.yaml"))
                .noneMatch(finding -> finding.check().equals("security"));
    }

    @Test
    void a_missing_certificate_is_found_before_a_restart_stops_a_member() throws IOException {
        Path file = grid("localhost", "security: {}").file();
        assertThat(Doctor.obstaclesToStart(folder, file))
                .singleElement()
                .asString()
                .contains("ca.pem does not exist");
    }

    @Test
    void a_member_that_differs_is_named_with_its_unprotected_clients() throws IOException {
        assertThat(ofMember("{'security': null}", "security: {}")).contains("its mode is off", "restart");
        assertThat(ofMember(
                        "{'security': {'mode': 'prefer', 'unprotectedClientCount': 1, 'unprotectedClients': ['ada']}}",
                        "security: {}"))
                .contains("its mode is prefer", "1 to clients: ada")
                .doesNotContain("restart");
    }

    @ParameterizedTest
    @CsvSource({"31, FINE", "30, WARNING", "-1, BREAKS_PROMISE"})
    void a_certificate_is_judged_by_the_days_that_it_has_left(int days, Level level) {
        assertThat(CertificateFindings.ofEnd("", "", NOW.plus(Duration.ofDays(days)), NOW)
                        .level())
                .isEqualTo(level);
    }
}
