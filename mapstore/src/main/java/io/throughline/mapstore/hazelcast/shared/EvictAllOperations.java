package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.core.EntryEventType;
import com.hazelcast.internal.serialization.DataSerializerHook;
import com.hazelcast.map.impl.operation.ClearOperation;
import com.hazelcast.map.impl.operation.EvictAllOperation;
import com.hazelcast.nio.serialization.DataSerializableFactory;

/**
 * The two meanings of {@code evictAll} in one partition of a stored map. Hazelcast's own operation fits neither, because it keeps the rows
 * and yet empties query caches. Hazelcast finds this class as a service.
 */
public final class EvictAllOperations implements DataSerializerHook {

    /** It is in the same free range as that of {@link PlainOperations}. */
    private static final int FACTORY_ID = -1_953_000_010;

    private static final int ENTRIES = 1;
    private static final int COPIES = 2;

    @Override
    public int getFactoryId() {
        return FACTORY_ID;
    }

    @Override
    public DataSerializableFactory createFactory() {
        return id -> switch (id) {
            case ENTRIES -> new Entries();
            case COPIES -> new Copies();
            default -> null;
        };
    }

    /** Ends an application's call. It also deletes what was written during the call, because query caches are about to forget that. */
    public static final class Entries extends ClearOperation {

        Entries() {}

        public Entries(String map) {
            super(map);
        }

        @Override
        public void afterRunInternal() {
            if (mapContainer != null) {
                invalidateAllKeysInNearCaches();
            }
            mapEventPublisher.hintMapEvent(
                    getCallerAddress(), name, EntryEventType.EVICT_ALL, (Integer) getResponse(), getPartitionId());
        }

        @Override
        public int getFactoryId() {
            return FACTORY_ID;
        }

        @Override
        public int getClassId() {
            return ENTRIES;
        }
    }

    /** Drops the copies in memory, and tells only Near Caches. */
    public static final class Copies extends EvictAllOperation {

        Copies() {}

        public Copies(String map) {
            super(map);
        }

        @Override
        public void afterRunInternal() {
            if (mapContainer != null) {
                invalidateAllKeysInNearCaches();
            }
        }

        /** The caller would tell listeners of any other count. */
        @Override
        public Object getResponse() {
            return 0;
        }

        @Override
        public int getFactoryId() {
            return FACTORY_ID;
        }

        @Override
        public int getClassId() {
            return COPIES;
        }
    }
}
