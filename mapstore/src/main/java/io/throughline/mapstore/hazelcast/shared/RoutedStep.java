package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.map.impl.operation.steps.IMapOpStep;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A step of an operation that follows a {@link Route}. Each of Hazelcast's steps names the next one, so the only way to replace a
 * later step is to wrap every step before it.
 */
public record RoutedStep(IMapOpStep step, Route route) implements IMapOpStep {

    /** Chooses the steps of one operation. */
    @FunctionalInterface
    public interface Route {

        /** Returns the step to run where Hazelcast would run the given one, which may be that same step. */
        IMapOpStep inPlaceOf(IMapOpStep step);
    }

    public static RoutedStep of(Step<?> step, Route route) {
        return new RoutedStep(route.inPlaceOf((IMapOpStep) step), route);
    }

    public static Step<?> unwrap(Step<?> step) {
        return step instanceof RoutedStep routed ? unwrap(routed.step) : step;
    }

    /** Returns a replacement for the current step that stays on the current step's route, if it has one. */
    public static Step<?> replace(Step<?> current, IMapOpStep replacement) {
        return current instanceof RoutedStep routed
                ? new RoutedStep((IMapOpStep) replace(routed.step, replacement), routed.route)
                : replacement;
    }

    /**
     * Makes a step that runs on the partition thread.
     *
     * @param next null ends the operation, so the action must have answered the caller
     */
    public static IMapOpStep step(Consumer<State> action, @Nullable Step<?> next) {
        return choosing(action, () -> next);
    }

    /** As {@link #step}, but the next step is chosen after the action. Hazelcast answers for nothing that the choice throws. */
    public static IMapOpStep choosing(Consumer<State> action, Supplier<? extends @Nullable Step<?>> next) {
        return new IMapOpStep() {
            @Override
            public void runStep(State state) {
                action.accept(state);
            }

            @Override
            public @Nullable Step<?> nextStep(State state) {
                return next.get();
            }
        };
    }

    /** Makes a step that may wait for a shard, on a thread of the stores' pool. */
    public static IMapOpStep waiting(Runnable action, Supplier<Step<?>> next) {
        return new IMapOpStep() {
            @Override
            public boolean isLoadStep() {
                return true;
            }

            @Override
            public void runStep(State state) {
                action.run();
            }

            @Override
            public Step<?> nextStep(State state) {
                return next.get();
            }
        };
    }

    /** Makes a step that runs an action in place of the given step, and then goes on as that step would. */
    public static IMapOpStep instead(IMapOpStep replaced, Consumer<State> action) {
        return new IMapOpStep() {
            @Override
            public void runStep(State state) {
                action.accept(state);
            }

            @Override
            public @Nullable Step<?> nextStep(State state) {
                return replaced.nextStep(state);
            }
        };
    }

    @Override
    public boolean isOffloadStep(State state) {
        return step.isOffloadStep(state);
    }

    @Override
    public String getExecutorName(State state) {
        return step.getExecutorName(state);
    }

    @Override
    public void runStep(State state) {
        step.runStep(state);
    }

    @Override
    public @Nullable Step<?> nextStep(State state) {
        Step<?> next = step.nextStep(state);
        return next == null ? null : of(next, route);
    }
}
