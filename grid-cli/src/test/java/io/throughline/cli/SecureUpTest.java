package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.hazelcast.client.HazelcastClient;
import io.throughline.cli.fixture.Grids;
import io.throughline.cli.fixture.Launcher;
import io.throughline.cli.fixture.Result;
import io.throughline.cli.fixture.Secure;
import io.throughline.cli.fixture.SharedGrid;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.member.init.SecureFolder;
import io.throughline.tls.GridTls;
import io.throughline.tls.pem.TlsFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.Certificate;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What {@code up --secure} makes and prints. The Python client's tests run the snippet for Python. */
@ExtendWith(Grids.class)
@Tag("slow")
class SecureUpTest {

    private final SharedGrid grid;
    private final GridDirectory directory;

    SecureUpTest(@Secure SharedGrid grid) {
        this.grid = grid;
        this.directory = GridDirectory.at(grid.directory());
    }

    @Test
    void the_java_snippet_works_as_printed(Launcher launcher) throws IOException {
        String snippet = grid.up().out().replaceFirst("(?s).*?\nJava (.*?)\n\n.*", "$1");
        Path source = Files.writeString(grid.newFile("Printed.java"), """
        import com.hazelcast.client.*;
        import com.hazelcast.client.config.*;
        import com.hazelcast.map.*;
        import java.nio.file.*;
        class Printed {
            public static void main(String[] arguments) throws Exception {
                %s
                System.out.println(kv.get("a"));
                System.exit(0);
            }
        }""".formatted(snippet));
        String jars = Stream.of(GridTls.class, HazelcastClient.class)
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .collect(Collectors.joining(":"));

        Result run = launcher.shell(
                Map.of("CLASSPATH", jars), "exec \"$JAVA_HOME/bin/java\" " + Launcher.JVM_OPTIONS + " " + source);

        assertThat(run.expect(ExitCode.DONE).out()).contains("hello");
    }

    @Test
    void the_password_stays_in_its_file() throws IOException {
        Path file = SecureFolder.at(directory.config()).administrator().passwordFile();
        String password = Files.readString(file).strip();

        assertThat(grid.up().out())
                .contains(file.toString(), "config-authority.key", "https://")
                .doesNotContain(password);
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(directory.config().resolve("hazelcast-client.yaml"))
                .content()
                .contains("GridTls.login")
                .doesNotContain(password);
    }

    @Test
    void the_option_on_a_running_grid_points_to_the_command_which_asks_the_members() {
        assertThat(grid.grid("up", "--secure").expect(ExitCode.BUSY).err()).contains("'./grid secure'");

        JsonNode report = grid.grid("secure", "--json").expect(ExitCode.DONE).json();

        assertThat(report.fieldNames()).toIterable().contains("secure", "mode", "members", "next");
        assertThat(report.path("secure").asBoolean()).isTrue();
        assertThat(report.at("/members/0/mode").asText()).isEqualTo("require");
    }

    @Test
    void a_member_shows_a_renewed_certificate_without_a_restart() throws IOException {
        Certificate before = shown();

        grid.grid("certificates", "--renew").expect(ExitCode.DONE);

        await().until(() -> !shown().equals(before));
    }

    private Certificate shown() throws IOException {
        String health = directory.existingState().members().get(0).health().replace("http:", "https:");
        HttpsURLConnection connection =
                (HttpsURLConnection) URI.create(health).toURL().openConnection();
        connection.setSSLSocketFactory(
                TlsFiles.ofCaller(directory.config().resolve("tls/ca.pem"), GridTls.DEFAULT_MEMBER_NAME)
                        .context()
                        .getSocketFactory());
        try {
            connection.connect();
            return connection.getServerCertificates()[0];
        } finally {
            connection.disconnect();
        }
    }
}
