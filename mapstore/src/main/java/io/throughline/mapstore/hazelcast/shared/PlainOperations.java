package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.DataSerializerHook;
import com.hazelcast.map.impl.operation.DeleteOperation;
import com.hazelcast.map.impl.operation.steps.RemoveOpSteps;
import com.hazelcast.map.impl.operation.steps.engine.State;
import com.hazelcast.map.impl.operation.steps.engine.Step;
import com.hazelcast.nio.serialization.DataSerializableFactory;
import org.jspecify.annotations.Nullable;

/**
 * The operations that an application's {@code delete} becomes on any stored map, and its {@code evict} on a plain map. Hazelcast finds this class as a service.
 *
 * <p><b>Hazelcast's own {@code EvictOperation} never deletes a row</b>, whoever sends it. Members of every release use it to drop a copy.
 * An eviction that deletes is therefore another class.
 */
public final class PlainOperations implements DataSerializerHook {

    /** Applications should use positive ids, and those of Hazelcast and its modules are above -100,000. */
    private static final int FACTORY_ID = -1_953_000_001;

    private static final int DELETE = 1;
    private static final int EVICT = 2;

    @Override
    public int getFactoryId() {
        return FACTORY_ID;
    }

    @Override
    public DataSerializableFactory createFactory() {
        return id -> switch (id) {
            case DELETE -> new Delete();
            case EVICT -> new Evict();
            default -> null;
        };
    }

    /** Takes the steps of a {@code remove}, because its answer and its event depend on whether there was an entry. */
    private abstract static class Removal extends DeleteOperation {

        Removal() {}

        Removal(String map, Data key) {
            super(map, key, false);
        }

        @Override
        public Step<?> getStartingStep() {
            return RemoveOpSteps.READ;
        }

        /** Hazelcast runs an operation without steps if an entry processor has called it. */
        @Override
        protected void runInternal() {
            applyState(createState().setOldValue(recordStore.remove(dataKey, getCallerProvenance())));
        }

        @Override
        public int getFactoryId() {
            return FACTORY_ID;
        }
    }

    /** Its event has no old value, as in a map without a store. Spring Session tells a changed session id from a logout by that. */
    public static final class Delete extends Removal {

        Delete() {}

        public Delete(String map, Data key) {
            super(map, key);
        }

        @Override
        protected @Nullable Data getOldValue(State state) {
            return null;
        }

        @Override
        public int getClassId() {
            return DELETE;
        }
    }

    /** Deletes the row, and tells listeners that the entry was evicted. */
    public static final class Evict extends Removal {

        Evict() {}

        public Evict(String map, Data key) {
            super(map, key);
        }

        @Override
        public void afterRunInternal() {
            if (dataOldValue != null) {
                mapServiceContext.interceptAfterRemove(mapContainer.getInterceptorRegistry(), dataOldValue);
                mapEventPublisher.publishEvent(
                        getCallerAddress(), name, EntryEventType.EVICTED, dataKey, dataOldValue, null);
                invalidateNearCache(dataKey);
            }
        }

        @Override
        public int getClassId() {
            return EVICT;
        }
    }
}
