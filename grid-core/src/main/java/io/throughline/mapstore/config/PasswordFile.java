package io.throughline.mapstore.config;

import io.throughline.mapstore.config.text.FileFault;
import io.throughline.mapstore.config.text.MalformedYamlException;
import io.throughline.mapstore.config.text.SettingsText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A file that holds one password and nothing else; a line break at its end is not part of it.
 *
 * <p>As with PostgreSQL's own password file, nobody but its owner may have a right to it. One case is let through: a
 * file on a read-only file system that others may read but not write. So container engines mount their secrets (mode
 * 0444 or 0644), the container being the wall that the mode is elsewhere; and nobody could change the mode there.
 */
public final class PasswordFile {

    /** The most that PostgreSQL accepts (PG_MAX_AUTH_TOKEN_LENGTH). The access tokens of cloud providers have several kilobytes. */
    private static final int LARGEST = 65_535;

    private PasswordFile() {}

    /**
     * @return a secret whose {@link Secret#current} follows the file
     * @throws IllegalArgumentException with what is wrong with the file and what would be right; never its content
     */
    public static Secret read(Path file) {
        String password = content(file);
        return new Secret(password, new ChangingPassword(file, password));
    }

    /**
     * Reads a password that a command only passes on. The file may have any mode, and may be a pipe.
     *
     * @throws IllegalArgumentException with what is wrong with the file; never its content
     */
    public static Secret readOnce(Path file) {
        try (InputStream content = Files.newInputStream(file)) {
            byte[] bytes = content.readNBytes(LARGEST + 1);
            if (bytes.length > LARGEST) {
                throw new IllegalArgumentException(
                        file + " is too large; a password has " + LARGEST + " bytes at most");
            }
            return new Secret(password(file, SettingsText.of(bytes)));
        } catch (MalformedYamlException e) {
            throw new IllegalArgumentException(file + " can't be used: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + FileFault.of(file).orElse(" can't be read: " + e), e);
        }
    }

    /** Returns the file of a secret that {@link #read} has made. */
    public static Optional<Path> of(Secret password) {
        return password.source() instanceof ChangingPassword changing ? Optional.of(changing.file()) : Optional.empty();
    }

    static String content(Path file) {
        FileFault.of(file).ifPresent(fault -> {
            throw new IllegalArgumentException(file + fault);
        });
        try {
            refuseOpenTo(file);
            if (Files.size(file) > LARGEST) {
                throw new IllegalArgumentException(
                        file + " has " + Files.size(file) + " bytes; a password has " + LARGEST + " at most");
            }
            return password(file, SettingsText.of(Files.readAllBytes(file)));
        } catch (MalformedYamlException e) {
            throw new IllegalArgumentException(file + " can't be used: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " can't be read by this user: " + e, e);
        }
    }

    private static String password(Path file, String content) {
        String password = content.endsWith("\n") ? content.substring(0, content.length() - 1) : content;
        password = password.endsWith("\r") ? password.substring(0, password.length() - 1) : password;
        if (password.isBlank()) {
            throw new IllegalArgumentException(file + " is empty; it should hold the password and nothing else");
        }
        if (password.contains("\n")) {
            throw new IllegalArgumentException(
                    file + " holds more than one line; it should hold the password and nothing else");
        }
        return password;
    }

    /** @throws IllegalArgumentException if a file with a secret is open to others than its owner */
    public static void refuseOpenTo(Path file) throws IOException {
        if (!Files.getFileStore(file).supportsFileAttributeView("posix")) {
            return;
        }
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
        if (openTo(mode, Files.getFileStore(file).isReadOnly())) {
            throw new IllegalArgumentException(file + " is open to others than its owner (mode "
                    + PosixFilePermissions.toString(mode) + "); run: chmod 600 " + file);
        }
    }

    static boolean openTo(Set<PosixFilePermission> mode, boolean readOnlyFileSystem) {
        Set<PosixFilePermission> others = EnumSet.noneOf(PosixFilePermission.class);
        others.addAll(mode);
        others.removeAll(EnumSet.of(
                PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE, PosixFilePermission.OWNER_EXECUTE));
        if (readOnlyFileSystem) {
            others.remove(PosixFilePermission.GROUP_READ);
            others.remove(PosixFilePermission.OTHERS_READ);
        }
        return !others.isEmpty();
    }
}
