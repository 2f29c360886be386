package io.throughline.examples;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.examples.plain.PlainApplication;
import io.throughline.localmembers.JavaCommand;
import io.throughline.mapstore.internal.JvmFlags;
import io.throughline.member.SharedGrid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** In a JVM of its own, as an operator starts it. */
@ExtendWith(SharedGrid.Once.class)
@Tag("soak")
class PlainApplicationTest {

    private static final Path LOG = Path.of("target", "plain-application.log");

    @Test
    void it_joins_stores_reads_and_leaves_in_order(SharedGrid grid) throws Exception {
        String key = grid.freshKey();
        Process application = start(grid.configDirectory());
        try (var questions = application.outputWriter();
                var answers = application.inputReader()) {
            questions.write(key + "=from the application\n" + key + "\n");
            questions.flush();

            assertThat(answers.readLine()).isEqualTo("stored " + key);
            assertThat(answers.readLine()).isEqualTo("from the application");
            assertThat(grid.client().getMap("kv").get(key)).isEqualTo("from the application");
            assertThat(grid.sqlOf(key).one("SELECT value FROM kv.entries WHERE key = ?", key))
                    .isEqualTo("from the application");
            await().untilAsserted(() ->
                    assertThat(grid.client().getCluster().getMembers()).hasSize(4));
        } finally {
            boolean ended = application.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            application.destroyForcibly();
            assertThat(ended).as("its input has ended, so it ends").isTrue();
        }

        assertThat(application.exitValue()).isZero();
        await().untilAsserted(() ->
                assertThat(grid.client().getCluster().getMembers()).hasSize(3));
        assertThat(Files.readString(LOG)).doesNotContain("ERROR");
    }

    private static Process start(Path folder) {
        List<String> options = new ArrayList<>(JvmFlags.member());
        options.addAll(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"));
        List<String> command = JavaCommand.of(options, List.of(), PlainApplication.class, List.of(folder.toString()));
        try {
            return new ProcessBuilder(command).redirectError(LOG.toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
