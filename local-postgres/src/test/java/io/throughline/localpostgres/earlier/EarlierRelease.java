package io.throughline.localpostgres.earlier;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.throughline.localpostgres.folder.Tree;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;

/** An earlier release, compiled from the repository's history with today's libraries and none of today's own classes. Thread-safe. */
public enum EarlierRelease {
    /** The last release whose members may not share a cluster with today's. */
    VERSION_0_5_0("3eb94ebe"),
    VERSION_0_6_0("12f44c8a");

    /** The modules of a member, of the resilient client and of {@code ./grid}. */
    private static final List<String> MODULES = List.of(
            "grid-tls",
            "grid-core",
            "mapstore",
            "grid-admin",
            "grid-member",
            "resilient-map",
            "local-postgres",
            "local-members",
            "grid-cli");

    /** The tests of all modules share this folder, so a release is compiled once until {@code mvn clean}. */
    private static final Path BUILDS =
            Path.of("../target/earlier-releases").toAbsolutePath().normalize();

    private final String commit;

    EarlierRelease(String commit) {
        this.commit = commit;
    }

    /** Returns the release's classes and the libraries of the calling test. The first call compiles the release. */
    public synchronized List<Path> classPath() throws IOException, InterruptedException {
        List<Path> libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(EarlierRelease::isLibrary)
                .toList();
        Path classes = Files.createDirectories(BUILDS).resolve(commit);
        try (FileChannel otherJvms = FileChannel.open(BUILDS.resolve(commit + ".lock"), CREATE, WRITE)) {
            otherJvms.lock();
            if (!Files.exists(classes)) {
                build(libraries, classes);
            }
        }
        return Stream.concat(Stream.of(classes), libraries.stream()).toList();
    }

    /** Writes all files of the release's commit into a folder, and returns that folder. */
    public Path checkOut(Path folder) throws IOException, InterruptedException {
        assumeTrue(
                new ProcessBuilder("git", "cat-file", "-e", commit).start().waitFor() == 0,
                "a shallow clone lacks commit " + commit);
        Path archive = Files.createDirectories(folder).resolve("sources.tar").toAbsolutePath();
        run("git", "-C", "..", "archive", "-o", archive.toString(), commit);
        run("tar", "-xf", archive.toString(), "-C", folder.toString());
        Files.delete(archive);
        return folder;
    }

    /** The classes get their place last, so a build that was interrupted is never used. */
    private void build(List<Path> libraries, Path place) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(BUILDS, "unfinished-");
        try {
            Path sources = checkOut(work.resolve("sources"));
            Path classes = Files.createDirectory(work.resolve("classes"));
            compile(sources, libraries, classes);
            for (String module : MODULES) {
                copy(sources.resolve(module + "/src/main/resources"), classes);
            }
            copy(sources.resolve("sql"), classes.resolve("io/throughline/sql"));
            copy(sources.resolve("config"), classes.resolve("io/throughline/member/config"));
            Files.move(classes, place);
        } finally {
            Tree.delete(work);
        }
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

    /** Returns nothing for a module without resources. */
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
