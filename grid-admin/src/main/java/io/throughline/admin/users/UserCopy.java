package io.throughline.admin.users;

import io.throughline.admin.setup.ServerPreparation;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.grants.GrantsQuery;
import io.throughline.mapstore.internal.Administrator;
import io.throughline.mapstore.migration.OwnedGrid;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.ShardConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Gives a new shard the users and grants on which all other shards agree. Passwords travel as verifiers. Not thread-safe. */
public final class UserCopy {

    private static final String NAMES =
            "WITH copied AS (SELECT oid FROM pg_roles WHERE rolname::text IN (SELECT unnest(?::text[])))\n";

    /** Since PostgreSQL 16 the creator of a role is its member, but inherits nothing. */
    private static final String GRANTS = NAMES + """
        SELECT format('GRANT %s TO %s', roleid::regrole, member::regrole) FROM pg_auth_members
        WHERE roleid IN (TABLE copied) AND member IN (TABLE copied) AND pg_has_role(member, roleid, 'USAGE')
        UNION
        SELECT format('GRANT %s ON %I.entries TO %s', privilege_type, nspname, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'))
        FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, aclexplode(relacl)
        WHERE relname = 'entries' AND nspname = ANY (?::text[]) AND (grantee = 0 OR grantee IN (TABLE copied))
          AND privilege_type = ANY (?::text[])""";

    /** See {@code PreparationStep.FLUSHED_COMMITS}. */
    private static final String FLUSHED_COMMITS = """
        SELECT format('ALTER ROLE %I SET synchronous_commit = on', ?::text) FROM pg_roles
        WHERE rolname = ? AND 'synchronous_commit=on' = ANY (rolconfig)""";

    private static final String CREATE = """
        SELECT format('CREATE ROLE %I %s%s%s; COMMENT ON ROLE %1$I IS %5$L;', rolname, ?::text,
            ' CONNECTION LIMIT ' || nullif(rolconnlimit, -1), ' VALID UNTIL ' || quote_literal(rolvaliduntil), shobj_description(oid, 'pg_authid'))
        FROM pg_roles WHERE rolname = ?""";

    private static final String ROLES = "SELECT rolname FROM pg_roles";
    private static final String PASSWORD =
            "SELECT format('ALTER ROLE %I PASSWORD %L', rolname, rolpassword) FROM pg_authid WHERE rolname = ?";

    private final OwnedGrid grid;
    private final GridConfig alone;
    private final ShardConfig shard;
    private final ShardConfig model;
    private final Function<ShardConfig, Administrator> administrators;
    private final Map<String, Map<String, Grants>> grantsByShard = new HashMap<>();
    private final Set<String> users = new TreeSet<>();
    private final boolean hasGroups;

    /** @param alone the settings with only the new shard */
    public UserCopy(OwnedGrid grid, GridConfig alone, Function<ShardConfig, Administrator> administrators) {
        this.grid = grid;
        this.alone = alone.withMaps(
                alone.maps().stream().filter(map -> !map.hasUserTable()).toList());
        this.shard = alone.shards().get(0);
        this.model = grid.config().shards().get(0);
        this.administrators = administrators;
        this.hasGroups = grid.collect("looking at the roles", owner -> Queries.column(owner, ROLES))
                .contains(UserGroup.USERS.role(alone.database().credentials().user()));
        grantsByShard.putAll(
                grid.sessions().onEach("reading the users", owner -> GrantsQuery.run(owner, alone, shard.name())));
        grantsByShard.values().forEach(there -> users.addAll(there.keySet()));
        grantsByShard.values().forEach(there -> users.retainAll(there.keySet()));
    }

    public List<String> steps() {
        return users.isEmpty()
                ? List.of()
                : List.of(
                        "Give " + shard.name() + " the users " + String.join(", ", users)
                                + " with their groups and rights. A role of such a name that is already there gets those rights too.");
    }

    /** @param server the administrator's connection to the new primary */
    public List<String> obstacles(Connection server) throws SQLException {
        Set<String> missing = new TreeSet<>(users);
        Queries.column(server, ROLES).forEach(missing::remove);
        if (missing.isEmpty()) {
            return List.of();
        }
        try {
            passwords();
            return List.of();
        } catch (SQLException e) {
            return List.of("The users' passwords cannot be copied from " + model.name()
                    + ", where that needs a superuser: " + SqlReason.of(e) + ". " + byHand(missing));
        }
    }

    /** A sentence comes last, because psql would take a full stop after the last name for a part of it. */
    private String byHand(Set<String> missing) {
        return "Run this in psql on the new primary, as its administrator, and enter each user's present password:"
                + missing.stream()
                        .map(user -> "\n" + creation(user) + "\n\\password " + TableShape.quoted(user))
                        .collect(Collectors.joining("", "", "\nThen run the command again."));
    }

    private String creation(String role) {
        return grid.sessions()
                .on(
                        model.name(),
                        "reading the users",
                        owner -> Queries.one(owner, CREATE, users.contains(role) ? "LOGIN" : "NOLOGIN", role));
    }

