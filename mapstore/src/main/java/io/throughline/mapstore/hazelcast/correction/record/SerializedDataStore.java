package io.throughline.mapstore.hazelcast.correction.record;

import static io.throughline.mapstore.hazelcast.access.Serialization.forHazelcast;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.impl.MapContainer;
import com.hazelcast.map.impl.mapstore.writethrough.WriteThroughStore;
import com.hazelcast.map.impl.recordstore.DefaultRecordStore;
import io.throughline.mapstore.hazelcast.hook.MapHooks;
import io.throughline.mapstore.hazelcast.shared.StoreArguments;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Hands serialized keys and values to a map's store. Hazelcast's own {@link WriteThroughStore} deserializes them first, for which a member
 * would need the application's classes.
 * Thread-safe.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // as Hazelcast's
final class SerializedDataStore extends WriteThroughStore {

    private final StoreArguments arguments;

    private SerializedDataStore(MapContainer map) {
        super(map.getMapStoreContext());
        this.arguments = StoreArguments.of(map);
    }

    /** Changes a new record store, if its map has a format that needs it. */
    static void putInto(DefaultRecordStore records) {
        MapContainer map = records.getMapContainer();
        if (StoreArguments.of(map).needConversion()) {
            MapHooks.replaceDataStore(records, new SerializedDataStore(map));
        }
    }

    @Override
    public void remove(Data key, long now, UUID transaction) {
        getStore().delete(arguments.key(key));
    }

    @Override
    public void removeAll(Collection keys) {
        getStore().deleteAll(keys(keys));
    }

    @Override
    public @Nullable Object load(Data key) {
        Object value = getStore().load(arguments.key(key));
        return value == null ? null : forHazelcast(value);
    }

    @Override
    public Map loadAll(Collection keys) {
        Map<Object, Object> found = new HashMap<>();
        getStore().loadAll(keys(keys)).forEach((key, value) -> found.put(forHazelcast(key), forHazelcast(value)));
        return found;
    }

    private List<Object> keys(Collection<Data> keys) {
        return keys.stream().map(arguments::key).toList();
    }
}
