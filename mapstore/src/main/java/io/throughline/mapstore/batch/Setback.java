package io.throughline.mapstore.batch;

import io.throughline.mapstore.statement.TableLocks;
import io.throughline.mapstore.statement.TimeLimit;
import java.sql.SQLException;
import java.util.List;

/** What happened to a batch that failed although its shard works. Any of its rows may be the cause. */
record Setback(Kind kind, SQLException failure) {

    enum Kind {
        /** PostgreSQL answered with an error, of whatever SQLState. */
        ERROR,
        /** It needs a lock that another session holds. */
        LOCKED,
        /** It ran into its time limit. */
        SLOW,
        /** It has lost its connection once more, although the shard committed a raised epoch in between. */
        UNANSWERED
    }

    static Setback of(SQLException failure, TimeLimit limit, long elapsedNanos) {
        if (TableLocks.LOCKED.equals(failure.getSQLState())) {
            return new Setback(Kind.LOCKED, failure);
        }
        return new Setback(limit.ended(failure, elapsedNanos) ? Kind.SLOW : Kind.ERROR, failure);
    }

    SendResult applyTo(List<? extends Pending> batch) {
        SQLException neutral =
                kind == Kind.UNANSWERED ? failure : new SQLException("a row of its batch was refused, locked or slow");
        batch.forEach(operation -> operation.setBack(this, neutral));
        return SendResult.SET_BACK;
    }
}
