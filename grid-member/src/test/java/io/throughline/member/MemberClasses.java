package io.throughline.member;

import io.throughline.localmembers.MemberProcess;
import io.throughline.localmembers.MemberProcessBuilder;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * What members under test are started from: this JVM's class path, all of it in jars, and an archive of the classes that the first
 * grid's first member has loaded. It saves a third of a start's processor time.
 */
final class MemberClasses {

    /** Of this JVM alone, and gone with it: others run tests beside it. */
    private static final Path FOLDER = newFolder();

    private static final Path ARCHIVE = inFolder("classes.jsa");
    private static final List<Path> CLASS_PATH = inJars();

    private MemberClasses() {}

    private static Path newFolder() {
        try {
            Path folder = Files.createTempDirectory("member-classes-");
            folder.toFile().deleteOnExit();
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path inFolder(String name) {
        Path file = FOLDER.resolve(name);
        file.toFile().deleteOnExit();
        return file;
    }

    /** The JVM archives nothing where a folder is on the class path. */
    private static List<Path> inJars() {
        List<Path> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry);
            jars.add(Files.isDirectory(path) ? packed(path, inFolder(jars.size() + ".jar")) : path);
        }
        return jars;
    }

    private static Path packed(Path classes, Path jar) {
        int status = ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
        if (status != 0) {
            throw new IllegalStateException(classes + " can't be packed");
        }
        return jar;
    }

    static MemberProcessBuilder giveTo(MemberProcessBuilder member) {
        member.classPath(CLASS_PATH);
        return Files.exists(ARCHIVE)
                ? member.sharedArchive(ARCHIVE)
                : member.jvmOption("-XX:+RecordDynamicDumpInfo"); // it may be the one whose classes are archived
    }

    static boolean areArchived() {
        return Files.exists(ARCHIVE);
    }

    /** For all that start after this one. It is killed, because on JDK 25.0.3 it could crash when it next links a lambda. */
    static void archive(MemberProcess first) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Path said = inFolder("jcmd.out");
        try {
            new ProcessBuilder(jcmd, Long.toString(first.pid()), "VM.cds", "dynamic_dump", ARCHIVE.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(said.toFile())
                    .start()
                    .waitFor();
            first.kill();
            if (!Files.exists(ARCHIVE)) {
                throw new IllegalStateException("no archive of " + first + "'s classes: " + Files.readString(said));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
