package io.throughline.member.users;

import io.throughline.admin.GridUsers;
import io.throughline.admin.users.ListedUser;
import io.throughline.admin.users.UserChanges;
import io.throughline.admin.users.UserOutcome;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.internal.Administrator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Runs a change as PostgreSQL's administrator, and checks its effect; a picocli mixin. */
final class ChangeOptions {

    /** The exit status if the statements have run, but the user's rights or password are not those that were asked for. */
    private static final int WITHOUT_EFFECT = 1;

    @Option(names = "--dry-run", description = "Print the SQL for each shard, without passwords, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--postgres-user",
            paramLabel = "ROLE",
            description =
                    "PostgreSQL's administrator, who needs CREATEROLE. Default: the one that './grid up' has used, or else postgres.")
    private @Nullable String administrator;

    @Option(
            names = "--postgres-password-file",
            paramLabel = "FILE",
            description = "A file with that role's password, or one for each shard if you repeat the option. Default:"
                    + " PGPASSWORD. Servers that './grid up' runs need neither.")
    private List<Path> passwordFiles = List.of();

    private final UsersSite site;
    private final UsersOutput output;

    ChangeOptions(UsersSite site, UsersOutput output) {
        this.site = site;
        this.output = output;
    }

    int run(Function<GridConfig, String> user, Function<GridUsers, UserChanges> change) {
        return output.run(site, config -> {
            if (dryRun) {
                output.changes(change.apply(GridUsers.dryRun(config)), true, List.of(), List.of());
                return 0;
            }
            UserChanges changes = change.apply(asAdministrator(config));
            UserOutcome outcome = UserOutcome.of(config, changes);
            List<ListedUser> now = GridUsers.list(config).stream()
                    .filter(listed -> listed.name().equals(user.apply(config)))
                    .toList();
            output.changes(changes, false, now, outcome.faults());
            outcome.notes().forEach(output::say);
            return outcome.faults().isEmpty() ? 0 : WITHOUT_EFFECT;
        });
    }

    private GridUsers asAdministrator(GridConfig config) {
        if (passwordFiles.size() > 1 && passwordFiles.size() != config.shards().size()) {
            throw output.misuse("Give --postgres-password-file once, or once for each shard.");
        }
        List<Secret> given = passwordFiles.stream()
                .map(file -> read("--postgres-password-file", file))
                .toList();
        return new GridUsers(config, shard -> {
            int number = config.shards().indexOf(shard);
            String role = administrator == null ? site.administrator(number) : administrator;
            return new Administrator(
                    new Credentials(
                            role, given.isEmpty() ? findPassword(role, shard) : given.get(number % given.size())),
                    null,
                    "--postgres-password-file");
        });
    }

    private Secret findPassword(String role, ShardConfig shard) {
        Optional<Path> own = site.administratorPassword().filter(file -> role.equals(site.administrator(0)));
        if (own.isPresent()) {
            return read("The password of " + role, own.get());
        }
        Optional<String> password = Optional.ofNullable(System.getenv("PGPASSWORD"))
                .filter(value -> !value.isEmpty())
                .or(() -> site.askPassword("Password of " + role + " on " + shard.name()));
        if (password.isEmpty()) {
            output.say("Logging in to " + shard.name() + " as " + role
                    + " without a password. If it wants one, use --postgres-password-file or PGPASSWORD.");
        }
        return new Secret(password.orElse(""));
    }

    /** Reads the file of {@code --password-file}, if there is one. */
    @Nullable
    Secret userPassword(@Nullable Path file) {
        if (file == null) {
            return null;
        }
        Secret password = read("--password-file", file);
        if (!password.value().equals(password.value().strip())) {
            output.say("The password in " + file + " begins or ends with a space, which counts as part of it.");
        }
        if (Files.isRegularFile(file)) {
            try {
                PasswordFile.read(file);
            } catch (IllegalArgumentException open) {
                output.say("Warning: " + open.getMessage());
            }
        }
        return password;
    }

    private Secret read(String what, Path file) {
        try {
            return PasswordFile.readOnce(file);
        } catch (IllegalArgumentException e) {
            throw output.misuse(what + ": " + e.getMessage());
        }
    }
}
