package io.throughline.admin.users;

import io.throughline.admin.setup.RefusedPassword;
import io.throughline.admin.setup.ServerChange;
import io.throughline.admin.setup.ServerPreparation;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.MigrationLock;
import io.throughline.mapstore.routing.RoutesTable;
import io.throughline.mapstore.schema.GridAgreement;
import io.throughline.mapstore.schema.ShardSessions;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One change of the users. No shard commits before every shard has run its statements. If a commit fails even so, the same
 * change can run again, and does only what is missing. For one use.
 */
public final class UserTransaction implements AutoCloseable {

    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

    /** The role that creates a group must not become a user by that. */
    private static final String SESSION = """
            SELECT set_config('lock_timeout', '20s', false)
            UNION ALL SELECT set_config(name, '', false) FROM pg_settings WHERE name = 'createrole_self_grant'""";

    private static final String OWN_ROLES =
            "SELECT rolname FROM pg_roles WHERE split_part(shobj_description(oid, 'pg_authid'), chr(10), 1) = ? ORDER BY 1";

    private interface Step {
        void on(String shard, Connection connection) throws SQLException;
    }

    private final GridConfig config;
    private final UserRoles roles;
    private final boolean dryRun;
    private final ShardSessions sessions = new ShardSessions();
    private final Map<String, List<String>> shown = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private @Nullable UserGoal goal;
    private String outcome = "Nothing was changed.";

    public UserTransaction(GridConfig config, boolean dryRun) {
        this.config = config;
        this.roles = new UserRoles(config);
        this.dryRun = dryRun;
    }

    public void begin(Function<ShardConfig, Administrator> logins) {
        for (ShardConfig shard : config.shards()) {
            Administrator administrator = logins.apply(shard);
            Credentials login = administrator.credentials();
            try {
                sessions.add(shard.name(), connect(shard, login));
            } catch (SQLException e) {
                String reason = RefusedPassword.explain(shard.name(), administrator, e)
                        .orElseGet(
                                () -> shard.name() + ": no primary lets in " + login.user() + ": " + SqlReason.of(e));
                throw new StartRefusedException(reason + ". " + outcome, e);
            }
            shown.put(shard.name(), new ArrayList<>());
        }
        onEach((shard, connection) -> {
            // Two grants on one object at the same time fail with "tuple concurrently updated".
            if (!dryRun && shard.equals(GridAgreement.decider(config))) {
                MigrationLock.take(connection, shard, InstantSource.system());
            }
            Queries.execute(connection, SESSION);
            for (String statement : Queries.column(connection, ServerPreparation.UNTRACKED)) {
                Queries.execute(connection, statement);
            }
            connection.setAutoCommit(false);
        });
        onEach(this::refuseFurtherShards);
    }

    /** A shard may have been added while this change waited for its lock. */
    private void refuseFurtherShards(String shard, Connection connection) throws SQLException {
        if (Queries.holds(connection, "SELECT has_schema_privilege(to_regnamespace('throughline'), 'USAGE')")
                && RoutesTable.read(connection)
                        .filter(routes -> routes.has(shard)
                                && !config.shardNames()
                                        .containsAll(routes.shardMap().shards()))
                        .isPresent()) {
            throw new StartRefusedException("The grid has shards beside " + String.join(", ", config.shardNames())
                    + ". " + outcome + " Repeat it with './grid users'.");
        }
    }

    private Connection connect(ShardConfig shard, Credentials login) throws SQLException {
        return new ShardConnections(
                        config.database().name(),
                        login,
                        config.connections().withSocketTimeout(SOCKET_TIMEOUT),
                        "throughline users")
                .primaryOf(shard)
                .getConnection();
    }

