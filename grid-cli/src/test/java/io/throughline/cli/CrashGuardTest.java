package io.throughline.cli;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.cli.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashGuardTest {

    /** Its main thread waits for ever, while another thread fills the heap and keeps it full. */
    static final class FullHeap {

        private FullHeap() {}

        public static void main(String[] arguments) throws InterruptedException {
            CrashGuard.install(failure -> System.err.println(failure.text()));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println("the hook ran")));
            List<byte[]> kept = new ArrayList<>();
            new Thread(() -> {
                        while (kept.size() < Integer.MAX_VALUE) {
                            kept.add(new byte[1 << 14]);
                        }
                    })
                    .start();
            Thread.currentThread().join();
            System.out.println(kept.size());
        }
    }

    @Test
    void a_full_heap_in_a_background_thread_ends_the_process_with_70(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path err = folder.resolve("err");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FullHeap.class.getName())
                .redirectError(err.toFile())
                .start();
        try {
            assertThat(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isEqualTo(ExitCode.DEFECT.status());
            assertThat(err).content().contains("ran out of memory", "the hook ran");
        } finally {
            process.destroyForcibly();
        }
    }
}
