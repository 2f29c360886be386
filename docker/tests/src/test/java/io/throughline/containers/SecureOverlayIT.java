package io.throughline.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the files of docker/secure.yml agree with each other, and with the files that they replace. It needs no engine. */
class SecureOverlayIT {

    @Test
    void the_members_settings_only_add_security() throws IOException {
        assertThat(settings("docker/secure/throughline.yaml").replaceFirst("security:\n  mode: require\n( .*\n)*", ""))
                .isEqualTo(settings("docker/throughline.yaml").replace("security: {mode: off}\n", ""));
    }

    @Test
    void only_the_overlay_lets_a_member_be_published_beyond_loopback() throws Exception {
        ProcessBuilder start = new ProcessBuilder("../grid/run-member").redirectErrorStream(true);
        start.environment().put("OPEN_ADDRESS", "0.0.0.0");
        Process member = start.start();

        assertThat(member.getInputStream()).asString(UTF_8).contains("BIND_ADDRESS is 0.0.0.0", "docker/secure.yml");
        assertThat(member.waitFor()).isEqualTo(78);
        assertThat(settings("docker-compose.yml")).contains("OPEN_ADDRESS: ${BIND_ADDRESS:-127.0.0.1}\n");
        assertThat(settings("docker/secure.yml")).contains("OPEN_ADDRESS: \"\"\n");
    }

    @Test
    void the_settings_of_prometheus_only_add_tls_and_a_login() throws IOException {
        assertThat(settings("config/prometheus/prometheus-secure.yaml")
                        .replaceFirst(" {4}scheme: https\n( {4}.*\n)*", ""))
                .isEqualTo(settings("config/prometheus/prometheus.yaml"));
    }

    @Test
    void only_management_center_may_log_in_without_tls() throws IOException {
        String address = settings("docker/secure.yml").replaceFirst("(?s).*ipv4_address: ([0-9.]+).*", "$1");

        assertThat(settings("docker/secure/throughline.yaml")).contains("plain-clients: [" + address + "]");
    }

    @Test
    void only_one_service_mounts_the_key_of_the_authority() throws IOException {
        assertThat(settings("docker/secure.yml")).containsOnlyOnce("tls-authority:/");
    }

    /** Leaves out comments and empty lines. */
    private static String settings(String file) throws IOException {
        return Files.readString(Path.of("../..", file)).replaceAll("(?m)^ *(#.*)?\n", "");
    }
}
