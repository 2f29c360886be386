package io.throughline.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the manual with parts that are generated from the code. Each part stands between the lines
 * {@code <!-- generated: NAME -->} and {@code <!-- end -->}.
 */
final class GeneratedPage {

    private final Path file;

    /** Takes the page's path under docs, such as {@code reference/errors.md}. */
    GeneratedPage(String path) {
        file = Path.of("../../docs").resolve(path);
    }

    /** Fails unless the named part has this text. With {@code -Dgenerate}, it writes the text into the page instead. */
    void assertHolds(String part, String text) throws IOException {
        String page = Files.readString(file);
        String opening = "<!-- generated: " + part + " -->";
        String closing = "<!-- end -->";
        assertThat(page).as("the markers in %s", file).containsOnlyOnce(opening).containsSubsequence(opening, closing);
        int start = page.indexOf(opening) + opening.length();
        int end = page.indexOf(closing, start);
        String wanted = "\n\n" + text.stripTrailing() + "\n\n";

        if (System.getProperty("generate") != null) {
            Files.writeString(file, page.substring(0, start) + wanted + page.substring(end));
        } else {
            assertThat(page.substring(start, end))
                    .as(
                            "The part \"%s\" of %s is out of date. Make your change in the code, and then run%n"
                                    + "mvn -pl release/commands -am -Dtest='Generated*Test'"
                                    + " -Dsurefire.failIfNoSpecifiedTests=false -Dgenerate test",
                            part, file)
                    .isEqualTo(wanted);
        }
    }

    /** Returns the first two lines of a Markdown table. */
    static String header(String... columns) {
        return row(columns) + "|" + "---|".repeat(columns.length) + "\n";
    }

    /** Returns one line of a Markdown table. */
    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
