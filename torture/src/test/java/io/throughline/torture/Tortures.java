package io.throughline.torture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.throughline.cli.GridMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** Runs {@code ./grid torture} in this JVM. */
final class Tortures {

    private Tortures() {}

    /** Returns the JSON report of a run with these options, and fails the test unless the run has passed and its faults have struck. */
    static JsonNode passed(String... options) throws IOException {
        return passed(new StringWriter(), options);
    }

    /** @param err receives the lines of progress */
    static JsonNode passed(StringWriter err, String... options) throws IOException {
        StringWriter out = new StringWriter();

        int exitCode = GridMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.concat(Stream.of("torture", "--json"), Stream.of(options))
                        .toArray(String[]::new));
        System.out.println(err + out.toString());

        assertThat(exitCode).as(err + out.toString()).isZero();
        JsonNode report = new ObjectMapper().readTree(out.toString());
        assertThat(report.path("faults")).allMatch(fault -> fault.path("struck").booleanValue(), "has struck");
        return report;
    }
}
