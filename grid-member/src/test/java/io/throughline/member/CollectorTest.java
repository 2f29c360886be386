package io.throughline.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.localmembers.MemberProcess;
import io.throughline.member.process.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CollectorTest {

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource({"512m, Serial", "1G, G1"})
    void the_heap_decides_the_collector(String heap, String collector) {
        MemberProcess member = MemberProcess.builder(folder)
                .home(folder.resolve("member"))
                .heap(heap)
                .jvmOption("-Xlog:gc")
                .start();
        member.exitCode().join();

        assertThat(member.log()).content().contains("Using " + collector);
    }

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
