package io.throughline.mapstore.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.table.DirectWrite;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One write to one row, with the id that makes it one however often it is sent. Thread-safe. */
public final class DirectOperation {

    private final DirectWrite write;
    private final DirectShard shard;

    DirectOperation(DirectWrite write, DirectShard shard) {
        this.write = write;
        this.shard = shard;
    }

    /** Returns the key in a form that Hazelcast takes. It is immutable, and fit for a hash map. */
    public Object key() {
        return Serialization.forHazelcast(write.address().key().toObject());
    }

    /** Returns the time to live to give to Hazelcast with an attempt, or 0 if the entry is permanent. */
    public long ttlMillis() {
        return write.ttlMillis();
    }

    public String shard() {
        return shard.name();
    }

    /** A try of this operation through the cache that gives up after this long. */
    public SentAttempt attempt(Duration timeout) {
        long now = shard.now();
        return new SentAttempt(new Attempt(now + timeout.toMillis(), write.id()), now);
    }

    /**
     * Writes at the shard, or finds that the row has taken this operation already. Blocks.
     *
     * @param attempt what was sent through the cache before, and may still arrive; null where nothing was
     * @throws RefusedException if nothing was written, and nothing will be
     * @throws UnknownOutcomeException if it may be written, now or later
     */
    public DirectOutcome run(@Nullable SentAttempt attempt, Sending sending) {
        DirectOutcome outcome = shard.write(write, attempt, sending);
        Object column = outcome.current();
        return column == null
                ? outcome
                : new DirectOutcome(outcome.applied(), write.address().value(column));
    }

    /** As {@link RowOperation#refused}. */
    public RefusedException refused(ErrorCode code, String what, String wayOut, @Nullable Throwable cause) {
        return write.operation().refused(code, what, wayOut, cause);
    }

    /** As {@link RowOperation#unknown}. */
    public UnknownOutcomeException unknown(ErrorCode code, String what, String wayOut, @Nullable Throwable cause) {
        return write.operation().unknown(code, what, wayOut, cause);
    }
}
