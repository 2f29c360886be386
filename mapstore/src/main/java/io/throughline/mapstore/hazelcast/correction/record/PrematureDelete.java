package io.throughline.mapstore.hazelcast.correction.record;

import com.hazelcast.config.Config;
import com.hazelcast.internal.locksupport.LockStore;
import com.hazelcast.map.MapStoreAdapter;
import com.hazelcast.map.impl.MapContainerImpl;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.operation.steps.RemoveIfSameOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.recordstore.DefaultRecordStore;
import com.hazelcast.spi.impl.NodeEngineImpl;
import java.lang.StackWalker.Option;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a delete that Hazelcast sends too early. If a key is not in memory, {@code remove(key, expected)} calls the store's delete as
 * soon as it has loaded the value, and compares only afterwards (5.7.0, {@code RemoveIfSameOpSteps.LOAD}). If the values differ, the call
 * returns false although the row is gone. That delete is not needed, because the step DELETE sends another one if the values match.
 *
 * <p>In our record stores, {@link RowDecides} replaces the step. Where a member has Hazelcast's own record stores, only the stack tells that
 * delete from others, so such a member {@linkplain #proveRecognition proves} at its start that it does.
 */
public final class PrematureDelete {

    private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

    /** Between the step and the store stand Hazelcast's own layers, five of them in 5.7.0. */
    private static final int NEAREST_FRAMES = 16;

    private static final String PROBE = "throughline-probe";

    private PrematureDelete() {}

    /** Whether the current call of the map store is such a delete. Costs a microsecond or two. */
    // Each step is a subclass of the enum, and the class of this one step is what is wanted.
    @SuppressWarnings("GetClassOnEnum")
    public static boolean isCalling() {
        Class<?> loadStep = RemoveIfSameOpSteps.LOAD.getClass();
        return STACK.walk(
                frames -> frames.limit(NEAREST_FRAMES).anyMatch(frame -> frame.getDeclaringClass() == loadStep));
    }

    /**
     * Runs both steps on a map that the member does not know, through Hazelcast's own layers.
     *
     * @throws IllegalStateException if {@link #isCalling} misjudges one of their deletes
     */
    public static void proveRecognition(NodeEngineImpl engine) {
        List<Boolean> ignored = new ArrayList<>();
        State state = new State(recordsOf(engine, () -> ignored.add(isCalling())), null).setKey(engine.toData(PROBE));
        RemoveIfSameOpSteps.LOAD.runStep(state);
        if (ignored.contains(false)) {
            throw new IllegalStateException("the early delete of remove(key, value) cannot be recognized");
        }
        RemoveIfSameOpSteps.DELETE.runStep(state);
        if (!ignored.contains(false)) {
            throw new IllegalStateException("the real delete of remove(key, value) would be ignored");
        }
    }

    private static DefaultRecordStore recordsOf(NodeEngineImpl engine, Runnable onDelete) {
        Config config = new Config();
        config.getMapConfig(PROBE).getMapStoreConfig().setEnabled(true).setImplementation(new MapStoreAdapter<>() {
            @Override
            public Object load(Object key) {
                return key;
            }

            @Override
            public void delete(Object key) {
                onDelete.run();
            }
        });
        MapService service = engine.getService(MapService.SERVICE_NAME);
        var map = new MapContainerImpl(PROBE, config, service.getMapServiceContext());
        return new DefaultRecordStore(map, 0, null, engine.getLogger(PrematureDelete.class)) {
            /** Hazelcast's would register the map with the member. */
            @Override
            protected @Nullable LockStore createLockStore() {
                return null;
            }
        };
    }
}
