package io.throughline.tls.issuing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes a file so that a reader sees either the old content or the new, also after a kill or a loss of power. If the file is a symbolic
 * link, its target is replaced. Stateless.
 */
public final class WholeFile {

    private WholeFile() {}

    /**
     * Replaces a file that one process writes at a time. The file gets the owner and the permissions of any new file of this process, and
     * its folder must exist. The draft's name ends in {@code .new}, so the next call overwrites a draft that a killed process has left.
     */
    public static void replace(Path file, String text) throws IOException {
        Path target = target(file);
        Path draft = target.resolveSibling(target.getFileName() + ".new");
        flush(draft, text);
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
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
            try {
                flush(draft, text);
                PosixFileAttributeView rights = Files.getFileAttributeView(draft, PosixFileAttributeView.class);
                if (rights != null && Files.exists(target)) {
                    PosixFileAttributes before = Files.readAttributes(target, PosixFileAttributes.class);
                    rights.setGroup(before.group());
                    rights.setPermissions(before.permissions());
                    rights.setOwner(before.owner());
                } else if (rights != null) {
                    rights.setPermissions(PosixFilePermissions.fromString(permissionsIfNew));
                }
                Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    file + " cannot be written (" + e + "). Run this as the owner of the file and of its folder", e);
        }
    }

    private static Path target(Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    }

    /** Without the flush, a loss of power could leave the new name with no text behind it. */
    private static void flush(Path draft, String text) throws IOException {
        Files.writeString(
                draft, text, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.SYNC);
    }
}
