package io.throughline.mapstore.statement;

import io.throughline.mapstore.shard.ShardPool;
import io.throughline.mapstore.table.Sql;
import java.sql.SQLException;
import java.time.Duration;

/**
 * How long each statement of a transaction may run, and how long it may wait for a lock. PostgreSQL itself ends the statement, so the
 * connection survives and proves that nothing was stored.
 *
 * <p>The limit is lifted before the COMMIT. A cancel request from outside could meet the commit's wait for its standbys instead, which
 * PostgreSQL then reports as a success.
 */
public record TimeLimit(Duration statement, Duration lock) {

    /** Leaves the session's settings as they are, and adds nothing to a round trip. */
    public static final TimeLimit NONE = of(Duration.ZERO);

    private static final String QUERY_CANCELED = "57014";

    private static final String SET =
            "SELECT set_config('statement_timeout', ?, true), set_config('lock_timeout', ?, true)";

    public static TimeLimit of(Duration statement) {
        return new TimeLimit(statement, ShardPool.LOCK_WAIT);
    }

    /** Returns the longest limit whose error still arrives before the connection is given up. */
    public static TimeLimit within(Duration socketTimeout) {
        return of(socketTimeout.minus(socketTimeout.dividedBy(10)));
    }

    /** Tells whether this limit caused a failure. A trigger can raise the same SQLState, so the time counts too. */
    public boolean ended(SQLException failure, long elapsedNanos) {
        return !statement.isZero()
                && QUERY_CANCELED.equals(failure.getSQLState())
                && Duration.ofNanos(elapsedNanos).toMillis() >= statement.toMillis();
    }

    /** Says what happened to an operation that ran into the limit of {@link #within}. */
    public static String tooSlow(SQLException failure) {
        return "PostgreSQL needs more time for this row than connections.socket-timeout allows: "
                + failure.getMessage();
    }

    /** The way out for {@link #tooSlow}. */
    public static final String MAKE_IT_FASTER = "Sending it again will not help, unless the server was overloaded."
            + " Speed up the trigger, cascade or view, use SQL for this row, or raise the timeouts.";

    Sql impose() {
        return statement.isZero() ? Sql.of() : set();
    }

    Sql lift() {
        return statement.isZero() ? Sql.of() : NONE.set();
    }

    private Sql set() {
        return Sql.of(SET).with(String.valueOf(statement.toMillis())).with(String.valueOf(lock.toMillis()));
    }
}
