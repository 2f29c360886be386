package io.throughline.member.init;

import io.throughline.admin.GridUsers;
import io.throughline.admin.users.UserRight;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.SecurityConfig.Certificates;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.AdministratorLogin;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.tls.GridTls;
import io.throughline.tls.issuing.Authority;
import io.throughline.tls.issuing.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a secure grid has in the folder of its throughline.yaml. The files can be made before the block {@code security} is there, so that
 * a member never finds the block without them. Every method throws {@link GridConfigException} with the way out.
 */
public record SecureFolder(Path path, Path authorityKey) {

    public static final String HELP =
            "Require TLS and a login. This makes the certificates, unless you have put your own into the folder tls beside throughline.yaml, and an administrator. You need the option only once.";

    public static final String KEY_HELP =
            "The file with the key of the certificate authority, which members do not need. Default: beside the configuration's folder, such as config-authority.key for config.";

    public static SecureFolder at(Path folder) {
        return at(folder, null);
    }

    /** @param authorityKey null for a place outside the folder, because the folder is copied to every member */
    public static SecureFolder at(Path folder, @Nullable Path authorityKey) {
        Path absolute = folder.toAbsolutePath().normalize();
        return new SecureFolder(absolute, authorityKey == null ? Path.of(absolute + "-authority.key") : authorityKey);
    }

    public Path throughlineYaml() {
        return new ConfigFolder(path).throughlineYaml();
    }

    /** Returns null if there is no block {@code security}, or no file yet. */
    public @Nullable Mode mode() {
        SecurityConfig security =
                Files.exists(throughlineYaml()) ? GridConfigReader.readSecurity(throughlineYaml()) : null;
        return security == null ? null : security.mode();
    }

    public void setMode(Mode mode) {
        if (mode() != mode) {
            edit(yaml -> SecurityText.withMode(yaml, mode), mode.key());
        }
    }

    /** Tells whether throughline.yaml has a block {@code security}, which may be the one of an open grid. */
    public boolean statesSecurity() {
        return GridConfigReader.readKeys(throughlineYaml()).contains("security");
    }

    /** Adds the line that asks for an open grid. It never takes a grid's security away. */
    public void stateOpen() {
        Mode mode = mode();
        if (mode != null) {
            throw new GridConfigException(
                    throughlineYaml() + " is there, and says security.mode: " + mode.key()
                            + " where --open asks for an open grid. If no member has started yet, delete that file and run"
                            + " this again. Otherwise leave out the option, or see docs/operations/security.md#switching-security-off");
        }
        if (!statesSecurity()) {
            edit(SecurityText::withOpenGrid, "off");
        }
    }

    private void edit(UnaryOperator<String> change, String mode) {
        try {
            WholeFile.write(throughlineYaml(), change.apply(Files.readString(throughlineYaml())));
        } catch (IOException | UncheckedIOException e) {
            throw new GridConfigException(
                    throughlineYaml() + " cannot be edited (" + e.getMessage()
                            + "). It must be writable, and in UTF-8. Or set security.mode to " + mode
                            + " yourself, in that file or in the one that it is mounted from, and run this command again",
                    e);
        }
    }

    public CertificateFiles certificates() {
        SecurityConfig security = GridConfigReader.readSecurity(throughlineYaml());
        return new CertificateFiles(
                security == null
                        ? CertificateFiles.in(path.resolve("tls"), GridTls.DEFAULT_MEMBER_NAME)
                        : security.tls(),
                authorityKey);
    }

    /**
     * Makes the certificates, or checks those that are there, and returns sentences about that.
     *
     * @param members as hazelcast.yaml lists them
     */
    public List<String> provideCertificates(List<String> members) {
        List<String> hosts = members.stream()
                .map(member -> member.replaceFirst("^(?:\\[(.+)]|([^:]+))(?::\\d+)?$", "$1$2"))
                .filter(Authority::isName)
                .distinct()
                .toList();
        return changeCertificates(files -> files.provide(hosts, Duration.ofDays(Authority.MEMBER_DAYS)));
    }

    /** Runs the change, and gives new files to the folder's owner. */
    public List<String> changeCertificates(Function<CertificateFiles, List<String>> change) {
        CertificateFiles certificates = certificates();
        Certificates files = certificates.files();
        List<Path> missing = Stream.of(path.resolve("tls"), files.authority(), files.certificate(), files.key())
                .filter(Files::notExists)
                .toList();
        try {
            List<String> done = change.apply(certificates);
            for (Path made : missing) {
                if (Files.exists(made)) {
                    new ConfigFolder(path).giveToOwner(made);
                }
            }
            return done;
        } catch (IllegalArgumentException | IOException | UncheckedIOException e) {
            throw new GridConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    public AdministratorLogin administrator() {
        return GridConfigReader.readAdministrator(throughlineYaml());
    }

    /** Returns the first administrator's password, which is made if its file is missing. */
    public Secret providePassword() {
        Path file = administrator().passwordFile();
        try {
            return new ConfigFolder(path).passwordIn(file);
        } catch (IllegalArgumentException | IOException e) {
            throw new GridConfigException(
                    "the administrator's password file " + file + " cannot be made or read: " + e.getMessage(), e);
        }
    }

    /**
     * Tells whether the shards have an administrator, and this folder has a password. Setting up again would undo what an operator has done to that role.
     *
     * @throws io.throughline.mapstore.StartRefusedException if a shard does not answer
     */
    public boolean hasAdministrator() {
        return Files.exists(administrator().passwordFile())
                && GridUsers.list(new GridConfigReader().readWithoutMigration(throughlineYaml())).stream()
                        .anyMatch(user -> user.rights().contains(UserRight.of(Right.ADMINISTER)));
    }
}
