package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.batch.BeginAgainException;
import java.util.function.Supplier;

/**
 * A step that stores several rows, and may run on the write lane's own thread. If some rows need a side lane or room in the queue, a thread of
 * the pool goes on with those rows alone, so that no row is written twice.
 *
 * <p>Unlike a {@code StackedStore}, it does not get there by way of the partition thread. Hazelcast could refuse the operation on that thread,
 * although some of its rows are stored and memory still has their old values.
 *
 * <p>For one operation.
 */
public final class ResumableStore implements IMapOpStep {

    /** A second name of the store pool. Hazelcast's runner leaves its thread when the next step names another pool. */
    public static final String POOL = "throughline:resumed-stores";

    private final Runnable store;
    private final Supplier<Step<?>> next;
    private boolean unfinished;

    /** @param store is called again after it has thrown a {@link BeginAgainException}, and then sends the rows that are left */
    public ResumableStore(Runnable store, Supplier<Step<?>> next) {
        this.store = store;
        this.next = next;
    }

    @Override
    public boolean isStoreStep() {
        return true;
    }

    @Override
    public String getExecutorName(State state) {
        return unfinished ? POOL : IMapOpStep.super.getExecutorName(state);
    }

    @Override
    public void runStep(State state) {
        try {
            store.run();
            unfinished = false;
        } catch (BeginAgainException mustWait) {
            unfinished = true;
        }
    }

    @Override
    public Step<?> nextStep(State state) {
        return unfinished ? this : next.get();
    }
}
