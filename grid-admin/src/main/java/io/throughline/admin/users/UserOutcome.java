package io.throughline.admin.users;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.Credentials;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.Secret;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.grants.GrantsQuery;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.shard.ShardConnections;
import io.throughline.mapstore.shard.ShardPrimary;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a command has asked for with what the user can do once it is committed. It looks at each shard as a member does, with the
 * members' role and addresses, and at the effective rights, wherever they come from. It knows nothing of the statements that have run.
 */
public final class UserOutcome {

    private final GridConfig config;
    private final UserRoles roles;
    private final Set<String> faults = new LinkedHashSet<>();
    private final Set<String> notes = new LinkedHashSet<>();

    private UserOutcome(GridConfig config) {
        this.config = config;
        this.roles = new UserRoles(config);
    }

    public static UserOutcome of(GridConfig config, UserChanges changes) {
        UserOutcome outcome = new UserOutcome(config);
        config.shards().forEach(shard -> outcome.lookAt(shard, changes.goal()));
        return outcome;
    }

    /** Returns what is not as asked, each with the way out. SQL stands on indented lines of its own. */
    public List<String> faults() {
        return List.copyOf(faults);
    }

    /** Returns what could not be checked from this machine, and the limits of a right that was given. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    private void lookAt(ShardConfig shard, @Nullable UserGoal goal) {
        ShardPrimary primary = new ShardConnections(
                        config.database().name(),
                        config.database().credentials(),
                        config.connections(),
                        "throughline users")
                .primaryOf(shard);
        try (Connection connection = primary.evenIfReadOnly().getConnection()) {
            if (goal != null) {
                new OnShard(connection, shard, UsersCheck.withShapes(connection, config, shard.name()), goal)
                        .check(primary.host());
            } else if (!roles.missing(connection).isEmpty()) {
                faults.add(shard.name() + ": the grants of the groups are incomplete. Run 'users setup' again.");
            }
            for (OmittedColumns.Reach reach : new OmittedColumns(connection, roles, shard.name()).find()) {
                if (goal == null || goal.name().equals(reach.user())) {
                    notes.add(reach.describe() + ".");
                }
            }
        } catch (SQLException e) {
            faults.add(shard.name() + ": the result could not be checked: " + SqlReason.of(e)
                    + ". Run the same command again.");
        }
    }

    private final class OnShard {

        private final Connection connection;
        private final ShardConfig shard;
        private final GridConfig shaped;
        private final UserGoal goal;
        private final String role;
        private final LeftoverRights leftovers;

        OnShard(Connection connection, ShardConfig shard, GridConfig shaped, UserGoal goal) {
            this.connection = connection;
            this.shard = shard;
            this.shaped = shaped;
            this.goal = goal;
            this.role = TableShape.quoted(goal.name());
            this.leftovers = new LeftoverRights(connection, roles, goal.name());
        }

        void check(HostAndPort primary) throws SQLException {
            Grants grants = GrantsQuery.run(connection, shaped, shard.name()).get(goal.name());
            for (UserRight unwanted : goal.unwanted()) {
                checkGone(unwanted, grants == null ? Grants.NONE : grants);
            }
            if (goal.wanted().isEmpty() || has("NOT rolcanlogin")) {
                return; // A role with NOLOGIN passes its rights on to its members, and the plan has said so.
            }
            if (grants == null) {
                fault(
                        has("rolvaliduntil <= now()")
                                ? role + " has expired, and cannot log in."
                                        + toRun(List.of("ALTER ROLE " + role + " VALID UNTIL 'infinity'"))
                                : "members do not know " + role + " as a user. It must inherit "
                                        + roles.of(UserGroup.USERS) + ", and needs CONNECT on the database.");
                return;
            }
            goal.wanted().forEach(wanted -> checkGiven(wanted, grants));
            Secret password = goal.password();
            if (password != null) {
                PasswordTrial trial =
                        new PasswordTrial(config, new Credentials(goal.name(), password), faults::add, notes::add);
                shard.hosts().forEach(host -> trial.at(shard.name(), host, host.equals(primary)));
            }
        }

        private void checkGiven(UserRight wanted, Grants grants) {
            if (grants.roles().contains(roles.of(UserGroup.ADMINS))) {
                return;
            }
            String refuse = "members still refuse '" + wanted + "' to " + role + ". ";
            GridMapConfig map = mapOf(wanted);
            if (!grants.roles().contains(roles.of(wanted.right().group()))) {
                fault(refuse + "It does not inherit " + roles.of(wanted.right().group()) + ".");
            } else if (map != null && !gives(grants, wanted.right(), map)) {
                fault(refuse + grants.obstacle(goal.name(), wanted.right(), map));
            } else if (map != null
                    && wanted.right() == Right.CLEAR
                    && !map.hasUserTable()
                    && !gives(grants, Right.WRITE, map)) {
                notes.add(role + " can delete keys of " + map.declaredAs()
                        + " with an IMap. A resilient map's remove also needs --write, because it writes a tombstone.");
            }
        }

        private void checkGone(UserRight unwanted, Grants grants) throws SQLException {
            Right right = unwanted.right();
            GridMapConfig map = mapOf(unwanted);
            TableRights table =
                    map == null ? null : TableRights.find(connection, map, role).orElse(null);
            List<String> left = new ArrayList<>();
            Set<String> statements = new LinkedHashSet<>();
            if (table != null) {
                for (String privilege : privilegesOf(unwanted, table)) {
                    if (leftovers.holds(table, privilege)) {
                        left.add(privilege);
                        statements.addAll(leftovers.toEnd(table, privilege));
                    }
                }
            }
            // Administrators have every right without a grant.
            if (unwanted.map() == null || map != null) {
                UserGroup group = unwanted.map() == null ? right.group() : UserGroup.ADMINS;
                statements.addAll(leftovers.toEnd(group, right == Right.LOG_IN ? group : UserGroup.ADMINS));
            }
            if (right == Right.PROCESS && map != null && gives(grants, right, map)) {
                statements.addAll(leftovers.toEnd(UserGroup.PROCESSORS, UserGroup.PROCESSORS));
                left.add("it may write there, and run processors on every map that it may write to");
            }
            if (!left.isEmpty() || !statements.isEmpty()) {
                fault(role + " still has '" + unwanted + "'"
                        + (left.isEmpty() ? "" : " (" + String.join(", ", left) + ")")
                        + ", through PUBLIC, a group or another role's grant." + toRun(List.copyOf(statements)));
            }
        }

        /** Writing and clearing share DELETE, which may stay for the other one. */
        private List<String> privilegesOf(UserRight unwanted, TableRights table) throws SQLException {
            return switch (unwanted.right()) {
                case READ -> TableRights.ALL;
                case WRITE ->
                    keeps(Right.CLEAR, "TRUNCATE", table)
                            ? List.of("INSERT", "UPDATE")
                            : List.of("INSERT", "UPDATE", "DELETE");
                case CLEAR -> keeps(Right.WRITE, "UPDATE", table) ? List.of("TRUNCATE") : List.of("DELETE", "TRUNCATE");
                case DELETE -> List.of("DELETE", "TRUNCATE");
                case LOG_IN, PROCESS, MONITOR, ADMINISTER -> List.of();
            };
        }

