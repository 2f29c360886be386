package io.throughline.member.init;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.config.ChannelBinding;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.Tls;
import io.throughline.mapstore.config.text.SettingsText;
import io.throughline.member.config.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The folder that every member of a grid has a copy of: written from this project's config/, with passwords of its own. */
public record ConfigFolder(Path path) {

    private static final int RANDOM_BYTES = 24;
    private static final String ROOT_CERTIFICATE = "root-certificate.pem";
    private static final Pattern STATED_ROLES =
            Pattern.compile("(?ms)^  user: (throughline_\\w+) .*^  user: \\1_owner ");

    public Path throughlineYaml() {
        return path.resolve("throughline.yaml");
    }

    public Path hazelcastYaml() {
        return path.resolve("hazelcast.yaml");
    }

    public void writeHazelcastYaml(String yaml) throws IOException {
        Files.createDirectories(path);
        Files.writeString(hazelcastYaml(), yaml);
        giveToOwner(hazelcastYaml());
    }

    /** The folder's: root may prepare it for the user that a service runs as. */
    void giveToOwner(Path file) throws IOException {
        UserPrincipal owner = Files.getOwner(path);
        if (!Files.getOwner(file).equals(owner)) {
            try {
                Files.setOwner(file, owner);
            } catch (FileSystemException e) {
                // Only root can give files away.
            }
        }
    }

    /** Also writes the password files that are missing, and a copy of the root certificate, which travels with the folder. */
    void writeThroughlineYaml(
            String database,
            int members,
            List<List<HostAndPort>> shards,
            @Nullable Tls tls,
            @Nullable Path rootCertificate)
            throws IOException {
        password("throughline");
        password("throughline_owner");
        // The first line names the JSON schema, which is not in this folder.
        YamlText text = new YamlText(template().split("\n\n", 2)[1])
                .withInPlaceOfComment(List.of("members"), String.valueOf(members))
                .withInPlaceOfComment(List.of("database", "name"), YamlText.quoted(database))
                .with(List.of("shards"), text(shards));
        if (PostgresUrl.SYSTEM_ROOTS.equals(rootCertificate)) {
            text = withConnection(text, "root-certificate", rootCertificate);
        } else if (rootCertificate != null) {
            Files.write(path.resolve(ROOT_CERTIFICATE), Files.readAllBytes(rootCertificate));
            giveToOwner(path.resolve(ROOT_CERTIFICATE));
            text = withConnection(text, "root-certificate", ROOT_CERTIFICATE);
        }
        text = withConnection(text, "tls", tls == null ? null : tls.sslmode());
        Files.writeString(throughlineYaml(), text.yaml() + statedSecurity());
        giveToOwner(throughlineYaml());
    }

    private static YamlText withConnection(YamlText text, String key, @Nullable Object value) {
        return value == null ? text : text.withInPlaceOfComment(List.of("connections", key), value.toString());
    }

    /** Returns whether the change has altered throughline.yaml. */
    private boolean change(UnaryOperator<YamlText> change) throws IOException {
        String yaml = Files.readString(throughlineYaml());
        // The block that is carried over from an earlier file may be invalid, which must not cost the new file its
        // other settings.
        String security = Optional.of(statedSecurity()).filter(yaml::endsWith).orElse("");
        YamlText text = new YamlText(yaml.substring(0, yaml.length() - security.length()));
        YamlText changed = change.apply(text);
        if (changed.equals(text)) {
            return false;
        }
        Files.writeString(throughlineYaml(), changed.yaml() + security);
        return true;
    }

    /** A grid whose file is written anew must not lose its protection. */
    private String statedSecurity() throws IOException {
        return SecurityText.blockOf(existingYaml())
                .map(block -> "\n" + block + "\n")
                .orElse("");
    }

    private String existingYaml() throws IOException {
        return Files.exists(throughlineYaml()) ? SettingsText.read(throughlineYaml()) : "";
    }

