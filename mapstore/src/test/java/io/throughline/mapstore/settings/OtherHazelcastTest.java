package io.throughline.mapstore.settings;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member on the real jars of other Hazelcast versions, which the build copies to target/other-hazelcast. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class OtherHazelcastTest {

    private record Run(int exitCode, String output) {}

    @Test
    void hazelcast_5_5_is_refused_before_the_settings_are_read(@TempDir Path folder) throws Exception {
        Run run = run("5.5.0", folder.resolve("absent.yaml"), folder);

        assertThat(run.output())
                .contains("StartRefusedException: Hazelcast 5.5.0 is on the class path and does not fit (")
                .contains("Put hazelcast-5.7.0.jar there");
        assertThat(run.exitCode()).isNotZero();
    }

    @Test
    void hazelcast_5_6_serves_with_all_corrections(GridDatabase database, @TempDir Path folder) throws Exception {
        Run run = run(
                "5.6.0",
                database.settings("members: 1\nallowed-packages: [com.example.orders]\n" + database.yaml()),
                folder);

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output())
                .contains("this is 5.6.0")
                .doesNotContain("built otherwise", "Hazelcast is unknown", "cannot check");
        assertThat(
                        Stream.of("shard-1", "shard-2")
                                .flatMap(shard -> database
                                        .query(
                                                shard,
                                                "SELECT key || '=' || value FROM kv.entries WHERE value IS NOT NULL")
                                        .stream()))
                .containsExactlyInAnyOrder("put=1", "transaction=12", "processor=12", "processors=12");
    }

    private static Run run(String version, Path settings, Path folder) throws IOException, InterruptedException {
        String jar = Path.of("target", "other-hazelcast", "hazelcast-" + version + ".jar")
                .toString();
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> entry.matches(".*hazelcast-5[\\d.]+\\.jar") ? jar : entry)
                .collect(joining(File.pathSeparator));
        Path output = folder.resolve("output");
        Process member = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        OtherHazelcastMember.class.getName(),
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            member.waitFor(3, TimeUnit.MINUTES);
        } finally {
            member.destroyForcibly();
        }
        return new Run(member.waitFor(), Files.readString(output));
    }
}
