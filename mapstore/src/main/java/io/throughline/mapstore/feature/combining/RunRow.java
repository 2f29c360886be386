package io.throughline.mapstore.feature.combining;

import com.hazelcast.internal.serialization.Data;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.batch.BeginAgainException;
import io.throughline.mapstore.batch.PendingWrite;
import io.throughline.mapstore.batch.ShardLanes;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.row.RowOperation;
import io.throughline.mapstore.row.RowOperation.Verb;
import io.throughline.mapstore.store.GridMapStore;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One key of a {@link Run}: its latest value, and what became of the write of that value. If the row is neither written nor has a failure,
 * each of its calls stores for itself.
 */
final class RunRow {

    private final GridMapStore store;
    private final Data key;
    private @Nullable Data value;
    private @Nullable QueuedCall lastWriter;
    private @Nullable PendingWrite write;
    private int writes;
    private boolean unsent;
    private boolean written;
    private @Nullable ThroughlineException failure;
    private boolean evicted;

    /** @param inMemory null if memory does not hold the key */
    RunRow(GridMapStore store, Data key, @Nullable Data inMemory) {
        this.store = store;
        this.key = key;
        this.value = inMemory;
    }

    RunRow unsentCopy() {
        return new RunRow(store, key, value);
    }

    boolean isKnown() {
        return value != null || lastWriter != null;
    }

    @Nullable
    Data value() {
        return value;
    }

    @Nullable
    QueuedCall lastWriter() {
        return lastWriter;
    }

    int writes() {
        return writes;
    }

    boolean isUnsent() {
        return unsent;
    }

    boolean isWritten() {
        return written;
    }

    @Nullable
    ThroughlineException failure() {
        return failure;
    }

    /**
     * Checks a value as a store would, and makes it the latest. A refusal leaves the row unchanged.
     *
     * @param given null removes the entry
     */
    void change(QueuedCall writer, @Nullable Object given, StoreArguments arguments) {
        Object object = given == null ? null : arguments.value(given);
        PendingWrite checked = store.check(arguments.key(key), object);
        value = object == null ? null : arguments.service().toData(Serialization.forHazelcast(object));
        write = checked;
        lastWriter = writer;
        writes++;
        unsent = true;
    }

    void submit(ShardLanes lanes, boolean waitsForRoom) {
        unsent = false;
        if (writes > 1) {
            write().skipsValues();
        }
        if (waitsForRoom) {
            write().comesWithMany();
        }
        try {
            lanes.submit(write());
        } catch (BeginAgainException noRoom) {
            beginAgain();
        } catch (ThroughlineException notQueued) {
            failure = notQueued;
        }
    }

    void await(ShardLanes lanes) {
        if (unsent || failure != null) {
            return;
        }
        try {
            lanes.await(write());
            written = true;
        } catch (BeginAgainException needsSideLane) {
            beginAgain();
        } catch (UnknownOutcomeException unknown) {
            failure = unknown;
            evict();
        } catch (ThroughlineException refused) {
            // PostgreSQL has judged only the last value. Any other cause, such as a lock or an outage, holds for all of
            // them.
            failure = writes > 1 && refused.code() == ErrorCode.DATABASE_REFUSED ? null : refused;
        }
    }

    private void beginAgain() {
        write = ShardLanes.successorOf(write());
        unsent = true;
    }

    /** One eviction is enough, because it waits in the queue behind the whole run. */
    void evict() {
        if (!evicted) {
            evicted = true;
            store.map().evict(write().address().key().toObject());
        }
    }

    /** Describes a write of this row for an error. */
    RowOperation operation() {
        return write().address().operation(Verb.PUT);
    }

    private PendingWrite write() {
        return Objects.requireNonNull(write, "no call of the run has changed this row");
    }
}
