package io.throughline.admin.users;

import io.throughline.admin.setup.ServerPreparation;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.Right;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.config.UserTableConfig;
import io.throughline.mapstore.grants.GrantsQuery;
import io.throughline.mapstore.schema.UserTables;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the statements that one shard still needs for a change of one user. It reads only the catalog. Once the statements have run, the
 * same change needs none. For one use.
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
                    AND NOT (deptype = 'a' AND objid = ANY (objects)
                        AND dbid = (SELECT oid FROM pg_database WHERE datname = current_database())))
                OR EXISTS (SELECT FROM pg_auth_members WHERE roleid = role AND NOT admin_option
                    OR member = role AND pg_get_userbyid(roleid) NOT IN (SELECT member_role || unnest(string_to_array(groups, ','))))
            FROM given""";

    /** The words of {@link RoleComment} for a schema or sequence that was opened, and for a map for which the role may run processors. */
    private static final String USAGE = "USAGE";

    private static final String PROCESSORS = "processors";

    private final Connection connection;
    private final String shard;
    private final UserRoles roles;
    private final String name;
    private final String role;
    private final Consumer<String> notes;
    private final String storedComment;
    private final RoleComment comment;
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
        this.storedComment =
                Queries.one(connection, "SELECT coalesce(shobj_description(to_regrole(?), 'pg_authid'), '')", role);
        this.comment = new RoleComment(isOurs() ? storedComment : "");
    }

    boolean exists() throws SQLException {
        return has("true");
    }

    boolean isOurs() {
        return storedComment.lines().limit(1).anyMatch(roles.mark()::equals);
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
        // A role that may run processors for no recorded map has that from SQL or an earlier release, and for all maps.
        boolean byMap = !isIn(UserGroup.PROCESSORS) || comment.hasAny(PROCESSORS);
        for (UserRight wanted : rights) {
            join(wanted.right().group());
            if (wanted.right() == Right.PROCESS) {
                comment.set(PROCESSORS, Objects.requireNonNull(wanted.map()), byMap);
            }
        }
        for (Map.Entry<TableRights, List<UserRight>> table : byTable(rights).entrySet()) {
            grant(table.getKey(), table.getValue());
        }
        if (isIn(UserGroup.PROCESSORS) || rights.stream().anyMatch(wanted -> wanted.right() == Right.PROCESS)) {
            notes.accept(role + " may run processors on every map that it may write to.");
        }
        writeComment();
        return List.copyOf(statements);
    }

    private void grant(TableRights table, List<UserRight> rights) throws SQLException {
        GridMapConfig map = table.map();
        UserTableConfig own = map.userTable();
        refuseIf(
                own != null
                        && !GrantsQuery.isLookedUp(map)
                        && own.columns().values().stream().anyMatch(UserTableConfig.ColumnRule::omit),
                "Map '" + map.name() + "' is out of service, so the columns to grant are unknown. Run doctor.");
        GrantReasons reasons = reasonsOn(table);
        for (UserRight wanted : rights) {
            refuseIf(
                    table.isReadOnly() && wanted.right() != Right.READ,
                    "Map '" + wanted.map() + "' is read-only or on a view, so it can only be given with --read.");
            reasons.add(wanted);
        }
        narrow(table);
        statements.addAll(table.grant(reasons.privileges()));
        reasons.writeTo(comment);
        for (String object : table.closedSurroundings(reasons.privileges().contains("INSERT"))) {
            statements.add("GRANT USAGE ON " + object + " TO " + role);
            comment.set(USAGE, object, true);
        }
    }

    private GrantReasons reasonsOn(TableRights table) throws SQLException {
        return new GrantReasons(table.map().declaredAs(), comment, table.held(), table.partlyHeld());
    }

    /** Returns the statements that keep the role from the columns that a map omits. */
    List<String> narrow(GridMapConfig shaped) throws SQLException {
        Optional<TableRights> table = TableRights.find(connection, shaped, role);
        if (table.isPresent()) {
            narrow(table.get());
        }
        return List.copyOf(statements);
    }

    /** A role that Throughline did not make may need the whole table for its other programs. */
    private void narrow(TableRights table) throws SQLException {
        if (isOurs() && !owns(table)) {
            statements.addAll(table.narrow());
        }
    }

    /** The comment of a role that Throughline did not make is not ours to change. */
    private void writeComment() throws SQLException {
        String text = comment.text(roles.mark());
        if ((isOurs() || !exists()) && !text.equals(storedComment)) {
            statements.add("COMMENT ON ROLE " + role + " IS " + ServerPreparation.literal(text));
        }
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
                role
                        + " has NOINHERIT, so the grid's groups would give it nothing. Choose another name, or run:\n    ALTER ROLE "
                        + role + " INHERIT;");
        if (has("NOT rolcanlogin")) {
            notes.accept(role + " itself cannot log in, because it has NOLOGIN. Its members have its rights.");
        }
    }

    private void create() throws SQLException {
        statements.add("CREATE ROLE " + role + " LOGIN");
        // See PreparationStep.FLUSHED_COMMITS.
        if (Queries.holds(
                connection,
                "SELECT 'synchronous_commit=on' = ANY (rolconfig) FROM pg_roles WHERE rolname = ?",
                roles.member())) {
            statements.add("ALTER ROLE " + role + " SET synchronous_commit = on");
        }
    }

    List<String> revoke(List<UserRight> rights) throws SQLException {
        Map<TableRights, List<UserRight>> tables = byTable(rights);
        if (!exists()) {
            return List.of();
        }
        for (UserRight unwanted : rights) {
            if (unwanted.map() == null) {
                leave(unwanted.right().group());
            } else if (unwanted.right() == Right.PROCESS
                    || (unwanted.right() != Right.CLEAR && comment.has(PROCESSORS, unwanted.map()))) {
                comment.set(PROCESSORS, unwanted.map(), false);
                if (!comment.hasAny(PROCESSORS)) {
                    leave(UserGroup.PROCESSORS);
                }
            }
        }
        List<String> unread = new ArrayList<>();
        List<String> unwritten = new ArrayList<>();
        for (Map.Entry<TableRights, List<UserRight>> table : tables.entrySet()) {
            Set<String> left = revoke(
                    table.getKey(),
                    table.getValue().stream().map(UserRight::right).toList());
            if (left.isEmpty()) {
                unread.add(table.getKey().id());
            }
            if (!left.contains("INSERT")) {
                unwritten.add(table.getKey().id());
            }
        }
        for (TableRights table : tables.keySet()) {
            for (String object : table.unneededSurroundings(unread, unwritten)) {
                if (comment.has(USAGE, object)) {
                    statements.add("REVOKE USAGE ON " + object + " FROM " + role);
                    comment.set(USAGE, object, false);
                }
            }
        }
        writeComment();
        return List.copyOf(statements);
    }

    /** Returns the privileges that stay. */
    private Set<String> revoke(TableRights table, List<Right> rights) throws SQLException {
        String map = table.map().declaredAs();
        refuseIf(
                owns(table) && rights.stream().anyMatch(right -> right != Right.PROCESS),
                role + " owns " + table.table().name() + ". Give the table another owner, or remove the user.");
        GrantReasons reasons = reasonsOn(table);
        Set<String> unwanted = new HashSet<>(reasons.privileges());
        boolean hadGrants = !unwanted.isEmpty();
        rights.forEach(reasons::revoke);
        boolean all = rights.contains(Right.READ);
        unwanted.addAll(all ? TableRights.ALL : rights.contains(Right.WRITE) ? List.of("INSERT", "UPDATE") : List.of());
        Set<String> left = reasons.privileges();
        unwanted.removeAll(left);
        statements.addAll(table.revoke(unwanted));
        reasons.writeTo(comment);
        if (hadGrants && left.isEmpty() && !all) {
            notes.accept(role + " could read " + map + " only as part of that right. 'users add' with --read " + map
                    + " gives reading back.");
        }
        if (rights.contains(Right.WRITE) && left.contains("TRUNCATE")) {
            notes.accept(role + " can still delete keys of " + map + ". 'users revoke' with --clear " + map
                    + " takes that.");
        }
        if (rights.contains(Right.PROCESS) && left.contains("UPDATE")) {
            notes.accept(role + " can still write to " + map + ". 'users revoke' with --write " + map + " takes that.");
        }
        return left;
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
                if (table.hasGrants()) {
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
            comment.clear();
            writeComment();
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

    /** Leaves out the rights that concern no table of this shard. */
    private Map<TableRights, List<UserRight>> byTable(List<UserRight> rights) throws SQLException {
        Map<TableRights, List<UserRight>> tables = new LinkedHashMap<>();
        for (UserRight right : rights) {
            GridMapConfig map = right.map() == null ? null : declared(right.map());
            if (map != null && map.isOn(shard)) {
                tables.computeIfAbsent(tableOf(map), first -> new ArrayList<>()).add(right);
            }
        }
        return tables;
    }

    private TableRights tableOf(GridMapConfig map) throws SQLException {
        GridMapConfig shaped = UserTables.on(connection, roles.config(), UserTables.of(shard, List.of(map)))
                .maps()
                .getOrDefault(map.name(), map);
        return TableRights.find(connection, shaped, role)
                .orElseThrow(
                        () -> new StartRefusedException(shard + " has no table for map '" + map.declaredAs() + "'. "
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
