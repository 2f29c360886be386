package io.throughline.mapstore.hazelcast.shared;

/** An eviction that must know when it has dropped its copy. A route that drops the copy in its place tells it, within the same step. */
public interface WatchedEviction {

    void copyDropped();
}
