package io.throughline.cli.local;

import io.throughline.admin.GridUsers;
import io.throughline.admin.ShardServers;
import io.throughline.cli.folder.FolderLock;
import io.throughline.cli.folder.GridDirectory;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.localpostgres.LocalShards;
import io.throughline.mapstore.GridConfigException;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.Durability;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.MigrationConfig;
import io.throughline.mapstore.config.SecurityConfig.Mode;
import io.throughline.mapstore.config.reader.GridConfigReader;
import io.throughline.mapstore.internal.SubscriberNeeds;
import io.throughline.member.init.ConfigFolder;
import io.throughline.member.init.GridRoles;
import io.throughline.member.init.GridSetup;
import io.throughline.member.init.MapChoice;
import io.throughline.member.init.PostgresUrl;
import io.throughline.member.init.SecureFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.postgresql.PGConnection;

/**
 * Prepares a grid's folder, and PostgreSQL servers that exist, for the first start. {@link #plan} changes neither of them.
 *
 * <p>The folder counts as prepared only once the servers are. Until then the user may try again with another URL, and the folder
 * keeps its passwords, because a server may already know them. Every method throws {@link CommandFailed} with the way out.
 */
public final class ExistingPostgres {

    /**
     * @param changes sentences that say what will be created or changed on the servers
     * @param ignoresStandbys whether the servers may have standbys that this durability does not rely on
     * @param roles the names for a configuration that is yet to be written
     * @param subscribers what logical subscribers must have before the plan is applied
     */
    public record Plan(
            List<String> changes,
            Durability durability,
            boolean ignoresStandbys,
            GridRoles roles,
            List<SubscriberNeeds> subscribers,
            MapChoice maps,
            boolean secure) {}

    private interface Step<T> {
        T run() throws IOException, SQLException;
    }

    private final GridDirectory directory;
    private final PostgresRequest request;
    private final int members;

    public ExistingPostgres(GridDirectory directory, PostgresRequest request, int members) {
        this.directory = directory;
        this.request = request;
        this.members = members;
    }

