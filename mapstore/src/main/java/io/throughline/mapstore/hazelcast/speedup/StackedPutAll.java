package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import io.throughline.mapstore.hazelcast.correction.record.InputCheck;
import io.throughline.mapstore.hazelcast.correction.record.PutAllTogether;
import io.throughline.mapstore.hazelcast.correction.record.PutAllTogether.Part;
import io.throughline.mapstore.hazelcast.shared.ResumableStore;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores a putAll's entries of one partition on the write lane's own thread. For one operation. */
public final class StackedPutAll {

    /** Within both limits, {@code WritesTogether} sends all rows before it waits for any, so the stack waits for one commit. */
    private static final int MOST_ENTRIES = 32;

    private static final int MOST_BYTES = 256 << 10;

    private @Nullable Part part;

    private StackedPutAll() {}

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

    public static IMapOpStep step(State state) {
        StackedPutAll putAll = new StackedPutAll();
        return new ResumableStore(() -> putAll.store(state), () -> PutAllTogether.STORE_ALL.nextStep(state));
    }

    private void store(State state) {
        if (part == null) {
            part = PutAllTogether.begin(state);
        } else {
            part.writes().resume();
        }
        part.await(state);
    }
}
