package io.throughline.localpostgres.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.localpostgres.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTest {

    @TempDir
    private Path folder = Path.of("");

    /** A new server on a busy machine takes its time. */
    @Test
    void a_login_is_waited_for_as_long_as_any_answer() throws IOException {
        Secrets secrets = new Secrets(folder);
        Files.writeString(secrets.postgres(), "secret");
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            long begun = System.nanoTime();

            assertThatThrownBy(() -> new Login(secrets)
                            .connect(silent.getLocalPort(), "postgres", Duration.ofSeconds(6))
                            .close())
                    .isInstanceOf(SQLException.class);

            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(5_900));
        }
    }
}
