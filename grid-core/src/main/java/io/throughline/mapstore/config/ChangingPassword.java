package io.throughline.mapstore.config;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a password file each time it is asked. A file that is being replaced can be missing or empty for a moment, so the last usable
 * password stands in for a file that cannot be used. Thread-safe.
 */
final class ChangingPassword implements Supplier<String> {

    private static final Logger log = LoggerFactory.getLogger(ChangingPassword.class);

    private final Path file;
    private String password;
    private String reported = "";

    /** @param file with its symbolic links unresolved, because Kubernetes replaces a secret by changing one of them */
    ChangingPassword(Path file, String password) {
        this.file = file;
        this.password = password;
    }

    Path file() {
        return file;
    }

    @Override
    public synchronized String get() {
        try {
            password = PasswordFile.content(file);
            reported = "";
        } catch (IllegalArgumentException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(reported)) {
                log.warn("The password that was last read stays in use, because {}", problem);
                reported = problem;
            }
        }
        return password;
    }
}
