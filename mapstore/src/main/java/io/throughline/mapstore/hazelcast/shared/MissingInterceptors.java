package io.throughline.mapstore.hazelcast.shared;

import com.hazelcast.map.impl.MapContainer;
import org.jspecify.annotations.Nullable;

/** A registry of interceptors that knows when it lacks those with which the map's rows were written. Thread-safe. */
public interface MissingInterceptors {

    /** Marks the grid's own operations, which only move stored values, and so go on while interceptors are missing. */
    interface NotNeeded {}

    /** Returns the answer to a call that would pass the interceptors, or null if none is missing. */
    @Nullable
    RuntimeException refusal();

    /** Returns null if the map lacks no interceptor. */
    static @Nullable RuntimeException refusalOf(MapContainer map) {
        return map.getInterceptorRegistry() instanceof MissingInterceptors registry ? registry.refusal() : null;
    }

    /** Throws if the map lacks an interceptor. */
    static void check(MapContainer map) {
        RuntimeException refusal = refusalOf(map);
        if (refusal != null) {
            throw refusal;
        }
    }
}
