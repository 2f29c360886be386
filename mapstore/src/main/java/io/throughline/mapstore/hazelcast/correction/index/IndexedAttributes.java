package io.throughline.mapstore.hazelcast.correction.index;

import com.hazelcast.internal.serialization.Data;
import com.hazelcast.query.impl.CachedQueryEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of one entry as an index has read them. It stands in for the entry when Hazelcast's index inserts or removes it, so
 * that a value is parsed once, and the index removes exactly what it has inserted. Immutable.
 */
@SuppressWarnings("removal") // CachedQueryEntry inherits a method that Hazelcast has marked for removal.
final class IndexedAttributes extends CachedQueryEntry<Object, Object> {

    private final List<String> names;
    private final @Nullable Object[] values;

    /** @param values in the order of the names */
    IndexedAttributes(Data key, List<String> names, @Nullable Object[] values) {
        this.keyData = key;
        this.names = names;
        this.values = values;
    }

    @Override
    public @Nullable Object getAttributeValue(String name) {
        return values[names.indexOf(name)];
    }
}
