package io.throughline.client.direct;

import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.table.RowAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A read of one row, past the cache. Thread-safe. */
public final class DirectRead {

    private final RowAddress row;
    private final TableReads reads;

    DirectRead(RowAddress row, TableReads reads) {
        this.row = row;
        this.reads = reads;
    }

    /**
     * @param value null where there is no row
     * @param begunNanos when it was its turn
     * @param idles whether the entry may have a max-idle time
     */
    public record Found(@Nullable Object value, long begunNanos, boolean idles) {}

    /** Returns the key in a form that Hazelcast takes. It is immutable, and fit for a hash map. */
    public Object key() {
        return Serialization.forHazelcast(row.key().toObject());
    }

    public int partition() {
        return row.partition();
    }

    public String shard() {
        return row.shard();
    }

    /**
     * Waits for its turn together with other reads, whichever of them has it first. Ends with a {@link RefusedException} if the shard
     * could not be read in time.
     *
     * @return null where the lane has no place for it
     */
    public @Nullable CompletableFuture<Found> start(Sending sending, Turns lane) {
        PendingRead read = new PendingRead(row, sending, reads, lane, new CompletableFuture<>());
        return reads.add(read, lane) ? read.result() : null;
    }

    /**
     * As {@link #start}, for reads of one table and shard that take one turn and one query.
     *
     * @return null where the lane has no place for them
     */
    public static @Nullable List<CompletableFuture<Found>> startTogether(
            List<DirectRead> together, Sending sending, Turns lane) {
        TableReads reads = together.get(0).reads;
        List<PendingRead> pending = together.stream()
                .map(read -> new PendingRead(read.row, sending, reads, lane, new CompletableFuture<>()))
                .toList();
        return reads.addTogether(pending, lane)
                ? pending.stream().map(PendingRead::result).toList()
                : null;
    }

    /** As {@link RowOperation#refused}. */
    public RefusedException refused(ErrorCode code, String what, String wayOut, @Nullable Throwable cause) {
        return row.operation(Verb.LOAD).refused(code, what, wayOut, cause);
    }
}
