package io.throughline.torture.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localpostgres.TemporaryFolder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A reader's shell in a clone that has been built. The clone's {@code ./grid} is the release's launcher, with this test's class path as
 * its jars. Exported variables last from one command to the next.
 */
final class Terminal implements AutoCloseable {

    private final Path temporary = TemporaryFolder.create("manual-");
    private final Path clone = temporary.resolve("clone");

    Terminal() throws IOException {
        Path build = clone.resolve("target/grid/current");
        Path lib = Files.createDirectories(build.resolve("lib"));
        int number = 0;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            // Torture's own classes are a folder, and the JVM cannot archive classes from a class path that has one.
            if (!Path.of(entry).toAbsolutePath().startsWith(Path.of("target").toAbsolutePath())) {
                Files.createSymbolicLink(
                        lib.resolve(number++ + ".jar"), Path.of(entry).toAbsolutePath());
            }
        }
        Path launcher = Files.createDirectory(build.resolve("bin")).resolve("grid");
        Files.copy(Path.of("../release/bin/grid"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(clone.resolve("grid"), launcher);
        Files.createFile(temporary.resolve("exports"));
    }

    void save(String name, String content) throws IOException {
        Files.writeString(clone.resolve(name), content);
    }

    /** Returns what the commands have printed to standard output. The test fails if one of them fails. */
    String run(String commands) {
        Path out = temporary.resolve("out");
        Path err = temporary.resolve("err");
        ProcessBuilder shell = new ProcessBuilder(
                        "bash", "-ec", ". ../exports\n" + commands + "\nexport -p > ../exports")
                .directory(clone.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        // A developer's own settings must not lead these commands to another grid or database.
        shell.environment().keySet().removeIf(name -> name.matches("(GRID_|THROUGHLINE_|PG).*"));
        String java = System.getProperty("java.home");
        shell.environment().put("JAVA_HOME", java);
        shell.environment().merge("PATH", java + "/bin", (path, bin) -> bin + File.pathSeparator + path);
        shell.environment().put("PSQLRC", "/dev/null");
        try {
            Process process = shell.start();
            process.getOutputStream().close();
            if (!process.waitFor(5, TimeUnit.MINUTES)) {
                process.destroyForcibly().waitFor();
            }
            assertThat(process.exitValue())
                    .as("exit code of%n%s%nwhich printed%n%s%s", commands, Files.readString(out), Files.readString(err))
                    .isZero();
            return Files.readString(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    boolean has(String program) {
        return !run("command -v " + program + " || true").isEmpty();
    }

    @Override
    public void close() throws IOException {
        run("[ ! -e .grid ] || ./grid destroy --yes");
        try (Stream<Path> files = Files.walk(temporary)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
