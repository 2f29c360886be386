package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import io.throughline.mapstore.batch.BeginAgainException;

/**
 * Hazelcast's step that is one store or one delete, as a lane begins it on its own thread. If it needs a side lane, it is taken once more, on a
 * thread of the pool ({@code StackingExecutor} stacks no step of this class), where it may wait: those begun with it have their answers meanwhile. The step has
 * changed nothing before it calls the store.
 *
 * <p>For one operation.
 */
public final class StackedStore implements IMapOpStep {

    private final IMapOpStep hazelcasts;
    private boolean again;

    public StackedStore(IMapOpStep hazelcasts) {
        this.hazelcasts = hazelcasts;
    }

    @Override
    public boolean isStoreStep() {
        return true;
    }

    @Override
    public void runStep(State state) {
        again = false;
        try {
            hazelcasts.runStep(state);
        } catch (BeginAgainException locked) {
            again = true;
        }
    }

    @Override
    public Step<?> nextStep(State state) {
        return again ? new ByWayOfThePartition(this) : hazelcasts.nextStep(state);
    }

    /** A runner goes on with the next offloaded step on the thread that it has; from the partition's it goes to the pool. */
    private record ByWayOfThePartition(StackedStore next) implements IMapOpStep {

        @Override
        public void runStep(State state) {}

        @Override
        public Step<?> nextStep(State state) {
            return next;
        }
    }
}
