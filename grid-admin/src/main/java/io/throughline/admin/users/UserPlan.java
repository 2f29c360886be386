package io.throughline.admin.users;

import io.throughline.admin.setup.ServerPreparation;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.schema.Queries;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the statements that one shard still needs for a change of one user. It reads only the catalog. Once the statements have run, the
 * same change needs none, and that is how their outcome is verified. For one use.
 */
final class UserPlan {

    /** Since PostgreSQL 16 the creator of a role is its member, but inherits nothing. */
    private static final String IN_GROUP = """
            SELECT EXISTS (SELECT FROM pg_auth_members WHERE member = to_regrole(?) AND roleid = to_regrole(quote_ident(?))
                AND (NOT admin_option OR pg_has_role(member, roleid, 'USAGE')))""";

    /** DROP ROLE would fail for other grants, and would end other memberships in silence. */
    private static final String HAS_OTHER_USES = """
            WITH given (role, objects, member_role, groups) AS (VALUES (to_regrole(?)::oid, string_to_array(?, ',')::oid[], ?, ?))
            SELECT EXISTS (SELECT FROM pg_shdepend WHERE refclassid = 'pg_authid'::regclass AND refobjid = role
                    AND NOT (deptype = 'a' AND objsubid = 0 AND objid = ANY (objects)
                        AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())))
                OR EXISTS (SELECT FROM pg_auth_members WHERE roleid = role AND NOT admin_option
                    OR member = role AND pg_get_userbyid(roleid) NOT IN (SELECT member_role || unnest(string_to_array(groups, ','))))
            FROM given""";

    private final Connection connection;
    private final String shard;
    private final UserRoles roles;
    private final String name;
    private final String role;
    private final Consumer<String> notes;
    private final Set<String> statements = new LinkedHashSet<>();

    UserPlan(Connection connection, String shard, UserRoles roles, String name, Consumer<String> notes)
            throws SQLException {
        this.connection = connection;
        this.shard = shard;
        this.roles = roles;
        this.name = name;
        this.role = TableShape.quoted(name);
        this.notes = notes;
        refuseIf(
                name.isBlank()
                        || name.getBytes(StandardCharsets.UTF_8).length > UserRoles.LONGEST_NAME
                        || name.chars().anyMatch(Character::isISOControl),
                "A user's name must have 1 to " + UserRoles.LONGEST_NAME + " bytes, and no control character.");
        // Even in quotes, the name public means every role.
        refuseIf(
                name.equals("public") || name.equals("none") || name.startsWith("pg_"),
                "PostgreSQL reserves the name " + role + ". Choose another name.");
        refuseIf(
                roles.groups().contains(name) || name.equals(roles.member()) || name.equals(roles.owner(connection)),
                role + " is one of the grid's own roles, and cannot be a user. Choose another name.");
    }

    boolean exists() throws SQLException {
        return has("true");
    }

    boolean isOurs() throws SQLException {
        return has("shobj_description(oid, 'pg_authid') = " + ServerPreparation.literal(roles.mark()));
    }

    private boolean has(String condition) throws SQLException {
        return Queries.holds(
                connection, "SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = ? AND " + condition + ")", name);
    }

    List<String> add(List<UserRight> rights) throws SQLException {
        if (exists()) {
            checkExisting();
        } else {
            create();
        }
        join(UserGroup.USERS);
        for (UserRight wanted : rights) {
            join(wanted.right().group());
            TableRights table = tableOf(wanted);
            if (table != null) {
                refuseIf(
                        table.isReadOnly() && wanted.right() != Right.READ,
                        "Map '" + wanted.map() + "' is read-only or on a view, so it can only be given with --read.");
                statements.addAll(table.grant(
                        wanted.right() == Right.WRITE
                                ? Right.PROCESS.privileges()
                                : wanted.right().privileges()));
            }
        }
        if (isIn(UserGroup.PROCESSORS) || rights.stream().anyMatch(wanted -> wanted.right() == Right.PROCESS)) {
            notes.accept(role + " may run processors on every map that it may write to.");
        }
        return List.copyOf(statements);
    }

    private void checkExisting() throws SQLException {
        refuseIf(
                has("pg_has_role(" + ServerPreparation.literal(roles.member()) + ", oid, 'USAGE')"),
                "The members' role inherits " + role + ", and would become a user too. Choose another name.");
        refuseIf(
                has("rolsuper"),
                role
                        + " is a superuser, whose password must not pass through the grid. Add a user of another name with --admin.");
        refuseIf(
                has("NOT rolinherit"),
                role + " has NOINHERIT, so the grid's groups would give it nothing. Run ALTER ROLE " + role
                        + " INHERIT, or choose another name.");
        if (has("(NOT rolcanlogin OR rolvaliduntil <= now())")) {
            notes.accept(role
                    + " itself cannot log in, because it has NOLOGIN or has expired. Its members have its rights.");
        }
    }