        private boolean keeps(Right right, String privilege, TableRights table) throws SQLException {
            return !goal.unwanted().contains(UserRight.on(right, table.map().declaredAs()))
                    && leftovers.holds(table, privilege);
        }

        private boolean gives(Grants grants, Right right, GridMapConfig map) {
            return grants.rightsOn(map.declaredAs(), roles.member()).contains(right);
        }

        /** Returns null if the right concerns no table of this shard. */
        private @Nullable GridMapConfig mapOf(UserRight right) {
            return shaped.tables().stream()
                    .filter(map -> map.declaredAs().equals(right.map()) && map.isOn(shard.name()))
                    .findFirst()
                    .orElse(null);
        }

        private boolean has(String condition) throws SQLException {
            return Queries.holds(
                    connection,
                    "SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = ? AND " + condition + ")",
                    goal.name());
        }

        private String toRun(List<String> statements) {
            return statements.isEmpty()
                    ? ""
                    : statements.stream()
                            .map(statement -> "\n    " + statement + ";")
                            .collect(Collectors.joining(
                                    "",
                                    " To change that, run this on " + shard.name()
                                            + " as a superuser. It can affect other rights and other roles:",
                                    ""));
        }

        private void fault(String text) {
            faults.add(shard.name() + ": " + text);
        }
    }
}