    public void createGroups() {
        onEach((shard, connection) -> {
            apply(shard, connection, roles::missing);
            for (ServerChange grant : roles.missingStatistics(connection)) {
                if (dryRun || grant.permitted()) {
                    run(shard, connection, grant.statement());
                } else {
                    notes.add(
                            "Users' direct writes cannot check which standby has acknowledged them until a superuser runs: "
                                    + grant.statement());
                }
            }
        });
    }

    /** Only the set-up makes these grants, so that adding a user does not bring back what an administrator has revoked. */
    public void allowEndingStalledClients() {
        onEach((shard, connection) -> {
            for (ServerChange grant : roles.missingForStalledClients(connection)) {
                if (dryRun || grant.permitted()) {
                    run(shard, connection, grant.statement());
                } else {
                    notes.add("A user's resilient client that stalls can keep its rows locked until a superuser runs: "
                            + grant.statement());
                }
            }
        });
    }

    /** Takes the columns that maps omit from the roles that Throughline has made. A user that cannot log in at present counts too. */
    public void narrowGrants() {
        onEach((shard, connection) -> {
            for (GridMapConfig map : new OmittedColumns(connection, roles, shard).maps()) {
                for (String name : Queries.column(connection, OWN_ROLES, roles.mark())) {
                    if (!roles.groups().contains(name)) {
                        apply(shard, connection, same -> plan(shard, same, name).narrow(map));
                    }
                }
            }
        });
    }

    /** @param resetPassword whether a role that Throughline did not make gets the password too */
    public void add(String name, @Nullable Secret password, boolean resetPassword, List<UserRight> rights) {
        List<UserRight> wanted = new ArrayList<>(rights);
        wanted.add(UserRight.of(Right.LOG_IN));
        goal = new UserGoal(name, password, wanted, List.of());
        onEach((shard, connection) -> {
            UserPlan before = plan(shard, connection, name);
            if (password == null && !before.exists() && !dryRun) {
                throw new StartRefusedException(shard + " has no role " + TableShape.quoted(name)
                        + " yet, so it needs a password. Add --password-file FILE.");
            }
            boolean keepsPassword = before.exists() && !before.isOurs() && !resetPassword;
            apply(shard, connection, same -> plan(shard, same, name).add(rights));
            if (password != null && keepsPassword) {
                checkPassword(shard, new Credentials(name, password));
            } else if (password != null) {
                setPassword(shard, connection, name, password);
            }
        });
    }

    private void checkPassword(String shard, Credentials user) {
        String existed = "The role " + TableShape.quoted(user.user()) + " was not made by Throughline";
        try {
            connect(config.shards().get(config.shardNames().indexOf(shard)), user)
                    .close();
        } catch (SQLException e) {
            // Other failures are expected, because the role's CONNECT is not committed yet.
            if ("28P01".equals(e.getSQLState())) {
                throw new StartRefusedException(
                        existed + ", and has another password on " + shard
                                + ". Leave out --password-file to keep that password, or run 'users add' with --reset-password to replace it.",
                        e);
            }
        }
        notes.add(existed + ", and keeps its password.");
    }

    private void setPassword(String shard, Connection connection, String name, Secret password) throws SQLException {
        String alter = "ALTER ROLE " + TableShape.quoted(name) + " PASSWORD ";
        String verifier = UserRoles.verifier(password);
        // Whoever runs the printed SQL gets an error from psql's unset variable, and not a password that everybody
        // knows.
        show(shard, alter + ":'password'");
        if (dryRun) {
            return;
        }
        Savepoint before = connection.setSavepoint();
        try {
            Queries.execute(connection, alter + ServerPreparation.literal(verifier));
        } catch (SQLException e) {
            if (!ServerPreparation.WANTS_PLAIN_PASSWORD
                    .matcher(String.valueOf(e.getMessage()))
                    .find()) {
                throw e;
            }
            connection.rollback(before);
            Queries.execute(connection, alter + ServerPreparation.literal(password.value()));
            notes.add(shard + " refuses SCRAM verifiers, so it was sent the password itself.");
        }
    }

