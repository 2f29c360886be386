package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.text.Form;
import io.throughline.mapstore.config.text.Forms;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads {@code user} and one of {@code password-file} and {@code password-env}. */
final class CredentialsReader {

    private static final Form VARIABLE =
            Form.of("[A-Za-z_][A-Za-z0-9_]*", "the name of an environment variable, such as THROUGHLINE_PASSWORD");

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

    Credentials read(Section section, String defaultUser) {
        String user = section.text("user", defaultUser, Forms.IDENTIFIER);
        if (login == null) {
            return new Credentials(user, password(section));
        }
        // Only their form is checked.
        section.text("password-file", "", Forms.FILE);
        section.text("password-env", "", VARIABLE);
        return login;
    }

    private Secret password(Section section) {
        boolean file = section.has("password-file");
        boolean variable = section.has("password-env");
        if (file && variable) {
            section.problem("password-env", "stands beside password-file; keep one of them");
        } else if (file) {
            return section.text("password-file", Forms.FILE)
                    .map(path -> fromFile(section, folder.resolve(path)))
                    .orElse(new Secret(""));
        } else if (variable) {
            return section.text("password-env", VARIABLE)
                    .map(name -> fromEnvironment(section, name))
                    .orElse(new Secret(""));
        } else {
            section.problem("password-file", "is missing; give password-file, or password-env with a variable's name");
        }
        return new Secret("");
    }

    private Secret fromFile(Section section, Path file) {
        try {
            return PasswordFile.read(file.normalize());
        } catch (IllegalArgumentException e) {
            section.problem("password-file", String.valueOf(e.getMessage()));
            return new Secret("");
        }
    }

    private Secret fromEnvironment(Section section, String name) {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            section.problem(
                    "password-env",
                    "the environment variable " + name + " is " + (environment.containsKey(name) ? "empty" : "not set")
                            + " in this JVM");
        }
        return new Secret(value);
    }
}
