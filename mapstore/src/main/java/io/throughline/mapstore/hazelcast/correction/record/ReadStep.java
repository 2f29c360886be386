package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import io.throughline.mapstore.hazelcast.shared.StoreArguments.ReadRow;
import java.util.Collection;
import java.util.Map;
import java.util.function.Consumer;

/** The step that loads {@link FreshRows}. Another step may load them without a thread, and hand them to {@link #take}. For one operation. */
public final class ReadStep implements IMapOpStep {

    private final Collection<Data> keys;
    private final Consumer<Map<Object, ReadRow>> whenRead;
    private final Step<?> next;

    /** @param next runs on the partition thread */
    ReadStep(Collection<Data> keys, Consumer<Map<Object, ReadRow>> whenRead, Step<?> next) {
        this.keys = keys;
        this.whenRead = whenRead;
        this.next = next;
    }

    public Collection<Data> keys() {
        return keys;
    }

    /** @param rows has an entry for each key, as the store takes it */
    public void take(Map<Object, ReadRow> rows) {
        whenRead.accept(rows);
    }

    @Override
    public boolean isLoadStep() {
        return true;
    }

    @Override
    public void runStep(State state) {
        keys.forEach(key -> InputCheck.checkKey(key, state.getOperation()));
        StoreArguments arguments = StoreArguments.of(state.getRecordStore().getMapContainer());
        take(arguments.store().read(keys.stream().map(arguments::key).toList()));
    }

    @Override
    public Step<?> nextStep(State state) {
        return next;
    }
}
