package io.throughline.admin.users;

import io.throughline.admin.setup.ServerChange;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.HostAndPort;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.UserGroup;
import io.throughline.mapstore.grants.CallerDependence;
import io.throughline.mapstore.grants.Grants;
import io.throughline.mapstore.grants.GrantsQuery;
import io.throughline.mapstore.internal.Finding;
import io.throughline.mapstore.schema.SqlReason;
import io.throughline.mapstore.schema.UserTableCatalog;
import io.throughline.mapstore.schema.UserTables;
import io.throughline.mapstore.shard.DriverSettings;
import io.throughline.mapstore.shard.ShardConnections;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.postgresql.ds.PGSimpleDataSource;

/** Reads the users of a secure grid with the members' role, and finds what is wrong with them. It changes nothing. */
public final class UsersCheck {

    private static final String CHECK = "users";

    private static final String PUBLIC = """
            SELECT privilege_type FROM pg_class, aclexplode(relacl) WHERE oid = ?::oid AND grantee = 0""";

    /** A grant to PUBLIC counts too. */
    private static final String BEYOND_NEED = """
            SELECT format('throughline.%I', relname) FROM pg_class
            WHERE relnamespace = to_regnamespace('throughline') AND relkind = 'r' AND has_table_privilege(to_regrole(quote_ident(?)), oid,
                CASE WHEN relname IN ('row_guard', 'change') THEN 'SELECT, ' ELSE '' END || 'INSERT, UPDATE, DELETE, TRUNCATE')""";

    /** PostgreSQL prefers a function with closer types to its own, wherever on the search path it is. */
    private static final String OPEN_SCHEMAS = """
            SELECT format('%s can create functions in the schema %I', string_agg(quote_ident(rolname), ', ' ORDER BY rolname), schema)
            FROM pg_roles, unnest(current_schemas(false)) AS schema
            WHERE rolcanlogin AND pg_has_role(oid, to_regrole(quote_ident(?)), 'USAGE') AND NOT pg_has_role(oid, current_user, 'USAGE')
              AND has_schema_privilege(oid, schema, 'CREATE')
            GROUP BY schema""";

    private UsersCheck() {}

    /** @throws StartRefusedException if a shard does not answer */
    public static List<ListedUser> list(GridConfig config) {
        Map<String, Map<String, Grants>> shards = new HashMap<>();
        ShardConnections member = new ShardConnections(
                config.database().name(), config.database().credentials(), config.connections(), "throughline users");
        for (ShardConfig shard : config.shards()) {
            try (Connection connection =
                    member.primaryOf(shard).evenIfReadOnly().getConnection()) {
                shards.put(shard.name(), read(connection, config, shard.name()));
            } catch (SQLException e) {
                throw new StartRefusedException(
                        "The users of " + shard.name() + " cannot be read: " + SqlReason.of(e) + ".", e);
            }
        }
        return ListedUser.of(config, shards);
    }

    public static Map<String, Grants> read(Connection connection, GridConfig config, String shard) throws SQLException {
        return GrantsQuery.run(connection, withShapes(connection, config, shard), shard);
    }

    /** Completes the maps on this shard's tables, except those that are out of service. */
    static GridConfig withShapes(Connection connection, GridConfig config, String shard) throws SQLException {
        Map<String, GridMapConfig> found = UserTables.on(connection, config, UserTables.of(shard, config.maps()))
                .maps();
        return config.withMaps(config.maps().stream()
                .map(map -> found.getOrDefault(map.name(), map))
                .toList());
    }

