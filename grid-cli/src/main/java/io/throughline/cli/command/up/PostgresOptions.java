package io.throughline.cli.command.up;

import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.local.ExistingPostgres;
import io.throughline.cli.local.LocalGridConfig;
import io.throughline.cli.local.PostgresRequest;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.cli.terminal.Prompt;
import io.throughline.cli.terminal.Screen;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.PasswordFile;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.internal.SubscriberNeeds;
import io.throughline.member.init.MapChoice;
import io.throughline.member.init.PostgresUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code up} for a PostgreSQL that exists, and the dialogue before the first start; a picocli mixin. */
public final class PostgresOptions {

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description = "Use an existing PostgreSQL at postgresql://ADMIN@HOST:PORT/DATABASE instead of starting"
                    + " servers. The command shows what it will create, and asks first. List standbys as further"
                    + " hosts, and repeat the option for further shards. Only the first start needs it.")
    private List<String> urls = List.of();

    @Option(
            names = "--table",
            paramLabel = "NAME",
            description =
                    "With --postgres, or on a grid that was made with it: put a map in front of this table of yours, such as customers or sales.orders."
                            + " The map has the table's name, with the schema if that name is taken. Its keys are the primary key, and its values are the rows as JSON. Repeat the option for further tables.")
    private List<String> tables = List.of();

    @Option(
            names = "--durability",
            paramLabel = "MODE",
            description = "With --postgres, who keeps a second copy of each write: standbys, provider (a managed"
                    + " service) or single (nobody). Default: standbys if the URL names several hosts, and single for"
                    + " a server without replication.")
    private @Nullable Durability durability;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "With --postgres, --table or --secure: a file with the administrator's password, which is never stored."
                            + " Default: the password in the URL, then PGPASSWORD, then a prompt.")
    private @Nullable Path passwordFile;

    @Option(
            names = "--reset-passwords",
            description = "With --postgres: reuse the roles and data of a destroyed grid, and give the roles"
                    + " new passwords.")
    private boolean resetPasswords;

    @Option(names = "--yes", description = "With --postgres, --table or --secure: make the changes without asking.")
    private boolean yes;

    @Option(
            names = "--subscribers-ready",
            description = "Create tables and columns even if a publication takes them in, because you have run the"
                    + " printed SQL on its subscribers.")
    private boolean subscribersReady;

    boolean given() {
        return !urls.isEmpty();
    }

    List<String> tables() {
        return tables;
    }

    boolean subscribersReady() {
        return subscribersReady;
    }

    boolean addsTablesTo(GridDirectory directory) {
        return !tables.isEmpty() && Files.exists(directory.postgresUrls());
    }

    /** Returns the given URLs, or else the remembered ones. It refuses options that contradict the prepared grid in the folder. */
    List<PostgresUrl> urlsOf(GridDirectory directory, List<PostgresUrl> remembered) {
        List<PostgresUrl> shards =
                given() ? urls.stream().map(PostgresOptions::parse).toList() : remembered;
        int members = LocalGridConfig.in(directory.path()).members();
        new ExistingPostgres(directory, new PostgresRequest(shards, durability, resetPasswords, List.of()), members)
                .isPrepared();
        return shards;
    }

    /**
     * Prepares the folder and the servers, if that is asked for and not yet done.
     *
     * @return false if the user has not agreed, in which case nothing was changed
     */
    boolean prepare(LocalGridConfig config, MapChoice maps, boolean secure, Screen screen) {
        if (!given()) {
            if (!tables.isEmpty() && LocalShards.areIn(config.directory().postgres())) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--table is for a grid that was made with --postgres. For a table on this grid's own servers, add its map to "
                                + config.directory().throughlineYaml() + ", and run './grid restart'.");
            }
            boolean needsPassword = secure && config.directory().usesExistingPostgres();
            if (durability != null || (passwordFile != null && !needsPassword) || resetPasswords || !tables.isEmpty()) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--table, --durability, --password-file and --reset-passwords need --postgres.");
            }
            migrateIfSubscribersAreReady(config.directory());
            return true;
        }
        List<PostgresUrl> parsed = urls.stream().map(PostgresOptions::parse).toList();
        if (servers(config, parsed).isPrepared()) {
            migrateIfSubscribersAreReady(config.directory());
            return true;
        }
        ExistingPostgres servers = servers(
                config, parsed.stream().map(url -> withPassword(url, screen)).toList());
        ExistingPostgres.Plan plan = servers.plan(maps, secure);
        show(plan, parsed, screen);
        if (!subscribersReady && plan.subscribers().stream().anyMatch(SubscriberNeeds::subscribed)) {
            screen.say("Nothing was changed. Run the SQL above on each subscriber, and then add --subscribers-ready.");
            return false;
        }
        if (!agreed(screen)) {
            return false;
        }
        servers.apply(plan, subscribersReady).forEach(skipped -> screen.sayRaw("Skipped: " + skipped));
        screen.print("PostgreSQL is prepared. From now on, './grid up' alone starts this grid.");
        return true;
    }

    void migrateIfSubscribersAreReady(GridDirectory directory) {
        if (!subscribersReady) {
            return;
        }
        if (!Files.exists(directory.postgresUrls())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--subscribers-ready needs --postgres, or a grid that was made with it."
                            + " For another grid, use 'grid-member migrate --subscribers-ready'.");
        }
        ExistingPostgres.migrateForReadySubscribers(directory);
    }

    /** Other users of this machine can read a process's arguments for as long as it runs. */
    boolean showsPassword() {
        return urls.stream().anyMatch(url -> parse(url).password() != null);
    }

    private ExistingPostgres servers(LocalGridConfig config, List<PostgresUrl> shards) {
        return new ExistingPostgres(
                config.directory(), new PostgresRequest(shards, durability, resetPasswords, tables), config.members());
    }

    public static PostgresUrl parse(String url) {
        try {
            return PostgresUrl.parse(url);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--postgres: " + e.getMessage(), e);
        }
    }

    PostgresUrl withPassword(PostgresUrl url, Screen screen) {
        return withPassword(url, "--password-file", passwordFile, screen);
    }

    public static PostgresUrl withPassword(PostgresUrl url, String option, @Nullable Path passwordFile, Screen screen) {
        if (passwordFile != null) {
            try {
                return url.withPassword(PasswordFile.read(passwordFile));
            } catch (IllegalArgumentException e) {
                throw new CommandFailed(ExitCode.USAGE, option + ": " + e.getMessage(), e);
            }
        }
        if (url.password() != null) {
            return url;
        }
        String password = System.getenv().getOrDefault("PGPASSWORD", "");
        if (password.isEmpty()) {
            password = Prompt.onTerminal()
                    .map(prompt -> prompt.password("Password of " + url.administrator() + " for " + url))
                    .orElse("");
        }
        if (password.isEmpty()) {
            screen.say("Logging in without a password. If the server wants one, use " + option + " or PGPASSWORD.");
        }
        return url.withPassword(new Secret(password));
    }

    private void show(ExistingPostgres.Plan plan, List<PostgresUrl> shards, Screen screen) {
        String servers =
                String.join(" and ", shards.stream().map(PostgresUrl::toString).toList());
        if (!subscribersReady) {
            // The SQL is long. It comes first, so that the rest of the plan stays on the screen.
            plan.subscribers().forEach(needs -> screen.printRaw(needs.script()));
        }
        screen.printRaw(plan.changes().isEmpty() ? servers + " needs no changes." : "Changes to " + servers + ":");
        plan.changes().forEach(change -> screen.printRaw("  - " + change));
        plan.subscribers().forEach(needs -> screen.printRaw(needs.warning()));
        screen.printRaw("Durability: " + plan.durability().key() + ". A write is acknowledged when "
                + plan.durability().promise() + ".");
        if (plan.ignoresStandbys()) {
            screen.printRaw("This PostgreSQL replicates, but the grid will not check that a standby has a write.");
        } else if (durability == null && plan.durability() == Durability.SINGLE) {
            screen.printRaw("If a managed service keeps copies of this server, use --durability provider.");
        }
    }

    boolean agreed(Screen screen) {
        return yes || confirmed(screen);
    }

    public static boolean confirmed(Screen screen) {
        Optional<Prompt> prompt = Prompt.onTerminal();
        if (prompt.isPresent() && prompt.get().confirms("Go on?")) {
            return true;
        }
        screen.say(
                prompt.isPresent()
                        ? "Nothing was changed."
                        : "Nothing was changed, because there is no terminal to ask on. To go on, add --yes.");
        return false;
    }
}
