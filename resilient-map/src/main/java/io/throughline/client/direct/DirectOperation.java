package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.Attempt;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.internal.RowChange;
import io.throughline.mapstore.row.ColumnValue;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.table.DirectWrite;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** One write to one row, with the id that makes it one however often it is sent. Thread-safe. */
public final class DirectOperation {

    private static final AtomicLong MADE = new AtomicLong();

    /** The ids of puts count upwards from here, so that the row's ids can show which put came later ({@link Attempt#isCountedAfter}). */
    private static final long FIRST_ID = new SecureRandom().nextLong() & ~1;

    private volatile DirectWrite write;

    /** Where the row was when the call began. Its clock is that of the attempts, wherever the row moves. */
    private final DirectShard shard;

    /** An operation with a higher number was first sent after this one's turn had begun. */
    private volatile long number = MADE.incrementAndGet();

    private volatile long readNanos;
    private volatile @Nullable DirectOperation earlier;
    private volatile @Nullable PendingWrite started;

    DirectOperation(DirectWrite write, DirectShard shard) {
        this.write = write;
        this.shard = shard;
    }

    /** Returns the key in a form that Hazelcast takes. It is immutable, and fit for a hash map. */
    public Object key() {
        return Serialization.forHazelcast(write.address().key().toObject());
    }

    String printedKey() {
        return write.address().key().text();
    }

    void wasReadAt(long nanos) {
        readNanos = nanos;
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

    /**
     * Notes that the operation's turn has begun. Nothing of it may have been sent.
     *
     * @param after an unfinished put of the same key that this put must not overtake, and that is started first if it is started at all
     */
    public void takeTurn(@Nullable DirectOperation after) {
        number = MADE.incrementAndGet();
        earlier = after;
        if (write.kind() == DirectWrite.Kind.PUT) {
            write = write.withId(FIRST_ID + 2 * number);
        }
    }

    private @Nullable PendingWrite startedBefore() {
        for (DirectOperation other = earlier; other != null; other = other.earlier) {
            if (other.started != null) {
                return other.started;
            }
        }
        return null;
    }

    /** A try of this operation through the cache that gives up after this long. */
    public SentAttempt attempt(Duration timeout) {
        return attemptUntil(shard.now() + timeout.toMillis());
    }

    /** As {@link #attempt}, with a deadline on the shard's clock. */
    public SentAttempt attemptUntil(long deadline) {
        return new SentAttempt(new Attempt(deadline, write.id()), shard.now());
    }

    /**
     * Writes at the shard, or finds that the row has taken this operation already. The result fails with a {@link RefusedException} if
     * nothing was written and nothing will be, and with an {@link UnknownOutcomeException} if it may have been written. Its callbacks
     * run on a thread that other writes wait for.
     *
     * @param attempt what was sent through the cache before, and may still arrive; null where nothing was
     */
    public CompletableFuture<DirectOutcome> start(@Nullable SentAttempt attempt, Sending sending) {
        PendingWrite pending = new PendingWrite(write, number, shard, new Copies(attempt).on(shard.clock()), sending);
        pending.wasReadAt(readNanos);
        if (attempt != null) {
            // Only a wrong clock gives an attempt a deadline beyond both timeouts. Either may be the longer one.
            long ofAttempt = attempt.attempt().deadline() - attempt.sentAt();
            long latest = shard.now() + Math.max(ofAttempt, sending.timeout().toMillis());
            pending.mayArriveUntil(
                    shard.clock().nanosAfter(Math.min(attempt.attempt().deadline(), latest)));
        }
        if (earlier != null) {
            pending.follow(startedBefore());
        }
        started = pending;
        Objects.requireNonNullElse(shard.successorFor(write.address()), shard)
                .writes()
                .admit(pending);
        return pending.result();
    }

    /** Returns what this operation has done, after it was applied. That is null if it has removed a key without an entry. */
    public @Nullable RowChange change() {
        PendingWrite pending = started;
        boolean hadEntry = pending == null || pending.hadEntry();
        RowChange.Kind kind = switch (write.kind()) {
            case PUT, FILL -> hadEntry ? RowChange.Kind.UPDATED : RowChange.Kind.ADDED;
            case PUT_IF_ABSENT -> RowChange.Kind.ADDED;
            case REPLACE -> RowChange.Kind.UPDATED;
            case REMOVE -> hadEntry ? RowChange.Kind.REMOVED : null;
        };
        return kind == null
                ? null
                : new RowChange(key(), write.id(), kind, columnOf(write.value()), columnOf(write.expected()));
    }

    /** Returns what this operation may have done, after it has failed. That is null if it was refused. */
    public @Nullable RowChange changeDespite(Throwable failure) {
        return failure instanceof RefusedException
                ? null
                : new RowChange(key(), write.id(), RowChange.Kind.UNKNOWN, null, null);
    }

    /** The events of a user's table show its rows, so they need no values. */
    private @Nullable Object columnOf(@Nullable ColumnValue value) {
        return value == null || write.table().config().hasUserTable() ? null : value.column();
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
