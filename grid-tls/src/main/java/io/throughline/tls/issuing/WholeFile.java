package io.throughline.tls.issuing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes a file so that a reader sees either the old content or the new, also after a kill or a loss of power. If the file is a symbolic
 * link, its target is replaced. Stateless.
 */
public final class WholeFile {

    private WholeFile() {}

    /** Gives a draft its owner or permissions before it takes the file's place. */
    public interface Rights {
        void giveTo(Path draft) throws IOException;
    }

    /**
     * Replaces a file that one process writes at a time. The file gets the owner and the permissions of any new file of this process, and
     * its folder must exist. The draft's name ends in {@code .new}, so the next call removes a draft that a killed process has left.
     */
    public static void replace(Path file, String text) throws IOException {
        replaceName(target(file), text, draft -> {});
    }

    /** As {@link #replace}, but a symbolic link is itself replaced, so root can write in a folder of another user. */
    public static void replaceName(Path file, String text, Rights rights, FileAttribute<?>... mode) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        if (!Files.isDirectory(draft, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(draft);
        }
        publish(Files.createFile(draft, mode), text, rights, file);
    }

    /** A replaced file keeps its owner, group and permissions, so a member can still read what root has renewed. */
    public static void write(Path file, String text) {
        writeKeepingRights(file, text, "rw-r--r--");
    }

    /** As {@link #write}, but only its owner can read a new file, from the first byte. */
    public static void writeSecret(Path file, String text) {
        writeKeepingRights(file, text, "rw-------");
    }

    private static void writeKeepingRights(Path file, String text, String permissionsIfNew) {
        try {
            Path target = target(file);
            // The JDK gives a temporary file to its owner alone.
            Path draft = Files.createTempFile(Files.createDirectories(target.getParent()), ".draft", "");
            publish(draft, text, written -> keepRights(target, written, permissionsIfNew), target);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    file + " cannot be written (" + e + "). Run this as the owner of the file and of its folder", e);
        }
    }

    private static void keepRights(Path target, Path draft, String permissionsIfNew) throws IOException {
        PosixFileAttributeView rights = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
        if (rights != null && Files.exists(target)) {
            PosixFileAttributes before = Files.readAttributes(target, PosixFileAttributes.class);
            rights.setGroup(before.group());
            rights.setPermissions(before.permissions());
            rights.setOwner(before.owner());
        } else if (rights != null) {
            rights.setPermissions(PosixFilePermissions.fromString(permissionsIfNew));
        }
    }

    private static Path target(Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    }

    private static void publish(Path draft, String text, Rights rights, Path file) throws IOException {
        try {
            // Without the flush, a loss of power could leave the new name with no text behind it.
            Files.writeString(draft, text, StandardOpenOption.SYNC, LinkOption.NOFOLLOW_LINKS);
            rights.giveTo(draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
