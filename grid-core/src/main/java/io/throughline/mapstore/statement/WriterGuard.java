package io.throughline.mapstore.statement;

import io.throughline.mapstore.table.Sql;
import io.throughline.mapstore.table.Table;
import java.util.Collection;

/**
 * What stands around the rows of a batch. The lock comes first and is held until the commit, so what the parts find
 * when they run, each with a snapshot of its own, can't change any more.
 */
final class WriterGuard {

    /**
     * Locks the writer's row, and keeps for the parts whether they may write: nothing can change that until the commit, and a setting
     * is looked at more cheaply than the row. Nor may they look at the replication themselves: PostgreSQL takes up changed settings
     * between the messages of one round trip, and the answer must be what the parts went by.
     *
     * <p>FOR SHARE: a fence, which is a plain update, waits for it. FOR KEY SHARE would not hold the fence
     * back. Where this has waited for a fence, PostgreSQL works the columns out again, from the row as it is then.
     *
     * <p>Parameters: the writer's epoch, the {@link Cutoff} for the batch's beginning, and the writer.
     */
    static String lock(Guard guard, Collection<Table> tables) {
        return "SELECT epoch, fenced, set_config('throughline.may_write', (epoch = ? AND NOT fenced AND "
                + guard.allows(tables)
                + ")::text, true)::boolean, guard.obstacle, " + guard.intercepting(tables)
                + ", " + Cutoff.FAIL_IF_MISSED + " FROM throughline.writer, "
                + guard.inspect(tables) + " WHERE member = ? FOR SHARE OF writer";
    }

    /**
     * Ends the transaction, and checks that the commit is durable. Deferred constraints and triggers run first, while the transaction is
     * open. An error of theirs in the COMMIT itself could not be told from an error of the check after it.
     */
    static Sql commit(Guard guard) {
        return commit(guard, TimeLimit.NONE);
    }

    /** The limit still holds for the deferred triggers, but not for the COMMIT. */
    static Sql commit(Guard guard, TimeLimit limit) {
        return Sql.of("SET CONSTRAINTS ALL IMMEDIATE").then(limit.lift()).then(Sql.of("COMMIT", guard.after()));
    }

    private WriterGuard() {}
}
