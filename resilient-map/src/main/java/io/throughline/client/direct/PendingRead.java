package io.throughline.client.direct;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.IdleColumn;
import io.throughline.mapstore.table.RowAddress;
import io.throughline.mapstore.table.Table;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A read that waits for its row; to run it is its turn. For one thread at a time, but for its result. */
final class PendingRead implements Runnable {

    private final RowAddress row;
    private final Sending sending;
    private final TableReads reads;
    private final DirectFailures failures;
    private final CompletableFuture<DirectRead.Found> result;
    private final Turns lane;
    private List<PendingRead> heldUp = List.of();

    PendingRead(
            RowAddress row, Sending sending, TableReads reads, Turns lane, CompletableFuture<DirectRead.Found> result) {
        this.lane = lane;
        this.result = result;
        this.row = row;
        this.sending = sending;
        this.reads = reads;
        this.failures = new DirectFailures(row.operation(Verb.LOAD), sending.timeout());
    }

    @Override
    public void run() {
        reads.run(this);
    }

    /** Hands the read over if its row is on another shard by now, and tells whether it has. */
    boolean leaves(DirectShard asked) {
        DirectShard next = asked.successorFor(row);
        if (next == null) {
            return false;
        }
        TableReads there = next.reads(row.table());
        PendingRead moved = new PendingRead(
                new RowAddress(row.table(), row.key(), row.partition(), next.name()),
                sending,
                there,
                lane.of(next.name()),
                result);
        if (!there.add(moved, moved.lane)) {
            // It was let in once, so a full lane does not refuse it.
            there.readOrFail(List.of(moved), true);
        }
        return true;
    }

    int partition() {
        return row.partition();
    }

    Key key() {
        return row.key();
    }

    CompletableFuture<DirectRead.Found> result() {
        return result;
    }

    DirectFailures failures() {
        return failures;
    }

    /** Those that have met a locked table in this one's turn, itself among them: its next turn is theirs. */
    List<PendingRead> heldUp() {
        return heldUp;
    }

    void heldUp(List<PendingRead> reads) {
        heldUp = reads;
    }

    long nanosLeft() {
        return sending.nanosLeft();
    }

    /** Fails where it is not. */
    boolean isInTime() {
        if (!sending.late()) {
            return true;
        }
        fail(failures.timedOut(false));
        return false;
    }

    void found(@Nullable Object found, long begunNanos) {
        Object column = found instanceof IdleColumn idle ? idle.column() : found;
        // The row of a plain map may not have got its map's max-idle time yet.
        boolean idles =
                found instanceof IdleColumn || (found != null && row.table().has(Table.Trait.PLAIN));
        try {
            result.complete(new DirectRead.Found(column == null ? null : row.value(column), begunNanos, idles));
        } catch (RefusedException damaged) {
            fail(damaged);
        }
    }

    void fail(Throwable failure) {
        result.completeExceptionally(failure);
    }
}
