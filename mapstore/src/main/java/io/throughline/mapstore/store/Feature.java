package io.throughline.mapstore.store;

import io.throughline.mapstore.routing.Placement;
import org.jspecify.annotations.Nullable;

/**
 * Something that a member can do beyond writing through. Each feature is one package under {@code feature}.
 * One thread calls {@link #install} and then {@link #start}, before the member joins. Any thread may call the other methods.
 */
public interface Feature extends AutoCloseable {

    /** Sets the feature's hooks in Hazelcast. */
    default void install() {}

    /**
     * Adds the feature's {@link MemberShard.Task}s to a shard that is about to open: after {@link #install}, and whenever a shard is added.
     * The tasks are closed when the shard is removed. Neither this nor a task's start may wait for an added shard.
     */
    default void attach(MemberShard shard) {}

    /** Called before any operation goes by newer routes, whose shards are attached by now. It must not wait for a shard. */
    default void beforeRouting(Placement next) {}

    /** Begins the feature's own background work. All patches are in place by now. */
    default void start() {}

    /**
     * Returns the feature's part in a map, or null if the map does not use the feature. It is called once, when the member creates the map.
     * A member that shuts down may create a map when Hazelcast's services are gone, so this must not look them up.
     */
    default @Nullable MapFeature forMap(MapWiring map) {
        return null;
    }

    /** Called when a partition is about to become this member's. */
    default void beforeGain(int partition) {}

    /** Called on the thread of a gained partition, when its entries have arrived and no operation has seen them yet. */
    default void beforeServing(int partition) {}

    /** Called just after {@link #beforeServing}, if the partition's entries are this member's own backup copies. */
    default void afterPromotion(int partition) {}

    /** Ends the background work. It may be called twice. */
    @Override
    default void close() {}
}