    private void create() throws SQLException {
        statements.add("CREATE ROLE " + role + " LOGIN");
        statements.add("COMMENT ON ROLE " + role + " IS " + ServerPreparation.literal(roles.mark()));
        // See PreparationStep.FLUSHED_COMMITS.
        if (Queries.holds(
                connection,
                "SELECT 'synchronous_commit=on' = ANY (rolconfig) FROM pg_roles WHERE rolname = ?",
                roles.member())) {
            statements.add("ALTER ROLE " + role + " SET synchronous_commit = on");
        }
    }

    List<String> revoke(List<UserRight> rights) throws SQLException {
        for (UserRight unwanted : rights) {
            TableRights table = tableOf(unwanted);
            List<String> privileges = switch (unwanted.right()) {
                case READ -> TableRights.ALL;
                case WRITE -> List.of("INSERT", "UPDATE", "DELETE", "TRUNCATE");
                case DELETE -> List.of("DELETE", "TRUNCATE");
                case CLEAR -> List.of("TRUNCATE");
                case LOG_IN, PROCESS, MONITOR, ADMINISTER -> List.of();
            };
            if (privileges.isEmpty()) {
                leave(unwanted.right().group());
            } else if (table != null) {
                refuseIf(
                        owns(table),
                        role + " owns " + table.table().name() + ". Give the table another owner, or remove the user.");
                statements.addAll(table.revoke(privileges));
            }
        }
        return List.copyOf(statements);
    }

    List<String> remove() throws SQLException {
        if (!exists()) {
            return List.of();
        }
        for (UserGroup group : UserGroup.values()) {
            leave(group);
        }
        List<TableRights> tables = new ArrayList<>();
        for (GridMapConfig map : roles.config().tables()) {
            if (map.isOn(shard)) {
                TableRights.find(connection, map, role).ifPresent(tables::add);
            }
        }
        if (isOurs()) {
            drop(tables);
        } else {
            notes.accept("Throughline did not make the role " + role
                    + ", so it stays in PostgreSQL with its password and its grants.");
            for (TableRights table : tables) {
                if (!table.held().isEmpty()) {
                    notes.accept("It keeps its grants on " + table.table().name() + ". 'users revoke' with --read "
                            + table.map().declaredAs() + " takes them.");
                }
            }
        }
        return List.copyOf(statements);
    }

    private void drop(List<TableRights> tables) throws SQLException {
        List<String> objects = new ArrayList<>();
        for (TableRights table : tables) {
            if (!owns(table)) {
                statements.addAll(table.revoke(TableRights.ALL));
            }
            objects.addAll(table.revocableObjects());
        }
        if (Queries.holds(
                connection, HAS_OTHER_USES, role, String.join(",", objects), roles.member(), UserRoles.SUFFIXES)) {
            notes.accept("The role " + role + " stays on " + shard
                    + ", because it has other grants, memberships or objects there.");
            return;
        }
        for (TableRights table : tables) {
            statements.addAll(table.revokeSurroundings());
        }
        statements.add("DROP ROLE " + role);
    }

    private boolean owns(TableRights table) throws SQLException {
        return has("oid = (SELECT relowner FROM pg_class WHERE oid = "
                + table.table().oid() + ")");
    }

    private boolean isIn(UserGroup group) throws SQLException {
        return Queries.holds(connection, IN_GROUP, role, roles.of(group));
    }

    private void join(UserGroup group) throws SQLException {
        if (!isIn(group)) {
            statements.add("GRANT " + TableShape.quoted(roles.of(group)) + " TO " + role);
        }
    }

    private void leave(UserGroup group) throws SQLException {
        if (isIn(group)) {
            statements.add("REVOKE " + TableShape.quoted(roles.of(group)) + " FROM " + role);
        }
    }

    /** Returns null if the right concerns no table of this shard. */
    private @Nullable TableRights tableOf(UserRight right) throws SQLException {
        GridMapConfig map = right.map() == null ? null : declared(right.map());
        if (map == null || !map.isOn(shard)) {
            return null;
        }
        return TableRights.find(connection, map, role)
                .orElseThrow(() -> new StartRefusedException(shard + " has no table for map '" + right.map() + "'. "
                        + (map.hasUserTable()
                                ? "Create the table, or correct its name."
                                : "Run './grid restart' or 'grid-member migrate' first.")));
    }

    private GridMapConfig declared(String map) {
        GridConfig config = roles.config();
        return config.tables().stream()
                .filter(table -> table.declaredAs().equals(map))
                .findFirst()
                .orElseThrow(() -> new StartRefusedException(config.declarationOf(map)
                        .map(pattern ->
                                "Map '" + map + "' shares its table, and so its rights, with all maps of the pattern '"
                                        + pattern.declaredAs()
                                        + "'. Name that pattern instead, or declare the map by its own name.")
                        .orElse(config.file() + " has no map '" + map + "'. It declares "
                                + config.tables().stream()
                                        .map(GridMapConfig::declaredAs)
                                        .collect(Collectors.joining(", "))
                                + ". Rights for what is only in memory go under security.structures in that file.")));
    }

    private static void refuseIf(boolean condition, String message) {
        if (condition) {
            throw new StartRefusedException(message);
        }
    }
}
