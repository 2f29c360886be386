package io.throughline.localpostgres.folder;

import io.throughline.localpostgres.LocalPostgresException;
import io.throughline.localpostgres.LocalPostgresException.Code;
import io.throughline.localpostgres.account.Account;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Predicate;
import org.apache.commons.io.file.PathUtils;

/** Whole folders. */
public final class Tree {

    private Tree() {}

    /** Deletes a folder with all that is in it, if it exists. Links are deleted, and not followed. */
    public static void delete(Path folder) {
        try {
            PathUtils.delete(folder);
        } catch (IOException failure) {
            throw FolderFailure.of(folder, failure);
        }
    }

    /**
     * Copies a folder that a server may be writing to: what vanishes meanwhile is left out.
     *
     * @param left whether a path, relative to the folder, is left out
     */
    public static void copy(Path from, Path to, Account account, Predicate<Path> left) {
        try {
            Files.walkFileTree(from, new Copying(from, to, account, left));
        } catch (InterruptedIOException interrupted) {
            throw new LocalPostgresException(Code.CLOSED, "The copy of " + from + " was broken off.", interrupted);
        } catch (IOException failure) {
            throw FolderFailure.of(from, failure);
        }
    }

    /** Commons IO's copy fails on a file that vanishes, and gives folders the default mode, which PostgreSQL refuses. */
    private static final class Copying extends SimpleFileVisitor<Path> {

        private final Path from;
        private final Path to;
        private final Account account;
        private final Predicate<Path> left;

        Copying(Path from, Path to, Account account, Predicate<Path> left) {
            this.from = from;
            this.to = to;
            this.account = account;
            this.left = left;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            if (failure instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
            if (left.test(from.relativize(folder))) {
                return FileVisitResult.SKIP_SUBTREE;
            }
            Path copy = to.resolve(from.relativize(folder));
            Files.createDirectory(
                    copy, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            account.own(copy);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            Path relative = from.relativize(file);
            if (!left.test(relative)) {
                try {
                    Path copy = to.resolve(relative);
                    Files.copy(file, copy);
                    Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
                    account.own(copy);
                } catch (NoSuchFileException vanished) {
                    return FileVisitResult.CONTINUE;
                }
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
