package io.throughline.mapstore.hazelcast.entries;

import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;

/**
 * The step that deletes an entry that is not in memory. The answer and the event of a delete need no old value, only whether there was one.
 * The batch finds that out, which saves a load.
 */
public enum UncachedDelete implements IMapOpStep {
    STEP;

    /** Hazelcast takes any old value for a sign that the entry was there. */
    private static final Object UNREAD = new Object();

    @Override
    public boolean isStoreStep() {
        return true;
    }

    @Override
    public void runStep(State state) {
        EntryRecordStore records = (EntryRecordStore) state.getRecordStore();
        StoreArguments arguments = StoreArguments.of(records.getMapContainer());
        if (arguments.store().deleteEntry(arguments.key(state.getKey()))) {
            state.setOldValue(UNREAD);
            records.updateStatsOnRemove(state.getNow());
        }
    }

    @Override
    public Step<?> nextStep(State state) {
        return RemoveOpSteps.ON_DELETE;
    }
}
