package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.batch.BeginAgainException;
import io.throughline.mapstore.hazelcast.correction.InputCheck;
import io.throughline.mapstore.hazelcast.correction.PutAllTogether;
import io.throughline.mapstore.hazelcast.correction.PutAllTogether.Part;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores a putAll's entries of one partition on the write lane's own thread. If some rows need a side lane or room in the queue, a thread
 * of the pool goes on with those rows alone, so that no row is written twice.
 *
 * <p>Unlike a {@link StackedStore}, it does not get there by way of the partition thread. Hazelcast could refuse the operation on that
 * thread, although some of its rows are stored and memory still has their old values.
 *
 * <p>For one operation.
 */
public final class StackedPutAll implements IMapOpStep {

    /** A second name of the store pool. Hazelcast's runner leaves its thread when the next step names another pool. */
    public static final String POOL = "throughline:resumed-stores";

    /** Within both limits, {@code WritesTogether} sends all rows before it waits for any, so the stack waits for one commit. */
    private static final int MOST_ENTRIES = 32;

    private static final int MOST_BYTES = 256 << 10;

    private @Nullable Part unfinished;

    /** @param several whether a part may have more than one entry */
    public static boolean takes(State state, boolean several) {
        Map<Data, Object> entries = PutAllTogether.entriesOf(state);
        if (entries.size() > (several ? MOST_ENTRIES : 1)) {
            return false;
        }
        long bytes = 0;
        for (Map.Entry<Data, Object> entry : entries.entrySet()) {
            if (!(entry.getValue() instanceof Data value) || !InputCheck.hasOwnTypes(entry.getKey(), value, state)) {
                return false;
            }
            bytes += (long) entry.getKey().totalSize() + value.totalSize();
        }
        return entries.size() == 1 || bytes <= MOST_BYTES;
    }

    @Override
    public boolean isStoreStep() {
        return true;
    }

    @Override
    public void runStep(State state) {
        Part part = PutAllTogether.begin(state);
        try {
            part.await(state);
        } catch (BeginAgainException mustWait) {
            unfinished = part;
        }
    }

    @Override
    public Step<?> nextStep(State state) {
        return unfinished == null ? PutAllTogether.STORE_ALL.nextStep(state) : new OnThePool(unfinished);
    }

    private record OnThePool(Part part) implements IMapOpStep {

        @Override
        public boolean isStoreStep() {
            return true;
        }

        @Override
        public String getExecutorName(State state) {
            return POOL;
        }

        @Override
        public void runStep(State state) {
            part.writes().resume();
            part.await(state);
        }

        @Override
        public Step<?> nextStep(State state) {
            return PutAllTogether.STORE_ALL.nextStep(state);
        }
    }
}