    /** Names the roles in a throughline.yaml that leaves both at their defaults. The password files keep their names. */
    public boolean stateRoles(GridRoles roles) throws IOException {
        String yaml = Files.readString(throughlineYaml());
        return !roles.equals(GridRoles.DEFAULT)
                && yaml.contains("  # user: " + GridRoles.DEFAULT.member() + " ")
                && yaml.contains("  # user: " + GridRoles.DEFAULT.owner() + " ")
                && !yaml.contains("\n  user:")
                && change(text -> text.withInPlaceOfComment(List.of("database", "user"), roles.member())
                        .withInPlaceOfComment(List.of("migration", "user"), roles.owner()));
    }

    /** Returns what {@link #stateRoles} has written, even if the rest of the file is invalid. */
    public GridRoles statedRoles() throws IOException {
        Matcher stated = STATED_ROLES.matcher(existingYaml());
        return stated.find() ? new GridRoles(stated.group(1)) : GridRoles.DEFAULT;
    }

    /** Adds those that are not null to the throughline.yaml that {@link #writeThroughlineYaml} has just written. */
    void stateConnections(@Nullable ChannelBinding binding, @Nullable Duration connectTimeout) throws IOException {
        change(text -> withConnection(
                text, "connect-timeout", connectTimeout == null ? null : connectTimeout.toSeconds() + "s"));
        change(text -> withConnection(text, "channel-binding", binding == null ? null : binding.key()));
    }

    private static String template() throws IOException {
        try (InputStream yaml =
                ConfigFolder.class.getResourceAsStream("/io/throughline/member/config/throughline.yaml")) {
            return new String(Objects.requireNonNull(yaml).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * @param template whether {@link #writeThroughlineYaml} has just written the file
     * @return whether throughline.yaml had to be changed
     */
    public boolean state(MapChoice maps, boolean template) throws IOException {
        if (maps == MapChoice.UNCHANGED) {
            return false;
        }
        String yaml = Files.readString(throughlineYaml());
        String changed = maps.setIn(yaml, template, hazelcastYaml());
        if (changed.equals(yaml)) {
            return false;
        }
        Files.writeString(throughlineYaml(), changed);
        return true;
    }

    /**
     * Adds a JSON map for one of the user's tables on the first shard to a throughline.yaml that {@link #writeThroughlineYaml} has
     * written. The map is named like the table, and takes the place of a sample map of that name.
     */
    public void addTable(String table) throws IOException {
        String name = TableArgument.of(table).plainName();
        change(text -> {
            Map<Object, Object> map = YamlText.asBlock(
                    YamlText.asBlock(text.settings().get("maps")).get(name));
            YamlText rest = map.isEmpty() || map.containsKey("table") ? text : text.without(List.of("maps", name));
            return new YamlText(
                    new MapsText(rest.yaml()).withTable(table, "shard-1").yaml());
        });
    }

    /**
     * Adds the key {@code durability} to a throughline.yaml that doesn't have it, and leaves the rest of the file as it is.
     *
     * @return whether the key was added
     */
    public boolean stateDurability(Durability durability) throws IOException {
        return change(text -> text.settings().containsKey("durability")
                ? text
                : text.withInPlaceOfComment(List.of("durability"), durability.key()));
    }

    private static String text(List<List<HostAndPort>> shards) {
        StringBuilder text = new StringBuilder();
        for (int number = 1; number <= shards.size(); number++) {
            String hosts = shards.get(number - 1).stream()
                    .map(host -> '"' + host.toString() + '"')
                    .collect(joining(", "));
            text.append("shard-" + number + ":\n  hosts: [" + hosts + "]\n");
        }
        return text.toString().strip();
    }

    /** Of this role: what its file says, or a new one. */
    public Secret password(String role) throws IOException {
        return passwordIn(path.resolve("secrets").resolve(role + ".password"));
    }

    Secret passwordIn(Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.getParent());
        if (!Files.exists(folder)) {
            Files.createDirectories(path);
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            giveToOwner(folder);
        }
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.write(
                    file,
                    (Base64.getUrlEncoder().withoutPadding().encodeToString(random) + "\n")
                            .getBytes(StandardCharsets.US_ASCII));
            giveToOwner(file);
        } catch (FileAlreadyExistsException kept) {
            // Servers may know it already.
        }
        return PasswordFile.read(file);
    }
}
