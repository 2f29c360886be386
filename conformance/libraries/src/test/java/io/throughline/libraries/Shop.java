package io.throughline.libraries;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The folder spring-application, which Maven has built against the published libraries. Its modules are "before" and "after". */
record Shop(Path folder) {

    private static final List<String> SHORT_LIVED = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
    private static final String FACT = "FACT ";
    private static final String LIBRARIES = "BOOT-INF/lib/";

    /** A running application. */
    record Run(Process process, Path log) implements AutoCloseable {

        String output() throws IOException {
            return Files.readString(log);
        }

        Set<String> facts() throws IOException {
            assertThat(output()).contains(FACT + "end");
            return output().lines()
                    .filter(line -> line.startsWith(FACT))
                    .map(line -> line.substring(FACT.length()))
                    .collect(Collectors.toSet());
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    static Shop build(Path parent, String boot, String profiles) throws IOException, InterruptedException {
        String version = property("throughline.version");
        Path repository = parent.resolve("repository");
        Path folder = parent.resolve("shop");
        execute(parent, "cp", "-R", absolute("spring-application"), folder.toString());
        execute(
                parent,
                absolute("../../release/lay-out-libraries"),
                version,
                property("localRepository"),
                repository.toString());
        execute(
                folder,
                "mvn",
                "--batch-mode",
                "--no-transfer-progress",
                "-Dmaven.repo.local=" + repository,
                "-Dboot.version=" + boot,
                "-Dthroughline.version=" + version,
                "-P" + profiles,
                "package");
        return new Shop(folder);
    }

    /** Returns the names of the jars that Maven has resolved. */
    Set<String> libraries(String module) throws IOException {
        try (ZipFile jar = new ZipFile(jar(module).toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.startsWith(LIBRARIES) && name.endsWith(".jar"))
                    .map(name -> name.substring(LIBRARIES.length()))
                    .collect(Collectors.toSet());
        }
    }

    /** Returns when the application has printed its facts, or has ended. */
    Run start(String module, Site site, String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SHORT_LIVED);
        command.addAll(List.of(
                "-Dhazelcast.phone.home.enabled=false",
                "-jar",
                jar(module).toString(),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=jdbc:postgresql://" + site.server().address() + "/" + site.name(),
                "--spring.datasource.username=postgres"));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(folder, module, ".log");
        ProcessBuilder builder = inFolder(folder, log, command);
        builder.environment().put("SPRING_DATASOURCE_PASSWORD", site.server().password());
        Run run = new Run(builder.start(), log);
        try {
            await().until(() -> !run.process().isAlive() || run.output().contains(FACT + "end"));
        } catch (RuntimeException late) {
            run.close();
            throw new AssertionError(run.output(), late);
        }
        return run;
    }

    private Path jar(String module) {
        return folder.resolve(module).resolve("target/shop.jar");
    }

    private static void execute(Path folder, String... command) throws IOException, InterruptedException {
        Path log = Files.createTempFile(folder, "command", ".log");
        ProcessBuilder builder = inFolder(folder, log, List.of(command));
        builder.environment().merge("MAVEN_OPTS", String.join(" ", SHORT_LIVED), (given, ours) -> given + " " + ours);
        Process process = builder.start();
        try {
            assertThat(process.waitFor()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static ProcessBuilder inFolder(Path folder, Path log, List<String> command) {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
    }

    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }

    private static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), "Maven sets the system property " + name);
    }
}
