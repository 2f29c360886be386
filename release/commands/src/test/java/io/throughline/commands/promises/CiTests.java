package io.throughline.commands.promises;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows which Java test classes and Python test files CI runs on a machine without a container engine. */
final class CiTests {

    private static final Pattern PYTHON_TEST = Pattern.compile("(?m)^((?:@.*\n(?:[ )].*\n)*)*)(?:async )?def test_");
    private static final Pattern PYTHON_FILE_MARKS = Pattern.compile("(?m)^pytestmark\\b.*(?:\n[ \\]].*)*");
    private static final Pattern EXCLUDED_MARK = Pattern.compile("mark\\.(soak|skip)\\b");

    private final Path root;
    private final Map<Path, Pom> modules = new LinkedHashMap<>();
    private final List<String> excludedTags;
    private final JavaTests java;

    CiTests(Path root) throws IOException {
        this.root = root;
        Pom parent = Pom.in(root);
        for (Pom module : parent.withModules().toList()) {
            if (Files.isDirectory(module.testSources())) {
                try (Stream<Path> files = Files.walk(module.testSources())) {
                    files.forEach(file -> modules.put(file, module));
                }
            }
        }
        excludedTags = parent.tagsThatCiLeavesOut();
        java = new JavaTests(List.copyOf(modules.keySet()), excludedTags);
    }

    /** Is empty if CI runs at least one test of this class or file. If several classes have the name, that must hold for each. */
    Optional<String> whyLeftOut(String name) throws IOException {
        if (name.endsWith(".py")) {
            return whyPytestLeavesOut(root.resolve("clients/python/tests").resolve(name));
        }
        List<Map.Entry<Path, Pom>> classes = modules.entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(name + ".java"))
                .toList();
        if (classes.isEmpty()) {
            return Optional.of("no module has such a test");
        }
        return classes.stream()
                .flatMap(entry -> whyMavenLeavesOut(entry.getKey(), entry.getValue()).stream())
                .findFirst();
    }

    private Optional<String> whyMavenLeavesOut(Path source, Pom module) {
        String where = root.relativize(module.folder()).toString();
        if (module.needsContainerEngine()) {
            return Optional.of("the tests of " + where + " need a container engine");
        }
        if (!module.selects(source)) {
            return Optional.of("the pom.xml of " + where + " does not let Surefire run it");
        }
        return java.anyRuns(source)
                ? Optional.empty()
                : Optional.of("in " + where + " it has no enabled test without the tags " + excludedTags);
    }

    private static Optional<String> whyPytestLeavesOut(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.of("the Python client has no such test");
        }
        String text = Files.readString(file);
        boolean runs = PYTHON_FILE_MARKS.matcher(text).results().noneMatch(marks -> excludes(marks.group()))
                && PYTHON_TEST.matcher(text).results().anyMatch(test -> !excludes(test.group(1)));
        return runs ? Optional.empty() : Optional.of("it has no test without the marks soak and skip");
    }

    private static boolean excludes(String marks) {
        return EXCLUDED_MARK.matcher(marks).find();
    }
}
