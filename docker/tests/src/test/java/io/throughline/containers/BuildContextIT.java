package io.throughline.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Maven stops at once if one is missing, and only users build the image from the sources. */
class BuildContextIT {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern OUR_DEPENDENCY =
            Pattern.compile("<dependency>\\s*<groupId>io.throughline</groupId>\\s*<artifactId>(.+?)<");

    @Test
    void the_pom_of_every_module_goes_to_who_builds_the_images() throws IOException {
        List<String> sent = Files.readAllLines(ROOT.resolve("docker/grid/Dockerfile.dockerignore"));

        assertThat(sent).containsAll(poms().stream().map(pom -> "!" + pom).toList());
    }

    @Test
    void the_sources_of_every_module_that_a_sent_module_needs_are_sent_too() throws IOException {
        List<String> sent = Files.readAllLines(ROOT.resolve("docker/grid/Dockerfile.dockerignore"));

        for (String sources :
                sent.stream().filter(line -> line.endsWith("/src/main")).toList()) {
            String pom = Files.readString(ROOT.resolve(sources.substring(1).replace("src/main", "pom.xml")));
            assertThat(OUR_DEPENDENCY.matcher(pom).results().map(module -> "!" + module.group(1) + "/src/main"))
                    .isSubsetOf(sent);
        }
    }

    @Test
    void no_key_and_no_password_goes_to_the_builder() throws IOException {
        // The last line that matches a file decides.
        assertThat(Files.readAllLines(ROOT.resolve("docker/grid/Dockerfile.dockerignore")))
                .endsWith("**/*.key", "**/*.password");
    }

    private static List<String> poms() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT, 3)) {
            return files.filter(file -> file.endsWith("pom.xml"))
                    .map(file -> ROOT.relativize(file).toString())
                    .filter(file -> !file.contains("target/"))
                    // A test builds this application, which is no module.
                    .filter(file -> !file.startsWith("release/application/"))
                    .toList();
        }
    }
}
