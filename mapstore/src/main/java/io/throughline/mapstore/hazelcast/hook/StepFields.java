package io.throughline.mapstore.hazelcast.hook;

import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.map.impl.operation.steps.engine.StepSupplier;
import java.lang.invoke.VarHandle;

/** Reads and replaces the step that an operation takes next, which Hazelcast keeps in private fields. Thread-safe. */
public final class StepFields {

    private static final VarHandle STEP = handle("currentStep", Step.class);
    private static final VarHandle RUNNABLE = handle("currentRunnable", Runnable.class);
    private static final VarHandle STATE = handle("state", State.class);

    private StepFields() {}

    /** Throws a {@link LinkageError} now, and not during an operation, if this Hazelcast has other fields. */
    public static void link() {}

    private static VarHandle handle(String name, Class<?> type) {
        try {
            return PrivateFields.handle(StepSupplier.class, name, type);
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError(missing.toString(), missing);
        }
    }

    public static State state(StepSupplier supplier) {
        return (State) STATE.get(supplier);
    }

    public static Step<?> step(StepSupplier supplier) {
        return (Step<?>) STEP.getVolatile(supplier);
    }

    public static void setStep(StepSupplier supplier, Step<?> step) {
        STEP.setVolatile(supplier, step);
        RUNNABLE.setVolatile(supplier, (Runnable) null); // Hazelcast makes it from the step when it needs it.
    }
}
