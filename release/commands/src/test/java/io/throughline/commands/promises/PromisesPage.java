package io.throughline.commands.promises;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Compares the tests that the page of promises names with those that CI runs. A link in a promise's column of tests names all tests of that page. */
final class PromisesPage {

    static final String PATH = "docs/reference/promises.md";

    private static final String HEADER = "| promise | shown by |";
    private static final Pattern TEST = Pattern.compile("\\b([A-Z]\\w*[a-z0-9](?:Test|IT)|test_\\w+\\.py)\\b");
    private static final Pattern PAGE = Pattern.compile("]\\(([^):#]+\\.md)");

    private PromisesPage() {}

    /** Returns one sentence for each promise that names no test, and for each named test that CI leaves out. */
    static List<String> problems(Path root) throws IOException {
        String promises = Files.readString(root.resolve(PATH));
        List<String> rows = promises.lines()
                .dropWhile(line -> !line.equals(HEADER))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .toList();
        List<String> problems = new ArrayList<>();
        if (rows.isEmpty()) {
            problems.add(PATH + " has no table with the header " + HEADER);
        }
        Set<String> names = new TreeSet<>(find(TEST, promises));
        for (String row : rows) {
            List<String> tests = testsOf(root, row);
            if (tests.isEmpty()) {
                problems.add("This promise names no test: " + row);
            }
            names.addAll(tests);
        }
        CiTests ci = new CiTests(root);
        for (String name : names) {
            ci.whyLeftOut(name).ifPresent(why -> problems.add("CI does not run " + name + ", because " + why + "."));
        }
        return problems;
    }

    private static List<String> testsOf(Path root, String row) throws IOException {
        String cell = row.replaceFirst("^.*\\|(?=.*\\|)", "");
        List<String> tests = new ArrayList<>(find(TEST, cell));
        for (String page : find(PAGE, cell)) {
            tests.addAll(find(TEST, Files.readString(root.resolve(PATH).resolveSibling(page))));
        }
        return tests;
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
