package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a connection that does not keep its server session: one through a pooler in transaction or statement mode. Session settings,
 * prepared statements and the migration's lock would land in sessions of other clients. PgBouncer 1.21 can carry prepared
 * statements, but every read would still need a transaction with its own settings. Without prepared statements, a connection writes 57 to
 * 64 % as many rows a second ({@code PoolerCost}, on two cores).
 *
 * <p>A pooler doesn't tell its mode, so it is observed. A direct connection is recognized in one round trip, because only PostgreSQL
 * itself announces the true process id at the login. Behind a pooler, a second connection is opened, and the two take turns asking
 * for their session. An idle pooler that hands out the most recently used session gives both the same one. A pooler that rotates its
 * sessions, or is busy, gives the first connection different ones. In session mode neither can happen, so it is never refused.
 */
public final class Pooler {

    private static final Logger log = LoggerFactory.getLogger(Pooler.class);

    /** The SQLState of the refusal, whose message names the address and the way out. Trying again does not help. */
    public static final String NO_SESSION = "42TL2";

    /** Other clients can hide the sharing in one round by chance, but hardly in all. */
    private static final int ROUNDS = 4;

    /** In session mode the second connection waits if the pool is full. */
    private static final int PATIENCE_SECONDS = 1;

    /** Process ids repeat between the servers behind one address. */
    private static final String SESSION =
            readCommitted("SELECT pg_backend_pid(), extract(epoch FROM pg_postmaster_start_time())::text");

    /**
     * Changes nothing. Some proxies, such as RDS Proxy, share sessions only until a client sends a SET, and so are as good as session
     * mode. PgBouncer keeps this setting for each client, so it doesn't stay in a shared session.
     */
    private static final String PIN = "SET application_name FROM CURRENT";

    private record Session(int pid, String serverStart) {}

    private Pooler() {}

    /**
     * Wraps statements for a session that is not set up yet, and leaves nothing in it. If the role or the database prefers serializable
     * transactions, a standby refuses every query ({@code GetSerializableTransactionSnapshot} in predicate.c), and a primary may make
     * a deferrable one wait. The transaction ends within the round trip, so a pooler in statement mode lets it pass.
     */
    static String readCommitted(String statements) {
        return "BEGIN ISOLATION LEVEL READ COMMITTED;\n" + statements + ";\nCOMMIT";
    }

    /**
     * Opens a connection that keeps its session. Nothing is set in that session yet.
     *
     * @param driver has one host
     */
    static Connection connect(PGSimpleDataSource driver, @Nullable String user, @Nullable String password)
            throws SQLException {
        Connection connection = driver.getConnection(user, password);
        try {
            refuseUnlessSession(connection, driver, user, password);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    private static void refuseUnlessSession(
            Connection first, PGSimpleDataSource driver, @Nullable String user, @Nullable String password)
            throws SQLException {
        if (sessionOf(first).pid() == first.unwrap(PGConnection.class).getBackendPID()) {
            return;
        }
        pin(first);
        Session own = sessionOf(first);
        try (Connection second = second(driver, user, password)) {
            for (int round = 0; round < ROUNDS; round++) {
                // Twice in a row, because a pool that rotates two sessions returns to the same one after each pair of
                // questions.
                boolean moved = !sessionOf(first).equals(own);
                if (moved || !sessionOf(first).equals(own) || has(second, own)) {
                    throw refusal(driver.getServerNames()[0] + ":" + driver.getPortNumbers()[0]);
                }
            }
        }
    }

    /** Returns null if the pooler has no room for it. A pooler that shares would have had the idle session of the first. */
    private static @Nullable Connection second(
            PGSimpleDataSource driver, @Nullable String user, @Nullable String password) {
        try {
            PGSimpleDataSource impatient = new PGSimpleDataSource();
            impatient.initializeFrom(driver);
            impatient.setTargetServerType("any");
            impatient.setSocketTimeout(PATIENCE_SECONDS);
            return impatient.getConnection(user, password);
        } catch (SQLException | IOException | ClassNotFoundException e) {
            log.debug("The pooler gave no second connection", e);
            return null;
        }
    }

    private static boolean has(@Nullable Connection second, Session session) {
        try {
            return second != null && !second.isClosed() && sessionOf(second).equals(session);
        } catch (SQLException e) {
            log.debug("The pooler gave the second connection no session", e);
            return false;
        }
    }

    private static void pin(Connection connection) throws SQLException {
        Queries.execute(connection, PIN);
    }

    private static Session sessionOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION);
            statement.getMoreResults(); // The first result is that of BEGIN.
            ResultSet row = statement.getResultSet();
            row.next();
            return new Session(row.getInt(1), row.getString(2));
        }
    }

    private static SQLException refusal(String address) {
        return new SQLException(
                address + " is a connection pooler in transaction or statement mode: it shares server sessions between"
                        + " clients, and Throughline needs a session of its own for each connection. Use PostgreSQL's"
                        + " own address, or session mode (PgBouncer: pool_mode = session for this database)",
                NO_SESSION);
    }
}
