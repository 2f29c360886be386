package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.MemberProcess;
import io.throughline.member.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CollectorTest {

    @TempDir
    private Path folder = Path.of("");

    /** A JVM that is given two of them doesn't start. */
    @Test
    void one_among_the_jvms_options_takes_the_place_of_the_builders() {
        MemberProcess member = MemberProcess.builder(folder)
                .home(folder.resolve("member"))
                .jvmOption("-XX:+UseParallelGC")
                .start();

        assertThat(member.exitCode().join())
                .as("it came as far as to miss its configuration")
                .isEqualTo(ExitCode.CONFIG.status());
    }
}
