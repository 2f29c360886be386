package io.throughline.localpostgres.folder;

import io.throughline.localpostgres.account.Account;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Small text files, read whole and replaced whole: whoever is killed in the middle leaves the old or the new one. */
public final class TextFile {

    private TextFile() {}

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw FolderFailure.of(file, failure);
        }
    }

    /** Replaces a file that everyone may read; it lasts through a loss of power. */
    public static void replace(Path file, String text) {
        replace(file, text, "rw-r--r--", draft -> {});
    }

    /** Replaces a file that only its owner may read, never readable for others in between; it lasts as well. */
    public static void replaceSecret(Path file, String text) {
        replace(file, text, "rw-------", draft -> {});
    }

    /** Replaces a file that only the user of PostgreSQL may read, and that is written anew at each start. */
    public static void replaceFor(Account account, Path file, String text) {
        replace(file, text, "rw-------", account::own);
    }

    private static void replace(Path file, String text, String permissions, WholeFile.Rights rights) {
        try (FileChannel folder = FileChannel.open(file.toAbsolutePath().resolveSibling(""))) {
            WholeFile.replaceName(
                    file,
                    text,
                    rights,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
            // The new name lasts only once its folder has been flushed.
            folder.force(true);
        } catch (IOException failure) {
            throw FolderFailure.of(file, failure);
        }
    }
}
