package io.throughline.member.init;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The names that a set-up gives a grid's two roles. Roles belong to the whole server, so only its first grid gets the default names.
 *
 * @param member the role that reads and writes rows
 */
public record GridRoles(String member) {

    public static final GridRoles DEFAULT = new GridRoles("throughline");

    /** Leaves room for the prefix and the suffixes in PostgreSQL's 63 bytes. */
    private static final int LONGEST_STEM = 40;

    private static final String OWNING_TABLES = """
            SELECT substring(rolname FROM '^(.*)_owner$') FROM pg_shdepend
                JOIN pg_roles ON pg_roles.oid = refobjid JOIN pg_database ON pg_database.oid = dbid
            WHERE datname = ? AND classid = 'pg_class'::regclass AND deptype = 'o' AND rolname ~ '^throughline(_[a-z0-9_]+)?_owner$'
            ORDER BY rolname LIMIT 1""";

    /** pg_shdepend lists what a role owns or was granted in every database, and every role may read it. The type o means ownership. */
    private static final String DATABASES = """
            SELECT DISTINCT datname FROM pg_shdepend
                JOIN pg_roles ON refclassid = 'pg_authid'::regclass AND refobjid = pg_roles.oid
                JOIN pg_database ON pg_database.oid = CASE WHEN classid = 'pg_database'::regclass THEN objid ELSE dbid END
            WHERE rolname IN (?, ?) AND deptype::text LIKE ? ORDER BY datname""";

    /** The role that owns the tables. */
    public String owner() {
        return member + "_owner";
    }

    /** Whether a set-up may have made these names for that database. Roles that the user has named may serve other purposes. */
    public boolean areMadeFor(String database) {
        return equals(DEFAULT) || member.matches(candidate(database, 1).member + "(_\\d+)?");
    }

    /**
     * Returns the roles of the grid that the database has, or else the first names that serve no other database.
     *
     * @param primaries the administrator's connection to each shard
     */
    static GridRoles choose(List<Connection> primaries, String database) throws SQLException {
        Optional<String> existing = Queries.column(primaries.get(0), OWNING_TABLES, database).stream()
                .findFirst();
        if (existing.isPresent()) {
            return new GridRoles(existing.get());
        }
        for (int number = 0; ; number++) {
            GridRoles roles = number == 0 ? DEFAULT : candidate(database, number);
            List<String> served = new ArrayList<>();
            for (Connection primary : primaries) {
                served.addAll(Queries.column(primary, DATABASES, roles.member, roles.owner(), "%"));
            }
            if (served.stream().allMatch(database::equals)) {
                return roles;
            }
        }
    }

    private static GridRoles candidate(String database, int number) {
        String stem = database.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        return new GridRoles(DEFAULT.member + "_" + stem.substring(0, Math.min(stem.length(), LONGEST_STEM))
                + (number == 1 ? "" : "_" + number));
    }

    /** Returns the databases of this server in which either role owns something. */
    public static List<String> databasesOf(Connection server, String member, String owner) throws SQLException {
        return Queries.column(server, DATABASES, member, owner, "o");
    }
}
