package io.throughline.mapstore.config.reader;

import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.text.FileFault;
import io.throughline.mapstore.config.text.MalformedYamlException;
import io.throughline.mapstore.config.text.SettingsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads throughline.yaml and the passwords that it points at. Everything about the file is checked here, before anything
 * is connected to; nothing is corrected in silence. Thread-safe.
 */
public final class GridConfigReader {

    private final Map<String, String> environment;

    /** Takes {@code password-env} from this JVM's environment. */
    public GridConfigReader() {
        this(System.getenv());
    }

    /** @param environment where {@code password-env} is looked up */
    public GridConfigReader(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /** @throws GridConfigException if the file can't be used; the message names every mistake in it, with its line */
    public GridConfig read(Path file) {
        return readGrid(file, Set.of(), null);
    }

    /** Like {@link #read}, but skips {@code migration}, for a program that changes no schema and so needs no owner's password. */
    public GridConfig readWithoutMigration(Path file) {
        return readGrid(file, Set.of("migration"), null);
    }

    /**
     * Like {@link #readWithoutMigration}, for a client of a secure grid. Its own login takes the place of the role and the password
     * under {@code database}, so no secret of the members is opened.
     */
    public GridConfig readAs(Path file, Credentials login) {
        return readGrid(file, Set.of("migration"), login);
    }

    /** Opens no password, for a program that looks at the settings and connects to no shard. */
    public GridConfig readWithoutLogin(Path file) {
        return readAs(file, new Credentials("", new Secret("")));
    }

    /** Reads only the block {@code security}, and so needs no password. Returns null for a grid without security. */
    public static @Nullable SecurityConfig readSecurity(Path file) {
        return readSecurity(file, content(file));
    }

    static @Nullable SecurityConfig readSecurity(Path file, byte[] content) {
        return parse(file, content, Set.of(), root -> Optional.ofNullable(SecurityReader.read(root, folderOf(file))))
                .orElse(null);
    }

    /** Tells whether the file has {@code security: {mode: off}}. */
    public static boolean asksForOpenGrid(Path file) {
        return read(
                file, Set.of(), root -> root.has(Keys.SECURITY) && SecurityReader.read(root, folderOf(file)) == null);
    }

    /** Returns the keys that the file has at its top level. */
    public static Set<String> readKeys(Path file) {
        return read(file, Set.of(), Section::names);
    }

    private GridConfig readGrid(Path file, Set<String> skipped, @Nullable Credentials login) {
        return read(
                file,
                skipped,
                root -> new GridSections(
                                root, folderOf(file), new CredentialsReader(folderOf(file), environment, login))
                        .read(file));
    }

    private static <T> T read(Path file, Set<String> skipped, Function<Section, T> sections) {
        return parse(file, content(file), skipped, sections);
    }

    private static <T> T parse(Path file, byte[] content, Set<String> skipped, Function<Section, T> sections) {
        Problems problems = new Problems();
        try {
            YamlNode.Mapping all = YamlReader.read(SettingsText.of(content), problems);
            Map<String, YamlNode> entries = new LinkedHashMap<>(all.entries());
            entries.keySet().removeAll(skipped);
            Section root = new Section("", Keys.ROOT, new YamlNode.Mapping(all.line(), entries), problems);
            T config = sections.apply(root);
            problems.throwIfAny(file);
            return config;
        } catch (MalformedYamlException e) {
            throw new GridConfigException(
                    file + " can't be used: " + SettingsText.shown(String.valueOf(e.getMessage())), e);
        }
    }

    /** Opens no password file. */
    public static AdministratorLogin readAdministrator(Path file) {
        return read(file, Set.of(), root -> AdministratorLogin.read(root.section(Keys.DATABASE), folderOf(file)));
    }

    static byte[] content(Path file) {
        FileFault.of(file).ifPresent(fault -> {
            throw new GridConfigException(
                    file + fault + " (looked at " + file.toAbsolutePath().normalize() + ")");
        });
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new GridConfigException(file + " can't be read by this user: " + e, e);
        }
    }

    private static Path folderOf(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent());
    }
}
