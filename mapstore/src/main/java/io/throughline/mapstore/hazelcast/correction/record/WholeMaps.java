package io.throughline.mapstore.hazelcast.correction.record;

/** Brings all rows of a map into memory, for who calls {@code loadAll} without keys. Thread-safe. */
public interface WholeMaps {

    /**
     * Doesn't wait.
     *
     * @param replace what is in memory, too
     */
    void load(String map, boolean replace);

    /**
     * Whether nothing that was asked for is still to be loaded.
     *
     * @throws RuntimeException once, if it failed
     */
    boolean isLoaded(String map);
}
