package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import java.lang.StackWalker.Option;
import java.util.Objects;

/**
 * Recognizes a delete that Hazelcast sends too early. If a key is not in memory, {@code remove(key, expected)} calls the store's delete as
 * soon as it has loaded the value, and compares only afterwards (5.7.0, {@code RemoveIfSameOpSteps.LOAD}). If the values differ, the call
 * returns false although the row is gone. The store can ignore that delete, because the step DELETE sends another one if the values match.
 */
public final class PrematureDelete {

    private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

    /** Between the step and the store stand Hazelcast's own layers, five of them in 5.7.0. */
    private static final int NEAREST_FRAMES = 16;

    private PrematureDelete() {}

    /** Throws a {@link LinkageError} now, and not during a delete, if this Hazelcast has other steps. */
    public static void link() {
        Objects.requireNonNull(RemoveIfSameOpSteps.LOAD);
    }

    /** Whether the current call of the map store is such a delete. Costs a microsecond or two. */
    // Each step is a subclass of the enum, and the class of this one step is what is wanted.
    @SuppressWarnings("GetClassOnEnum")
    public static boolean isCalling() {
        Class<?> loadStep = RemoveIfSameOpSteps.LOAD.getClass();
        return STACK.walk(
                frames -> frames.limit(NEAREST_FRAMES).anyMatch(frame -> frame.getDeclaringClass() == loadStep));
    }
}
