package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hazelcast may change its internal classes in any version, so using another one must be a visible decision. */
class InternalClassesTest {

    private static final Path LIST = Path.of("hazelcast-internals.txt");

    /** A nested class counts as its outer class. */
    private static final Pattern INTERNAL =
            Pattern.compile("com/hazelcast/(\\w+/)*(impl|internal)/([a-z]\\w*/)*[A-Z]\\w*");

    @Test
    void the_list_has_exactly_the_internal_classes_that_the_code_uses() throws IOException {
        List<String> listed = Files.readAllLines(LIST).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        List<String> used = Stream.concat(HazelcastLinks.read().orElseThrow().links().stream(), imports().stream())
                .flatMap(link -> INTERNAL.matcher(link).results())
                .map(found -> found.group().replace('/', '.'))
                .distinct()
                .toList();

        assertThat(used.stream().filter(name -> !listed.contains(name)))
                .as("Use Hazelcast's public API instead of these classes, or add them to mapstore/%s", LIST)
                .isEmpty();
        assertThat(listed.stream().filter(name -> !used.contains(name)))
                .as("Nothing uses these classes, so remove them from mapstore/%s", LIST)
                .isEmpty();
        assertThat(listed).isSorted().doesNotHaveDuplicates();
    }

    /** The compiler copies constants, such as the types of messages, so their classes are not among the links. */
    private static List<String> imports() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String module : List.of("grid-tls", "grid-core", "mapstore")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines.stream()
                .filter(line -> line.startsWith("import "))
                .map(line -> line.replace('.', '/'))
                .toList();
    }
}
