package io.throughline.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.customers.Customers;
import com.hazelcast.client.HazelcastClient;
import io.throughline.localmembers.JavaCommand;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The example hazelcast-client. Each command runs in a new JVM that has nothing on its class path but the application and Hazelcast.
 *
 * @param address of the member
 */
record CustomersProgram(String address) {

    private static final Path LOG = Path.of("target", "customers.log");

    /** Runs one command, and returns its output. */
    String run(String... arguments) throws IOException, InterruptedException, URISyntaxException {
        List<String> classPath = List.of(
                placeOf(Customers.class).toString(),
                placeOf(HazelcastClient.class).toString());
        ProcessBuilder builder = new ProcessBuilder(JavaCommand.of(
                        List.of("-XX:TieredStopAtLevel=1"), classPath, Customers.class, List.of(arguments)))
                .redirectError(Redirect.appendTo(LOG.toFile()));
        builder.environment().put("HZCLIENT_CLUSTERNAME", "throughline");
        builder.environment().put("HZCLIENT_NETWORK_CLUSTERMEMBERS_ADDRESS", address);
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            assertThat(exitCode)
                    .as("the exit code, with this log:%n%s", Files.readString(LOG))
                    .isZero();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } finally {
            process.destroyForcibly();
        }
    }

    /** Maven gives this module the application's jar, or only its classes if the build ends before it packages them. */
    static void copyTo(Path jar) throws IOException, URISyntaxException {
        Path application = placeOf(Customers.class);
        if (Files.isDirectory(application)) {
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "cf", jar.toString(), "-C", application.toString(), ".");
        } else {
            Files.copy(application, jar);
        }
    }

    static Path placeOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
