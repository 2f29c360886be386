package io.throughline.examples;

import static io.throughline.localpostgres.patience.Patience.await;

import io.throughline.localpostgres.internal.PortClaims;
import io.throughline.member.config.HazelcastYaml;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The example spring-session in a JVM of its own, with only its own dependencies. Its sessions time out after an hour. */
final class VisitsService implements AutoCloseable {

    static final Path EXAMPLE = Path.of("..", "spring-session").toAbsolutePath().normalize();

    private static final Path LOG = Path.of("target", "visits.log");

    private final int port = PortClaims.untilExit(1).get(0);
    private final Process process;

    /** @param member the address of the member, which need not be running yet */
    VisitsService(Path folder, String member) throws IOException {
        Path client =
                Files.writeString(folder.resolve("hazelcast-client.yaml"), HazelcastYaml.forClientsOf(List.of(member)));
        String classPath = EXAMPLE.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(EXAMPLE.resolve("target/class-path.txt"));
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-cp",
                        classPath,
                        "com.example.visits.VisitsApplication",
                        "--server.port=" + port,
                        "--spring.session.timeout=1h",
                        "--spring.hazelcast.config=file:" + client)
                .redirectErrorStream(true)
                .redirectOutput(LOG.toFile())
                .start();
    }

    /** Waits until the application can store a session, which its login form needs. */
    void awaitServing() {
        await("the login form; see " + LOG.toAbsolutePath())
                .atMost(Duration.ofMinutes(5))
                .failFast("the application has ended; see " + LOG.toAbsolutePath(), () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> newBrowser().get("/login").statusCode() == 200);
    }

    Browser newBrowser() {
        return new Browser(URI.create("http://127.0.0.1:" + port));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
