package io.throughline.mapstore.batch;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.config.ReadFrom;
import io.throughline.mapstore.heap.LoadClaim;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.row.RowTimes;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A load that waits for its query, and mostly a caller with it. */
public final class PendingLoad extends Pending {

    private final @Nullable CompletableFuture<@Nullable Object> background;
    private volatile @Nullable Object column;
    private volatile @Nullable LoadClaim claim;
    private volatile int knownSize;
    private volatile boolean answeredTogether;
    private volatile @Nullable RowTimes times;
    private volatile long askedNanos;
    private final AtomicBoolean decided = new AtomicBoolean();

    public PendingLoad(RowAddress address, Duration timeout) {
        this(address, timeout, null);
    }

    /** @param background takes the column of a load that nobody waits for. It is tried once, so that no other waits for it either */
    public PendingLoad(RowAddress address, Duration timeout, @Nullable CompletableFuture<@Nullable Object> background) {
        super(Verb.LOAD, address, timeout);
        this.background = background;
    }

    boolean isAwaited() {
        return background == null;
    }

    /** Where standbys read, the primary's work is by the query and not by the key: only fuller queries spare it. */
    @Override
    boolean isWorthAPause() {
        return table().config().readFrom() != ReadFrom.PRIMARY && isAwaited() && super.isWorthAPause();
    }

    Table table() {
        return address().table();
    }

    /** The claim of the operation that this load belongs to, if that is known. */
    @Nullable
    LoadClaim claim() {
        return claim;
    }

    void belongsTo(@Nullable LoadClaim operation) {
        claim = operation;
    }

    /** Stops counting its row against the heap, after {@link ShardLanes#submitBesideOthers}. */
    public void endClaim() {
        LoadClaim own = claim;
        if (own != null) {
            own.end();
        }
    }

    /** The size of the row's value in bytes, once a query has found it too large to return. Until then it is 0. */
    int knownSize() {
        return knownSize;
    }

    /** Its caller answers many loads at once, so this one fails where it would wait alone. To be called before it is submitted. */
    void givesUpIfLeftBehind() {
        answeredTogether = true;
    }

    void foundTooLarge(int bytes) {
        knownSize = bytes;
        if (answeredTogether) {
            fail(overloaded("its row exceeds its share of the query"));
        }
    }

    void waitsForItsPartition(Throwable reason) {
        notStored(reason);
        if (answeredTogether) {
            withdraw();
        }
    }

    /** A lane counts the sizes of the loads that it has postponed, so a load must come to another lane without one. */
    void forgetSize() {
        knownSize = 0;
    }

    ThroughlineException overloaded(String reason) {
        return operation()
                .refused(
                        ErrorCode.OVERLOADED,
                        reason,
                        "Ask for fewer keys at a time, or give the members a larger heap.",
                        null);
    }

    /** Fails this load, so that its lane no longer sends it. It does nothing once the row is on its way here. */
    public void withdraw() {
        if (decided.compareAndSet(false, true) && wanted()) {
            fail(overloaded("its caller has stopped waiting"));
        }
    }

    /** The lane asks this when it has read the row. Returns false for a load that was withdrawn. */
    boolean takesRow() {
        return decided.compareAndSet(false, true);
    }

    void foundTimes(RowTimes found, long asked) {
        askedNanos = asked;
        times = found;
    }

    /** Returns null if the entry that was found is permanent. */
    public @Nullable RowTimes times() {
        return times;
    }

    /** Returns the {@link System#nanoTime} from which {@link #times} count. */
    public long askedNanos() {
        return askedNanos;
    }

    void found(@Nullable Object found) {
        column = found;
        succeed();
        if (background != null) {
            background.complete(found);
        }
    }

    @Override
    void notStored(Throwable failure) {
        super.notStored(failure);
        if (background != null) {
            fail(neverSent());
        }
    }

    @Override
    void fail(ThroughlineException failure) {
        super.fail(failure);
        if (background != null) {
            background.completeExceptionally(failure);
        }
    }

    /** No thread may wait for it, as when a getAll has failed by its first key: its lane would try for ever. */
    void failIfOverdue() {
        if (isOverdue() && wanted()) {
            fail(neverSent());
        }
    }

    /** What the row's {@code value} column held, or null where there was no row. After {@link #await} has returned. */
    public @Nullable Object column() {
        return column;
    }

    @Override
    int bytes() {
        return key().estimatedBytes() + knownSize;
    }

    @Override
    ThroughlineException neverSent() {
        if (knownSize > 0 && lastFailure() == null) {
            return overloaded("its value of " + knownSize + " bytes waited behind other large values for "
                    + timeout().toMillis() + " ms (read.timeout)");
        }
        return operation()
                .refused(
                        ErrorCode.SHARD_UNAVAILABLE,
                        "the shard answered no read for " + timeout().toMillis() + " ms (read.timeout)"
                                + lastFailureWords(),
                        "Try again when the shard has a primary.",
                        lastFailure());
    }

    @Override
    ThroughlineException neverAnswered() {
        return neverSent();
    }
}
