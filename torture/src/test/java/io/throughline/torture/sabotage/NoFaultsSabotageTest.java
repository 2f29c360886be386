package io.throughline.torture.sabotage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A short torture without faults finds each correction of a map operation that is taken out. */
@Tag("faults")
@Tag("sabotage")
final class NoFaultsSabotageTest {

    static Stream<Sabotage> sabotages() {
        return Stream.of(Sabotage.values()).filter(sabotage -> !sabotage.needsFaults());
    }

    @ParameterizedTest
    @MethodSource("sabotages")
    void the_checker_finds_a_violation(Sabotage sabotage) throws Exception {
        Path out = SabotageTrial.FOLDER.resolve(sabotage.text() + "-short.txt");

        int exitCode = SabotageTrial.run(SabotagedTorture.broken(sabotage, List.of("--seconds=15", "--seed=3")), out);

        String report = Files.readString(out);
        SabotageTrial.deleteWhatWasKept(report);
        assertThat(report).as("a history shows it, and not only an error").contains("Violated: ");
        assertThat(exitCode).isEqualTo(1);
    }
}
