package io.throughline.mapstore.shard;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Executor;
import org.postgresql.PGConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.jdbc.PgConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection on loan from a shard's pool. For one thread, but for {@link #abort}. */
public final class ShardConnection implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ShardConnection.class);

    private final Connection connection;
    private final ShardPool pool;

    /** Kept from the start: after an error for which the pool evicts the connection, it can't be unwrapped any more. */
    private final PGConnection driver;

    private final int pid;

    ShardConnection(Connection connection, ShardPool pool) throws SQLException {
        this.connection = connection;
        this.driver = connection.unwrap(PGConnection.class);
        this.pid = driver.getBackendPID();
        this.pool = pool;
    }

    public Connection jdbc() {
        return connection;
    }

    PGConnection driver() {
        return driver;
    }

    /** PostgreSQL reports a change of this setting with its next answer. The pool tests a connection that was idle for half a second. */
    boolean isReportedReadOnly() {
        return "on".equals(driver.getParameterStatus("default_transaction_read_only"));
    }

    /**
     * Ends what a failed statement left open: a BEGIN that it brought along outlives it. The connection is discarded
     * where that fails.
     */
    public void rollBack() {
        try (Statement statement = connection.createStatement()) {
            statement.execute("ROLLBACK");
        } catch (SQLException e) {
            discard();
        }
    }

    /** After a read that failed: what that means. The connection is fit for others then, or discarded. */
    public FailureKind endFailedRead(SQLException failure) {
        FailureKind kind = FailureKind.of(failure);
        if (kind == FailureKind.MAYBE_STORED) {
            discard();
        } else {
            rollBack();
        }
        return kind;
    }

    /** What became of a write that failed on this connection. To be asked before anything else is sent on it. */
    public FailureKind kindOf(SQLException failure) {
        pool.fullDisk().note(failure);
        boolean open = driver instanceof PgConnection known && known.getTransactionState() == TransactionState.FAILED;
        return FailureKind.ofWrite(failure, open);
    }

    /**
     * The process at the other end. A pooler invents this number, so ending that process does nothing there. The pooler itself closes
     * a busy server connection when its client has gone, and an idle one may serve another client by then.
     */
    public int backendPid() {
        return pid;
    }

    /** The answer to what was sent over this connection is lost: neither it nor its siblings can be trusted. */
    public void discard() {
        pool.evict(connection);
        pool.renewAll();
    }

    /**
     * Ends what is under way on this connection, which fails, as if the answer had got lost. For any thread.
     *
     * @param threads on one of which the socket is closed, as that may take its time
     */
    public void abort(Executor threads) {
        try {
            connection.abort(threads);
        } catch (SQLException e) {
            log.debug("aborting a connection to {}", pool.shard(), e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            log.debug("closing a connection to {}", pool.shard(), e);
        }
    }
}
