package io.throughline.mapstore.direct;

import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A read that waits for its row; to run it is its turn. For one thread at a time, but for its result. */
final class PendingRead implements Runnable {

    private final RowAddress row;
    private final Sending sending;
    private final TableReads reads;
    private final DirectFailures failures;
    private final CompletableFuture<DirectRead.Found> result = new CompletableFuture<>();
    private List<PendingRead> heldUp = List.of();

    PendingRead(RowAddress row, Sending sending, TableReads reads) {
        this.row = row;
        this.sending = sending;
        this.reads = reads;
        this.failures = new DirectFailures(row.operation(Verb.LOAD), sending.timeout());
    }

    @Override
    public void run() {
        reads.run(this);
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

    void found(@Nullable Object column, long begunNanos) {
        try {
            result.complete(new DirectRead.Found(column == null ? null : row.value(column), begunNanos));
        } catch (RefusedException damaged) {
            fail(damaged);
        }
    }

    void fail(Throwable failure) {
        result.completeExceptionally(failure);
    }
}
