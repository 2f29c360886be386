package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.table.DirectWrite;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One write to one row, with the id that makes it one however often it is sent. Thread-safe. */
public final class DirectOperation {

    private static final AtomicLong MADE = new AtomicLong();

    private final DirectWrite write;

    /** Where the row was when the call began. Its clock is that of the attempts, wherever the row moves. */
    private final DirectShard shard;

    /** An operation with a higher number was made, and so first sent, after this one's call had begun. */
    private final long number = MADE.incrementAndGet();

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

    public int partition() {
        return write.address().partition();
    }

    /** Returns the size of the value. */
    public int bytes() {
        return write.bytes();
    }

    /** A try of this operation through the cache that gives up after this long. */
    public SentAttempt attempt(Duration timeout) {
        long now = shard.now();
        return new SentAttempt(new Attempt(now + timeout.toMillis(), write.id()), now);
    }

    /**
     * Writes at the shard, or finds that the row has taken this operation already. The result fails with a {@link RefusedException} if
     * nothing was written and nothing will be, and with an {@link UnknownOutcomeException} if it may be written, now or later. Its callbacks
     * run on a thread that other writes wait for.
     *
     * @param attempt what was sent through the cache before, and may still arrive; null where nothing was
     */
    public CompletableFuture<DirectOutcome> start(@Nullable SentAttempt attempt, Sending sending) {
        PendingWrite pending = new PendingWrite(write, number, new Copies(attempt).on(shard.clock()), sending);
        Objects.requireNonNullElse(shard.successorFor(write.address()), shard)
                .writes()
                .admit(pending);
        return pending.result();
    }

    /** As {@link #start}, but blocks. */
    public DirectOutcome run(@Nullable SentAttempt attempt, Sending sending) {
        try {
            return start(attempt, sending).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException failure ? failure : failed;
        }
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
