package io.throughline.mapstore.internal;

import com.hazelcast.core.HazelcastInstance;
import java.util.Objects;
import java.util.Optional;

/** What a member knows of the routes and moves, for its health, console and metrics. It is kept in the member's user context. Thread-safe. */
public interface RoutesSource {

    String KEY = RoutesSource.class.getName();

    static RoutesSource of(HazelcastInstance member) {
        return (RoutesSource) Objects.requireNonNull(member.getUserContext().get(KEY));
    }

    long version();

    int partitionsOn(String shard);

    /** Tells whether any call can need the shard. */
    boolean isInUse(String shard);

    /** Returns the unfinished move that the last check of the shards' health found. This call does not block. */
    Optional<MoveState> move();
}
