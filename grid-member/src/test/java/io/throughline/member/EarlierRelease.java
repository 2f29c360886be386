package io.throughline.member;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A member of an earlier release, compiled from the repository's history with today's libraries. */
enum EarlierRelease {
    FIRST("6f123ea"),
    VERSION_0_1_0("25e2933"),
    VERSION_0_2_0("d63f366"),
    VERSION_0_3_0("d2d19a36");

    /** Folders of the commit, and where their files are on a class path. */
    private static final List<String> SOURCES = List.of("mapstore/src/main/java", "grid-member/src/main/java");

    private final String commit;

    EarlierRelease(String commit) {
        this.commit = commit;
    }

    /** @return a class path */
    List<Path> buildIn(Path parent) {
        Path folder = parent.resolve(commit);
        try {
            Path sources = Files.createDirectories(folder.resolve("sources"));
            Path classes = Files.createDirectories(folder.resolve("classes/io/throughline/member/config"))
                    .resolve("../../../..")
                    .normalize();
            Path archive = folder.resolve("sources.tar").toAbsolutePath();
            run(List.of(
                    "sh",
                    "-c",
                    "git -C .. archive -o '" + archive + "' " + commit + " mapstore grid-member config sql && tar -xf '"
                            + archive + "' -C '" + sources.toAbsolutePath() + "'"));
            compile(sources, classes);
            copy(sources.resolve("mapstore/src/main/resources"), classes);
            Path memberResources = sources.resolve("grid-member/src/main/resources");
            if (Files.exists(memberResources)) {
                copy(memberResources, classes);
            }
            copy(sources.resolve("sql"), classes.resolve("io/throughline/sql"));
            copy(sources.resolve("config"), classes.resolve("io/throughline/member/config"));
            return Stream.concat(Stream.of(classes), libraries()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void compile(Path sources, Path classes) throws IOException {
        try (Stream<Path> mapstore = Files.walk(sources.resolve(SOURCES.get(0)));
                Stream<Path> member = Files.walk(sources.resolve(SOURCES.get(1)))) {
            Stream<String> files =
                    Stream.concat(mapstore, member).map(Path::toString).filter(file -> file.endsWith(".java"));
            String classPath = String.join(
                    File.pathSeparator, libraries().map(Path::toString).toList());
            String[] arguments = Stream.concat(
                            Stream.of(
                                    "-nowarn", "-proc:none", "-parameters", "-d", classes.toString(), "-cp", classPath),
                            files)
                    .toArray(String[]::new);
            if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
                throw new IllegalStateException("commit " + commit + " doesn't compile with today's libraries");
            }
        }
    }

    /** Those of this JVM, but for the project's own. */
    private static Stream<Path> libraries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(
                        ".*(mapstore|grid-member)[/\\\\]target[/\\\\].*|.*[/\\\\]throughline[/\\\\]mapstore[/\\\\].*"))
                .map(Path::of);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private void run(List<String> command) throws IOException {
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            assumeTrue(process.waitFor() == 0, "a shallow clone lacks commit " + commit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
