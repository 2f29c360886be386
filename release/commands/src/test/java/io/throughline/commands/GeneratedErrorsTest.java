package io.throughline.commands;

import static io.throughline.commands.GeneratedPage.header;
import static io.throughline.commands.GeneratedPage.row;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's table of error codes from the Javadoc of {@link ErrorCode}. */
class GeneratedErrorsTest {

    private static final Path SOURCE = Path.of("../../grid-core/src/main/java/io/throughline/mapstore/ErrorCode.java");

    @Test
    void the_page_explains_every_code_as_its_javadoc_does() throws IOException {
        String source = Files.readString(SOURCE).replaceAll("\n +\\* ", " ");
        String rows = Stream.of(ErrorCode.values())
                .map(ErrorCode::name)
                .sorted()
                .map(code -> row("`" + code + "`", meaning(code, source)))
                .collect(joining());

        new GeneratedPage("reference/errors.md").assertHolds("codes", header("code", "meaning") + rows);
    }

    private static String meaning(String code, String source) {
        Matcher javadoc =
                Pattern.compile("/\\*\\* (.+)\\s+\\*/\\s+" + code + "\\b").matcher(source);
        assertThat(javadoc.find()).as("%s has a Javadoc of one paragraph", code).isTrue();
        return javadoc.group(1).replaceAll("\\{@code (.+?)}", "`$1`");
    }
}