    public static List<Finding> onPrimary(Connection connection, GridConfig config, String shard, String where)
            throws SQLException {
        UserRoles roles;
        try {
            roles = new UserRoles(config);
        } catch (StartRefusedException tooLong) {
            return List.of(fault(where, String.valueOf(tooLong.getMessage())));
        }
        List<Finding> findings = new ArrayList<>();
        List<String> groups = new ArrayList<>(roles.groups());
        groups.removeAll(Queries.column(connection, "SELECT rolname FROM pg_roles"));
        if (!groups.isEmpty()) {
            findings.add(fault(where, "lacks the groups " + String.join(", ", groups) + ". Run './grid users setup'"));
        } else if (!roles.missing(connection).isEmpty()) {
            findings.add(
                    fault(
                            where,
                            "the grants of the users' groups are incomplete. Run './grid users setup', whose --dry-run shows what is missing"));
        }
        for (ServerChange grant : roles.missingStatistics(connection)) {
            findings.add(warning(
                    where,
                    "users' direct writes cannot check which standby has acknowledged them. Run as a superuser: "
                            + grant.statement()));
        }
        for (String table : Queries.column(connection, BEYOND_NEED, roles.of(UserGroup.USERS))) {
            findings.add(fault(
                    where,
                    "every user can reach other maps through " + table + ". Run REVOKE ALL ON " + table
                            + " FROM PUBLIC, " + TableShape.quoted(roles.of(UserGroup.USERS))
                            + ", and then './grid users setup'"));
        }
        for (String open : Queries.column(connection, OPEN_SCHEMAS, roles.of(UserGroup.USERS))) {
            findings.add(
                    warning(
                            where,
                            open
                                    + ", which is on the members' search_path, and so can gain the members' rights. Revoke CREATE on that schema from them and from PUBLIC"));
        }
        for (GridMapConfig map : config.tables()) {
            if (map.isOn(shard)) {
                grantedToPublic(connection, map).ifPresent(text -> findings.add(warning(where, text)));
            }
        }
        for (OmittedColumns.Reach reach : new OmittedColumns(connection, roles, shard).find()) {
            if (reach.ours()) {
                findings.add(warning(where, reach.describe()));
            }
        }
        List<GridMapConfig> inService = UserTables.of(
                        shard, withShapes(connection, config, shard).maps())
                .stream()
                .filter(GrantsQuery::isLookedUp)
                .toList();
        new TreeMap<>(CallerDependence.find(connection, inService))
                .forEach((map, refusal) -> findings.add(warning(where, refusal.replaceFirst("\\.$", ""))));
        return findings;
    }

    private static Optional<String> grantedToPublic(Connection connection, GridMapConfig map) throws SQLException {
        Optional<UserTableCatalog.Relation> table = TableRights.tableOf(connection, map);
        String privileges = table.isEmpty()
                ? ""
                : String.join(
                        ", ",
                        Queries.column(
                                connection, PUBLIC, Long.toString(table.get().oid())));
        return table.filter(found -> !privileges.isEmpty())
                .map(found -> "every user has " + privileges + " on map '" + map.declaredAs()
                        + "'. Unless you want that, run REVOKE ALL ON " + found.name() + " FROM PUBLIC");
    }

    /** Only a superuser may read pg_hba.conf. So this begins a login for each user, and hangs up if the server asks for a password. */
    public static Optional<Finding> withoutPassword(
            GridConfig config, HostAndPort host, Set<String> users, String where) {
        PGSimpleDataSource driver = DriverSettings.of(host, config.connections());
        driver.setDatabaseName(config.database().name());
        driver.setSocketTimeout((int) config.connections().connectTimeout().toSeconds());
        driver.setRequireAuth("none");
        for (String user : new TreeSet<>(users)) {
            try {
                driver.getConnection(user, "").close();
                return Optional.of(
                        fault(
                                where,
                                "lets " + TableShape.quoted(user)
                                        + " in from this machine without a password. Members refuse a login that PostgreSQL does not check."
                                        + " Give the grid's users a line with scram-sha-256 in pg_hba.conf, above the line with trust"));
            } catch (SQLException refused) {
                if (refused.getCause() instanceof IOException) {
                    return Optional.of(new Finding(
                                    Finding.Level.FINE,
                                    where,
                                    CHECK,
                                    "a trial login got no answer: " + SqlReason.of(refused))
                            .withoutCheckOf("whether a server asks users for passwords"));
                }
            }
        }
        return Optional.empty();
    }

    public static List<Finding> compare(GridConfig config, Map<String, Map<String, Grants>> shards) {
        List<ListedUser> users = ListedUser.of(config, shards);
        String subject = config.file().toString();
        List<Finding> findings = users.stream()
                .filter(user -> !user.disputed().isEmpty())
                .map(
                        user -> warning(
                                subject,
                                "the shards disagree about " + TableShape.quoted(user.name()) + " ("
                                        + String.join("; ", user.differences())
                                        + "). Members allow only what all shards give. Repeat './grid users add', 'revoke' or 'remove'"))
                .toList();
        return findings.isEmpty()
                ? List.of(new Finding(Finding.Level.FINE, subject, CHECK, "all shards have the same users and rights"))
                : findings;
    }

    private static Finding fault(String where, String text) {
        return new Finding(Finding.Level.BREAKS_PROMISE, where, CHECK, text);
    }

    private static Finding warning(String where, String text) {
        return new Finding(Finding.Level.WARNING, where, CHECK, text);
    }
}
