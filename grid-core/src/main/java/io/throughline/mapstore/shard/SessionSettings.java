package io.throughline.mapstore.shard;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Opens every session in which members, clients and commands run SQL, and overrides the settings of the server, the database and the role
 * that this SQL depends on. session.py does the same for Python. Stateless.
 *
 * <p>The settings are statements, because a pooler refuses start parameters that it doesn't know. Two settings are left alone, because
 * the guards and the health checks act on them: default_transaction_read_only and synchronous_commit.
 */
public final class SessionSettings {

    /**
     * <ul>
     *   <li>The guards around a write need a new snapshot for each statement, and a standby refuses a serializable one.
     *   <li>Throughline has its own time limits. The server's would end migrations, exports, a commit's wait for its standbys, and idle
     *       sessions that hold a lock or listen. Only PostgreSQL 17 and later have transaction_timeout.
     *   <li>Warnings must arrive, because one of them says that a commit is on the primary alone. Some errors are expected, and must not
     *       end the session.
     *   <li>With row_security off, a statement that a policy would filter fails instead of missing rows in silence. A GIN index must
     *       not drop rows either.
     *   <li>A write finds a key of several columns by an OR (SpeltColumns), for which the index needs a bitmap scan.
     *   <li>Backslashes in our SQL and nulls in array parameters must keep their meaning, and the catalog's text is compared with ours.
     *   <li>A row of a user's table must be the same document in every process, so floats are not rounded and bytes are not escaped.
     *       DateStyle keeps its order of day and month.
     *   <li>Without follows_routes, sql/shard/V13__version_check.sql would take the session for one of an earlier release.
     * </ul>
     */
    private static final String FIXED = """
            SELECT set_config(name, own, false)
            FROM (VALUES ('default_transaction_isolation', 'read committed'), ('default_transaction_deferrable', 'off'),
                         ('statement_timeout', '0'), ('lock_timeout', '0'), ('transaction_timeout', '0'),
                         ('idle_in_transaction_session_timeout', '0'), ('idle_session_timeout', '0'),
                         ('client_min_messages', 'warning'), ('exit_on_error', 'off'),
                         ('row_security', 'off'), ('gin_fuzzy_search_limit', '0'), ('enable_bitmapscan', 'on'),
                         ('standard_conforming_strings', 'on'), ('array_nulls', 'on'), ('quote_all_identifiers', 'off'),
                         ('extra_float_digits', '1'), ('bytea_output', 'hex'), ('DateStyle', 'ISO')) AS session (name, own)
            WHERE current_setting(name, true) IS NOT NULL;
            SET throughline.follows_routes = on""";

    /**
     * With these, the user's triggers, defaults and views work as in the user's own sessions. A pooler may have set another time zone.
     *
     * <p>For the role throughline, "$user" in the search path means our own schema, whose tables would hide the user's. It moves to the
     * end and is not removed, because in a SECURITY DEFINER function it means the schema of that function's owner.
     */
    private static final String AS_THE_USERS = """
            RESET TimeZone;
            SELECT set_config('search_path', ltrim(string_agg(part, ',' ORDER BY btrim(part, ' "') = '$user', place)), false)
            FROM unnest(string_to_array(current_setting('search_path'), ',')) WITH ORDINALITY AS path (part, place)
            HAVING current_user = 'throughline' AND count(*) > 1""";

    private SessionSettings() {}

    /**
     * Opens a connection that keeps its session, and sets that session up.
     *
     * @param driver has one host
     */
    public static Connection connect(PGSimpleDataSource driver, @Nullable String user, @Nullable String password)
            throws SQLException {
        Connection connection = Pooler.connect(driver, user, password);
        try (Statement statement = connection.createStatement()) {
            statement.execute(Pooler.readCommitted(FIXED + ";\n" + AS_THE_USERS));
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }
}