    /** Returns the statement that sets each user's password. */
    private Map<String, Secret> passwords() throws SQLException {
        Map<String, Secret> statements = new HashMap<>();
        try (Connection superuser = connect(model)) {
            for (String user : users) {
                statements.put(user, new Secret(Queries.one(superuser, PASSWORD, user)));
            }
        }
        return statements;
    }

    /** Returns notes for the operator. */
    public List<String> copy() {
        if (!hasGroups) {
            return List.of();
        }
        List<String> notes = new ArrayList<>();
        try (UserTransaction groups = new UserTransaction(alone, false)) {
            groups.begin(administrators);
            groups.createGroups();
            groups.allowEndingStalledClients();
            notes.addAll(groups.commit().notes());
        }
        try (Connection server = connect(shard)) {
            run(server, Queries.column(server, ServerPreparation.UNTRACKED));
            Set<String> roles = rolesOfUsers(server);
            server.setAutoCommit(false);
            createRoles(server, roles, notes);
            run(server, missingGrants(server, roles));
            // The operator needs the roles to correct what the comparison finds.
            server.commit();
            compare(server);
        } catch (SQLException e) {
            throw new StartRefusedException(
                    shard.name() + " was not added, because it cannot get the users: " + SqlReason.of(e) + ". "
                            + (wantsPlainPassword(e)
                                    ? byHand(users)
                                    : "See docs/operations/security.md#on-your-own-postgresql for what its administrator needs."),
                    e);
        }
        return notes;
    }

    /** Rights can come through any role that a user inherits, and security.structures can name those too. */
    private Set<String> rolesOfUsers(Connection server) throws SQLException {
        UserRoles own = new UserRoles(alone);
        Set<String> roles = new TreeSet<>(own.groups());
        grantsByShard.getOrDefault(model.name(), Map.of()).forEach((user, grants) -> {
            if (users.contains(user)) {
                roles.addAll(grants.roles());
            }
        });
        roles.remove(own.member());
        roles.remove(own.owner(server));
        roles.removeIf(role -> role.startsWith("pg_"));
        return roles;
    }

    private void createRoles(Connection server, Set<String> roles, List<String> notes) throws SQLException {
        List<String> existing = Queries.column(server, ROLES);
        Map<String, Secret> passwords = existing.containsAll(users) ? Map.of() : passwords();
        for (String role : roles) {
            if (!existing.contains(role)) {
                Queries.execute(server, creation(role));
                Secret password = passwords.get(role);
                if (password != null) {
                    Queries.execute(server, password.value());
                }
            } else if (users.contains(role)) {
                notes.add(
                        "The role " + TableShape.quoted(role) + " was already on " + shard.name()
                                + ", and keeps its password. If that differs from the other shards', run 'users add' with --reset-password before partitions move.");
            }
            if (users.contains(role)) {
                run(
                        server,
                        Queries.column(
                                server,
                                FLUSHED_COMMITS,
                                role,
                                alone.database().credentials().user()));
            }
        }
    }

    private List<String> missingGrants(Connection server, Set<String> roles) throws SQLException {
        String[] parameters = {
            array(server, roles),
            array(
                    server,
                    alone.createdTables().stream().map(GridMapConfig::schema).toList()),
            array(server, TableRights.ALL)
        };
        Map<String, List<String>> byShard =
                grid.sessions().onEach("reading the grants", owner -> Queries.column(owner, GRANTS, parameters));
        List<String> missing = new ArrayList<>(byShard.getOrDefault(model.name(), List.of()));
        byShard.values().forEach(missing::retainAll);
        missing.removeAll(Queries.column(server, GRANTS, parameters));
        return missing;
    }

    private static String array(Connection connection, Collection<String> texts) throws SQLException {
        return String.valueOf(connection.createArrayOf("text", texts.toArray()));
    }

    /** A user must neither lose nor gain a right when partitions move. */
    private void compare(Connection server) throws SQLException {
        Map<String, Map<String, Grants>> all = new HashMap<>(grantsByShard);
        all.put(shard.name(), GrantsQuery.run(server, alone, shard.name()));
        String differences = ListedUser.of(alone, all).stream()
                .filter(user -> !user.disputed().isEmpty())
                .map(user -> "\n  " + user.name() + ": " + String.join("; ", user.differences()))
                .collect(Collectors.joining());
        if (!differences.isEmpty()) {
            throw new StartRefusedException(shard.name()
                    + " was not added, because the shards would disagree about these users. Grant or revoke the rights in SQL, and run the command again:"
                    + differences);
        }
    }

    private static boolean wantsPlainPassword(SQLException failure) {
        return ServerPreparation.WANTS_PLAIN_PASSWORD
                .matcher(String.valueOf(failure.getMessage()))
                .find();
    }

    private static void run(Connection server, List<String> statements) throws SQLException {
        for (String statement : statements) {
            Queries.execute(server, statement);
        }
    }

    private Connection connect(ShardConfig target) throws SQLException {
        return new ShardConnections(
                        alone.database().name(),
                        administrators.apply(target).credentials(),
                        alone.connections().withSocketTimeout(Duration.ofMinutes(1)),
                        "throughline users")
                .primaryOf(target)
                .getConnection();
    }
}
