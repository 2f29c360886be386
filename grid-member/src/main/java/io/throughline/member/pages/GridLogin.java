package io.throughline.member.pages;

import com.hazelcast.client.config.ClientConfig;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.AdministratorLogin;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.tls.GridTls;
import io.throughline.tls.pem.TlsFileException;
import io.throughline.tls.pem.TlsFiles;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The TLS and the login with which a command reaches the members of a grid. Thread-safe. */
public final class GridLogin {

    /** Anonymous and without TLS. */
    public static final GridLogin NONE = new GridLogin(null);

    record Secure(Path authority, String memberName, SSLContext tls, Credentials credentials) {}

    private final @Nullable Secure secure;

    private GridLogin(@Nullable Secure secure) {
        this.secure = secure;
    }

    /** As {@link #of(Path, String, Path)}, for the grid's first administrator. */
    public static GridLogin of(Path configFolder) {
        return of(configFolder, null, null);
    }

    /**
     * Finds the login for the grid of a folder with a throughline.yaml. Unless one is given, it is {@link #NONE} in the mode {@code accept},
     * in which some members may still run without security, and in the mode {@code prefer} if the administrator's password is not here.
     *
     * @param user null for the first administrator
     * @param passwordFile null for that administrator's
     * @throws GridConfigException if a file cannot be used, or if a login is given for a grid without security
     */
    public static GridLogin of(Path configFolder, @Nullable String user, @Nullable Path passwordFile) {
        Path file = configFolder.resolve("throughline.yaml");
        SecurityConfig security = GridConfigReader.readSecurity(file);
        boolean given = user != null || passwordFile != null;
        if (security == null) {
            if (given) {
                throw new GridConfigException(file
                        + " has no block security, so its members take no login. Leave out the user and the password");
            }
            return NONE;
        }
        AdministratorLogin administrator = GridConfigReader.readAdministrator(file);
        if (!given
                && (security.mode() == Mode.ACCEPT
                        || (security.mode() == Mode.PREFER && !Files.exists(administrator.passwordFile())))) {
            return NONE;
        }
        String name = Objects.requireNonNullElse(user, administrator.user());
        if (passwordFile == null && !name.equals(administrator.user())) {
            throw new GridConfigException("user '" + name + "' needs a password. Give --password-file");
        }
        Secret password = password(name, Objects.requireNonNullElse(passwordFile, administrator.passwordFile()));
        return with(security.tls().authority(), security.tls().memberName(), new Credentials(name, password));
    }

    private static Secret password(String user, Path file) {
        try {
            return PasswordFile.read(file);
        } catch (IllegalArgumentException e) {
            throw new GridConfigException(
                    "this grid is secure, and the password of user '" + user + "' cannot be read: " + e.getMessage()
                            + ". For another login, give --user and --password-file",
                    e);
        }
    }

    /** @throws GridConfigException if the authority's file cannot be used */
    public static GridLogin with(Path authority, String memberName, Credentials credentials) {
        try {
            return new GridLogin(new Secure(
                    authority,
                    memberName,
                    TlsFiles.ofCaller(authority, memberName).context(),
                    credentials));
        } catch (TlsFileException e) {
            throw new GridConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    public boolean isSecure() {
        return secure != null;
    }

    public Optional<Credentials> credentials() {
        return Optional.ofNullable(secure).map(Secure::credentials);
    }

    /** Returns the given configuration. Its class loader must not be replaced afterwards. */
    public ClientConfig applyTo(ClientConfig config) {
        return secure == null
                ? config
                : GridTls.login(
                        config,
                        secure.authority(),
                        secure.credentials().user(),
                        secure.credentials().password().current(),
                        secure.memberName());
    }

    /** @param health the base URL of a member's health port. A login travels by HTTPS, whichever scheme the URL has. */
    public MemberPages pages(URI health) {
        return new PagesOverHttp(
                secure == null ? health : URI.create(health.toString().replaceFirst("^http:", "https:")), secure);
    }
}