    /** Refuses a folder that holds another grid than the requested one. Asks no server. */
    public boolean isPrepared() {
        directory.refuseForeign();
        boolean used = LocalShards.areIn(directory.postgres()) || Files.exists(directory.throughlineYaml());
        if (used && !directory.usesExistingPostgres()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    directory + " holds a grid that was made without --postgres. Name another folder with --dir.");
        }
        if (!Files.exists(directory.postgresUrls())) {
            return false;
        }
        Optional<String> other = explained(() -> request.contradiction(configOf(directory)));
        if (other.isPresent()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "The grid in " + directory + " uses " + other.get() + ". Start it with './grid up' alone, or name"
                            + " another folder with --dir. To change this grid, edit " + directory.throughlineYaml()
                            + ".");
        }
        if (request.resetPasswords()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--reset-passwords is for a new folder, and the grid in " + directory + " has its passwords.");
        }
        return true;
    }

    public Plan plan(MapChoice maps, boolean secure) {
        return explained(() -> {
            GridDirectory draft = GridDirectory.at(Files.createTempDirectory("throughline-plan-"));
            try {
                return planIn(
                        draft,
                        maps,
                        secure || SecureFolder.at(directory.config()).mode() != null);
            } finally {
                draft.delete();
            }
        });
    }

    private Plan planIn(GridDirectory draft, MapChoice maps, boolean secure) throws IOException, SQLException {
        Optional<GridConfig> kept = keptConfig();
        GridSetup setup = setupIn(kept.isPresent() ? directory : draft);
        GridRoles names = GridRoles.DEFAULT;
        if (kept.isEmpty()) {
            setup.writeConfig(null, null, members);
            if (secure) {
                // The server must be verified before it gets the administrator's password.
                SecureFolder.at(draft.config()).setMode(Mode.REQUIRE);
            }
            names = setup.chooseRoles();
            new ConfigFolder(draft.config()).stateRoles(names);
        }
        GridConfig grid = kept.orElseGet(() -> configOf(draft));
        List<Credentials> roles = roles(grid);
        List<ServerFacts> servers = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (int shard = 0; shard < request.urls().size(); shard++) {
            try (Connection primary = setup.connect(shard)) {
                ServerFacts server = ServerFacts.read(primary, roles);
                servers.add(server);
                passwordChange(request.urls().get(shard), server, grid, primary).ifPresent(changes::add);
            }
        }
        Durability durability = kept.map(GridConfig::durability).orElseGet(() -> request.durabilityOn(servers));
        if (kept.isEmpty()) {
            writeConfig(draft, durability, names, maps);
        }
        changes.addAll(setup.plan());
        if (secure) {
            changes.addAll(GridUsers.describeSetUp(kept.orElseGet(() -> configOf(draft))));
        }
        boolean standbys = request.namesStandbys() || servers.stream().anyMatch(ServerFacts::replicates);
        return new Plan(
                changes,
                durability,
                standbys && durability != Durability.STANDBYS,
                names,
                setup.subscribers(),
                maps,
                secure);
    }

    private void writeConfig(GridDirectory folder, Durability durability, GridRoles roles, MapChoice maps)
            throws IOException {
        setupIn(folder).writeConfig(null, durability, members);
        new ConfigFolder(folder.config()).stateRoles(roles);
        new ConfigFolder(folder.config()).state(maps, true);
        for (String table : request.tables()) {
            new ConfigFolder(folder.config()).addTable(table);
        }
    }

    /** Roles belong to the whole server. Another grid may be using them, and new passwords would lock it out. */
    private Optional<String> passwordChange(PostgresUrl url, ServerFacts server, GridConfig grid, Connection primary)
            throws SQLException {
        String member = grid.database().credentials().user();
        boolean ours = earlierAttempt()
                .filter(request::namesServersOf)
                .filter(earlier -> earlier.database().credentials().user().equals(member))
                .isPresent();
        if (server.existingRoles().isEmpty() || (ours && !request.resetPasswords())) {
            return Optional.empty();
        }
        String roles = String.join(" and ", server.existingRoles());
        List<String> others = new ArrayList<>(
                GridRoles.databasesOf(primary, member, roles(grid).get(0).user()));
        others.remove(grid.database().name());
        if (!others.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    url + " shares " + roles + " with the database " + String.join(" and ", others)
                            + ", whose grid new passwords would lock out. Nothing was changed. If one database is a copy of the other,"
                            + " see 'A copy on the same server' in docs/operations/postgresql.md.");
        }
        if (server.sessions() > 0) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    url + " is in use by another grid or client: " + roles
                            + " are logged in there. Nothing was changed."
                            + " Stop that grid first, or use it through its own folder.");
        }
        if (!request.resetPasswords()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    url + " already has " + roles + " from another grid, and this folder doesn't have their passwords."
                            + " Nothing was changed. If that grid was destroyed, add --reset-passwords: the new grid then"
                            + " serves the data that is there. If it was only stopped, start it from its own folder.");
        }
        return Optional.of("Give " + roles + " new passwords. Whoever has the old ones can no longer log in.");
    }

    /**
     * Writes the folder and makes the planned changes.
     *
     * @return what the administrator was not allowed to do and the grid can do without
     */
    public List<String> apply(Plan plan, boolean subscribersReady) {
        directory.open();
        FolderLock lock = FolderLock.take(directory);
        try {
            return isPrepared() ? List.of() : explained(() -> prepare(plan, subscribersReady));
        } finally {
            lock.close();
        }
    }

    private List<String> prepare(Plan plan, boolean subscribersReady) throws IOException, SQLException {
        GridSetup setup = setupIn(directory);
        boolean keep = keptConfig().isPresent();
        Files.write(
                directory.unpreparedPostgresUrls(),
                request.urls().stream().map(PostgresUrl::toString).toList());
        if (!keep) {
            writeConfig(directory, plan.durability(), plan.roles(), plan.maps());
        }
        new GridFiles(directory).adopt(members);
        if (plan.secure()) {
            SecureFolder.at(directory.config()).setMode(Mode.REQUIRE);
        }
        if (request.resetPasswords()) {
            resetPasswords(setup);
        }
        GridSetup.Problems problems = setup.apply(subscribersReady);
        if (!problems.faults().isEmpty()) {
            List<String> lines = new ArrayList<>(problems.faults());
            lines.addAll(problems.notPermitted());
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "Members can't start yet. Correct the following on the servers or in " + directory.throughlineYaml()
                            + ", and run this command again:\n- " + String.join("\n- ", lines));
        }
        List<String> skipped = new ArrayList<>(problems.notPermitted());
        if (plan.secure()) {
            skipped.addAll(setup.setUpUsers());
        }
        Files.move(directory.unpreparedPostgresUrls(), directory.postgresUrls(), StandardCopyOption.ATOMIC_MOVE);
        return skipped;
    }

    /** Runs the migrations of an existing grid that have waited for its logical subscribers. */
    public static void migrateForReadySubscribers(GridDirectory directory) {
        try {
            ShardServers.migrateForReadySubscribers(configOf(directory), null);
        } catch (StartRefusedException | GridConfigException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    private void resetPasswords(GridSetup setup) throws SQLException {
        List<Credentials> roles = roles(configOf(directory));
        for (int shard = 0; shard < request.urls().size(); shard++) {
            try (Connection primary = setup.connect(shard)) {
                List<String> existing = ServerFacts.read(primary, roles).existingRoles();
                for (Credentials role : roles) {
                    if (existing.contains(role.user())) {
                        // The driver sends a verifier, so the server's log never holds the password.
                        primary.unwrap(PGConnection.class)
                                .alterUserPassword(
                                        role.user(), role.password().value().toCharArray(), "scram-sha-256");
                    }
                }
            }
        }
    }

    /** The configuration that an attempt left behind which did not succeed. */
    private Optional<GridConfig> earlierAttempt() {
        return Files.exists(directory.unpreparedPostgresUrls()) && Files.exists(directory.throughlineYaml())
                ? Optional.of(configOf(directory))
                : Optional.empty();
    }

    /** The user may have corrected that file since, so it stays unless the request contradicts it. */
    private Optional<GridConfig> keptConfig() {
        return earlierAttempt().filter(grid -> request.contradiction(grid).isEmpty());
    }

    private GridSetup setupIn(GridDirectory folder) {
        return new GridSetup(folder.config(), request.urls());
    }

    private static GridConfig configOf(GridDirectory folder) {
        return new GridConfigReader().read(folder.throughlineYaml());
    }

    /** The owner of the tables, if the configuration names one, and the members' role. */
    static List<Credentials> roles(GridConfig grid) {
        MigrationConfig migration = grid.migration();
        Credentials member = grid.database().credentials();
        return migration == null ? List.of(member) : List.of(migration.credentials(), member);
    }

    private <T> T explained(Step<T> step) {
        try {
            return step.run();
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--postgres: " + e.getMessage(), e);
        } catch (StartRefusedException | GridConfigException | SQLException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "The files of the grid can't be written: " + e, e);
        }
    }
}
