package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.map.impl.MapContainer;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;

/** Jet and Hazelcast's SQL read a map's memory directly, where a plain map has only some of its entries. */
public final class MemoryScans {

    private MemoryScans() {}

    public static void refuseIfPlain(MapContainer map) {
        if (StoreArguments.of(map).store().isPlain()) {
            throw new RefusedException(
                    ErrorCode.WHOLE_MAP_REFUSED,
                    "Jet and Hazelcast's SQL cannot scan the stored map " + map.getName()
                            + ", because they would find only the entries in"
                            + " memory. Use the map's own queries or iterator, or list it under excluded-maps in throughline.yaml",
                    null);
        }
    }
}
