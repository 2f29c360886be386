package io.throughline.member.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.internal.Finding.Level;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class DiagnosisTest {

    @Test
    void neither_a_lone_clock_nor_the_last_line_vouches_for_what_was_not_seen() {
        List<Finding> findings = new ArrayList<>(Clocks.judge(Map.of("server", 9_000L)));
        findings.add(new Finding(Level.WARNING, "server", "archive", "it fails"));
        StringWriter text = new StringWriter();

        new Diagnosis(findings).print(new PrintWriter(text), Ansi.OFF);

        assertThat(text.toString())
                .contains("The checks that ran found no broken promise", "This could not be checked: the clocks.")
                .doesNotContain("fine", "No promise is broken", "nothing costs speed");
    }
}