    public void revoke(String name, List<UserRight> rights) {
        requireRole(name);
        goal = new UserGoal(name, null, List.of(), rights);
        onEach((shard, connection) ->
                takeAway(shard, connection, plan(shard, connection, name).revoke(rights)));
    }

    public void remove(String name) {
        requireRole(name);
        goal = new UserGoal(name, null, List.of(), List.of(UserRight.of(Right.LOG_IN), UserRight.of(Right.ADMINISTER)));
        onEach((shard, connection) ->
                takeAway(shard, connection, plan(shard, connection, name).remove()));
    }

    /** A REVOKE of another role's grant has no effect. What can be taken is taken even so, and {@link UserOutcome} names the rest. */
    private void takeAway(String shard, Connection connection, List<String> statements) throws SQLException {
        for (String statement : statements) {
            run(shard, connection, statement);
        }
    }

    /** A misspelled name must not look like a user who has been locked out. */
    private void requireRole(String name) {
        List<Boolean> found = new ArrayList<>();
        onEach((shard, connection) -> found.add(plan(shard, connection, name).exists()));
        if (!found.contains(true)) {
            throw new StartRefusedException("No shard has a role " + TableShape.quoted(name)
                    + ". Capitals count, and 'users list' shows the names.");
        }
    }

    public UserChanges commit() {
        outcome = "Some shards may have the change. Run the same command again to complete it.";
        onEach((shard, connection) -> connection.commit());
        return new UserChanges(shown, List.copyOf(notes), goal);
    }

    private UserPlan plan(String shard, Connection connection, String name) throws SQLException {
        return new UserPlan(connection, shard, roles, name, notes::add);
    }

    /** A GRANT without the grant option only warns. */
    private void apply(String shard, Connection connection, ShardSessions.Work<List<String>> missing)
            throws SQLException {
        List<String> statements = missing.on(connection);
        for (String statement : statements) {
            run(shard, connection, statement);
        }
        List<String> left = dryRun || statements.isEmpty() ? List.of() : missing.on(connection);
        if (!left.isEmpty()) {
            throw new StartRefusedException(shard + ": these statements have no effect when "
                    + connection.getMetaData().getUserName() + " runs them: " + String.join("; ", left) + ". "
                    + outcome
                    + " A GRANT needs the object's owner or the grant option.");
        }
    }

    private void run(String shard, Connection connection, String statement) throws SQLException {
        show(shard, statement);
        if (!dryRun) {
            Queries.execute(connection, statement);
        }
    }

    private void show(String shard, String statement) {
        Objects.requireNonNull(shown.get(shard)).add(statement);
    }

    private void onEach(Step step) {
        for (String shard : config.shardNames()) {
            sessions.on(shard, "changing the users", connection -> {
                try {
                    step.on(shard, connection);
                    return true;
                } catch (SQLException e) {
                    throw new StartRefusedException(shard + ": " + SqlReason.of(e) + ". " + outcome + wayOut(e), e);
                }
            });
        }
    }

    private String wayOut(SQLException failure) {
        return switch (String.valueOf(failure.getSQLState())) {
            case "42501" ->
                " Use a role that has CREATEROLE and inherits the owners of the tables. Since PostgreSQL 16 it also needs ADMIN OPTION on the grid's roles (docs/operations/security.md#on-your-own-postgresql).";
            case "42710" ->
                " The grid needs that name for a group. Rename the role, or hand it over:"
                        + roles.groups().stream()
                                .filter(group ->
                                        String.valueOf(failure.getMessage()).contains(group))
                                .map(group -> "\n    COMMENT ON ROLE " + TableShape.quoted(group) + " IS "
                                        + ServerPreparation.literal(roles.mark()) + ";")
                                .collect(Collectors.joining());
            default -> "";
        };
    }

    /** Rolls back what is not committed. */
    @Override
    public void close() {
        sessions.close();
    }
}
