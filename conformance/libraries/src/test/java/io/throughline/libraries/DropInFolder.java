package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes a site's folder the configuration of a new grid, by running {@code grid-member init --drop-in}. */
final class DropInFolder {

    static final Path MEMBER_JAR =
            Path.of("../../grid-member/target/grid-member.jar").toAbsolutePath();

    private DropInFolder() {}

    /** Returns the new throughline.yaml. The grid expects one member, so a stalled machine loses no majority. */
    static Path init(Site site, int port) throws IOException, InterruptedException {
        Path log = site.folder().resolve("init.log");
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                MEMBER_JAR.toString(),
                "init",
                "--drop-in",
                "--open",
                "--apply",
                "--durability=single",
                "--config=" + site.folder(),
                "--members=127.0.0.1:" + port,
                "--postgres=postgresql://postgres@" + site.server().address() + "/" + site.name(),
                "--password-file=" + site.server().passwordFile());
        Process init = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        int status = init.waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
        return site.folder().resolve("throughline.yaml");
    }
}
