package io.throughline.mapstore.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Hazelcast may change its internal classes in any version, so using another one must be a visible decision. */
class InternalClassesTest {

    private static final Path LIST = Path.of("hazelcast-internals.txt");

    /** Matches up to the dollar sign of a nested class, which therefore counts as its outer class. */
    private static final Pattern INTERNAL = Pattern.compile("com/hazelcast/(\\w+/)*(impl|internal)/[\\w/]+");

    @Test
    void the_list_has_exactly_the_internal_classes_that_the_code_uses() throws IOException {
        List<String> listed = Files.readAllLines(LIST).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        List<String> used = HazelcastLinks.read().orElseThrow().links().stream()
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
}
