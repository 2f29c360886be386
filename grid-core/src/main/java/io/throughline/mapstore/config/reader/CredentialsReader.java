package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.reader.Key.Text;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads {@code user} and one of {@code password-file} and {@code password-env}. */
final class CredentialsReader {

    private final Path folder;
    private final Map<String, String> environment;
    private final @Nullable Credentials login;

    /**
     * @param folder paths are relative to it
     * @param login takes the place of what the file names, unless it is null
     */
    CredentialsReader(Path folder, Map<String, String> environment, @Nullable Credentials login) {
        this.folder = folder;
        this.environment = environment;
        this.login = login;
    }

    Credentials read(Section section, Text userKey) {
        String user = section.get(userKey);
        if (login == null) {
            return new Credentials(user, password(section));
        }
        // Only their form is checked.
        section.find(Keys.PASSWORD_FILE);
        section.find(Keys.PASSWORD_ENV);
        return login;
    }

    private Secret password(Section section) {
        boolean file = section.has(Keys.PASSWORD_FILE);
        boolean variable = section.has(Keys.PASSWORD_ENV);
        if (file && variable) {
            section.problem(Keys.PASSWORD_ENV, "stands beside password-file; keep one of them");
        } else if (file) {
            return section.find(Keys.PASSWORD_FILE)
                    .map(path -> fromFile(section, folder.resolve(path)))
                    .orElse(new Secret(""));
        } else if (variable) {
            return section.find(Keys.PASSWORD_ENV)
                    .map(name -> fromEnvironment(section, name))
                    .orElse(new Secret(""));
        } else {
            section.problem(
                    Keys.PASSWORD_FILE, "is missing; give password-file, or password-env with a variable's name");
        }
        return new Secret("");
    }

    private Secret fromFile(Section section, Path file) {
        try {
            return PasswordFile.read(file.normalize());
        } catch (IllegalArgumentException e) {
            section.problem(Keys.PASSWORD_FILE, String.valueOf(e.getMessage()));
            return new Secret("");
        }
    }

    private Secret fromEnvironment(Section section, String name) {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            section.problem(
                    Keys.PASSWORD_ENV,
                    "the environment variable " + name + " is " + (environment.containsKey(name) ? "empty" : "not set")
                            + " in this JVM");
        }
        return new Secret(value);
    }
}
