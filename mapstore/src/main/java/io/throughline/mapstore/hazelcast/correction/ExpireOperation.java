package io.throughline.mapstore.hazelcast.correction;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.MapOperation;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.UtilSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.spi.impl.operationservice.MutatingOperation;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.TimedWrite;
import io.throughline.mapstore.row.Expiry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes the entries of some keys if their rows have expired. It waits in the queue of its map and partition like any write, so it never
 * comes between another operation's load and its store, and its events keep their order. It runs on the owner and is never sent.
 */
final class ExpireOperation extends MapOperation implements MutatingOperation {

    private final List<Data> keys;

    ExpireOperation(String map, List<Data> keys) {
        super(map);
        this.keys = keys;
    }

    List<Data> keys() {
        return keys;
    }

    @Override
    public Step<?> getStartingStep() {
        return new IMapOpStep() {
            @Override
            public boolean isStoreStep() {
                return true;
            }

            @Override
            public void runStep(State state) {
                if (!StoreArguments.rowsExpire(mapContainer)) {
                    return; // SQL has put a row into a pattern's table under the name of a map that has another table.
                }
                StoreArguments arguments = StoreArguments.of(mapContainer);
                Map<Object, Object> writes = new LinkedHashMap<>();
                keys.forEach(key -> writes.put(arguments.key(key), new TimedWrite(null, Expiry.REACHED)));
                mapContainer.getMapStoreContext().getMapStoreWrapper().storeAll(writes);
            }

            @Override
            public Step<?> nextStep(State state) {
                return UtilSteps.FINAL_STEP;
            }
        };
    }

    /** The purge logs the failure that it gets as the answer. */
    @Override
    public void logError(Throwable failure) {}

    @Override
    public int getClassId() {
        throw new UnsupportedOperationException("it stays on its member");
    }
}
