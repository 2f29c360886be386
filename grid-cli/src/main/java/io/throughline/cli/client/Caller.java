package io.throughline.cli.client;

import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Sentence;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.SecurityConfig;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.member.pages.GridLogin;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The user on whose behalf a command runs. Every login of a command, at the members and at the shards, comes from here.
 *
 * @param user null for the grid's first administrator
 * @param passwordFile null for that administrator's
 */
public record Caller(@Nullable String user, @Nullable Path passwordFile) {

    /** Whoever has the folder's secrets: the administrator at the members, and the members' role at the shards. */
    public static final Caller OWNER = new Caller(null, null);

    public boolean isNamed() {
        return !equals(OWNER);
    }

    /** @throws CommandFailed if the password or the authority cannot be read, or a user is named for a grid without security */
    public MemberAccess access(Path throughlineYaml) {
        try {
            SecurityConfig security = security(throughlineYaml);
            if (security == null) {
                if (isNamed()) {
                    throw new CommandFailed(
                            ExitCode.USAGE,
                            throughlineYaml
                                    + " has no block security, so no password is sent. Use the members' file, or leave out"
                                    + " --user, --password-file, THROUGHLINE_USER and THROUGHLINE_PASSWORD_FILE.");
                }
                return MemberAccess.ANONYMOUS;
            }
            if (!throughlineYaml.endsWith("throughline.yaml")) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        throughlineYaml + " describes a secure grid, so it must be named throughline.yaml.");
            }
            GridLogin login = GridLogin.of(
                    Objects.requireNonNull(throughlineYaml.toAbsolutePath().getParent()), user, passwordFile);
            return login.isSecure() ? new MemberAccess(login, security.tls()) : MemberAccess.ANONYMOUS;
        } catch (GridConfigException e) {
            throw new CommandFailed(
                    user != null && passwordFile == null ? ExitCode.USAGE : ExitCode.FAILED,
                    Sentence.of(String.valueOf(e.getMessage())),
                    e);
        }
    }

    /** A mistake in the file does not keep top or down from asking the members, though without a password. */
    private @Nullable SecurityConfig security(Path throughlineYaml) {
        try {
            return GridConfigReader.readSecurity(throughlineYaml);
        } catch (GridConfigException e) {
            if (isNamed()) {
                throw e;
            }
            return null;
        }
    }

    /**
     * Reads the file. A named user takes the place of the members' role, whose password is then not opened.
     *
     * @throws CommandFailed if the file cannot be used
     */
    public GridConfig config(Path throughlineYaml) {
        GridConfigReader reader = new GridConfigReader();
        try {
            return isNamed()
                    ? reader.readAs(
                            throughlineYaml,
                            access(throughlineYaml).login().credentials().orElseThrow())
                    : reader.readWithoutMigration(throughlineYaml);
        } catch (GridConfigException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }
}
