package io.throughline.member;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/** An earlier release, compiled from the repository's history with today's libraries and none of today's own classes. */
enum EarlierRelease {
    FIRST("6f123ea"),
    VERSION_0_1_0("25e2933"),
    VERSION_0_2_0("d63f366"),
    VERSION_0_3_0("d2d19a36"),
    VERSION_0_4_0("447b7c67"),
    VERSION_0_5_0("3eb94ebe");

    /** The modules that a member has been made of in any release, and the resilient client. Each release has only some of them. */
    private static final List<String> MODULES =
            List.of("grid-tls", "grid-core", "mapstore", "grid-admin", "grid-member", "resilient-map");

    private final String commit;

    EarlierRelease(String commit) {
        this.commit = commit;
    }

    /** Returns a class path. */
    List<Path> buildIn(Path parent) throws IOException, InterruptedException {
        Path sources = Files.createDirectories(parent.resolve(commit + "/sources"));
        Path classes = Files.createDirectories(parent.resolve(commit + "/classes"));
        List<Path> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(EarlierRelease::isLibrary)
                .toList();

        checkOut(sources);
        compile(sources, libraries, classes);
        for (String module : MODULES) {
            copy(sources.resolve(module + "/src/main/resources"), classes);
        }
        copy(sources.resolve("sql"), classes.resolve("io/throughline/sql"));
        copy(sources.resolve("config"), classes.resolve("io/throughline/member/config"));
        return Stream.concat(Stream.of(classes), libraries.stream()).toList();
    }

    /** Runs a command of {@code grid-member} from a class path of {@link #buildIn}. */
    static void gridMember(List<Path> release, String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(
                java, "-XX:TieredStopAtLevel=1", "-cp", joined(release), "io.throughline.member.MemberCommand"));
        command.addAll(List.of(arguments));
        run(command.toArray(String[]::new));
    }

    /** Looks into the jar, because its name and its place depend on the modules and on how Maven was called. */
    private static boolean isLibrary(Path entry) {
        if (!Files.isRegularFile(entry)) {
            return false;
        }
        try (ZipFile jar = new ZipFile(entry.toFile())) {
            return jar.stream().noneMatch(file -> file.getName().startsWith("io/throughline/"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void checkOut(Path sources) throws IOException, InterruptedException {
        assumeTrue(
                new ProcessBuilder("git", "cat-file", "-e", commit).start().waitFor() == 0,
                "a shallow clone lacks commit " + commit);
        String archive = sources.resolveSibling("sources.tar").toAbsolutePath().toString();
        run("git", "-C", "..", "archive", "-o", archive, commit);
        run("tar", "-xf", archive, "-C", sources.toString());
    }

    private void compile(Path sources, List<Path> libraries, Path classes) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-nowarn", "-proc:none", "-parameters", "-encoding", "UTF-8", "-cp", joined(libraries)));
        arguments.addAll(List.of("-d", classes.toString()));
        for (String module : MODULES) {
            filesIn(sources.resolve(module + "/src/main/java")).stream()
                    .map(Path::toString)
                    .filter(file -> file.endsWith(".java"))
                    .forEach(arguments::add);
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException("commit " + commit + " doesn't compile with today's libraries");
        }
    }

    private static String joined(List<Path> classPath) {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : filesIn(from)) {
            Path copy = to.resolve(from.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
    }

    /** Returns nothing for a folder that the release lacks. */
    private static List<Path> filesIn(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException(command[0] + " has exited with " + process.exitValue() + ": " + output);
        }
    }
}
