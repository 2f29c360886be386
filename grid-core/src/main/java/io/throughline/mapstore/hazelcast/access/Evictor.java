package io.throughline.mapstore.hazelcast.access;

import com.hazelcast.client.impl.clientside.HazelcastClientProxy;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import io.throughline.mapstore.internal.EvictionOutcome;
import io.throughline.mapstore.internal.RowChange;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Drops the copies of keys from memory, and leaves their rows. {@code IMap.evict} would delete the row of a plain map, and would take a
 * thread for each key of a stalled member. Thread-safe.
 */
public interface Evictor {

    int MOST_KEYS = EvictionMessage.MOST_KEYS;

    /** How a member can be told of evictions at the moment. */
    enum Way {
        /** With {@link #evictAll}. */
        TOGETHER,
        /** With {@link #evict}. */
        SINGLY,
        /** No member can be reached. */
        NONE
    }

    /** Sends one eviction, which follows the key's partition and waits for as long as Hazelcast's calls do. The answer is true if the map has listeners. A member that takes no notices may say so too. */
    CompletableFuture<Boolean> evict(String map, Object key);

    /** As {@link #evict}, for all keys of this key's partition. The owner also empties Near Caches, and refills query caches. */
    CompletableFuture<?> evictPartitionOf(String map, Object key);

    /** Sends one message with up to {@link #MOST_KEYS} keys to their owner, and returns the outcome for each. It is not tried again. */
    CompletableFuture<List<EvictionOutcome>> evictAll(UUID owner, String map, List<?> keys);

    /** Tells the partition's owner what direct writes have done. The answer says whether the map has listeners. */
    CompletableFuture<Boolean> sendNotice(String map, int partition, List<RowChange> changes);

    /** Returns false if a notice for this owner could meet a member of an earlier release. */
    boolean takesNotices(UUID owner);

    /** Drops the key from a client's own Near Cache, which the application's {@code IMap} reads from. {@link #evict} does that too. */
    void dropNearCopy(String map, Object key);

    /** Returns -1 while a client has never reached a member, because it learns the number of partitions from there. */
    int partitionOf(Object key);

    /** Returns null while no owner is known. */
    @Nullable
    UUID ownerOf(int partition);

    /** @param owner null for the keys whose owner is not known */
    Way wayTo(@Nullable UUID owner);

    static Evictor of(HazelcastInstance hazelcast) {
        if (hazelcast instanceof HazelcastClientProxy client) {
            return new ClientEvictor(client.client);
        }
        if (hazelcast instanceof HazelcastInstanceProxy member) {
            return new EmbeddedEvictor(member.getOriginal().node.getNodeEngine());
        }
        throw new IllegalArgumentException(
                hazelcast.getClass().getName() + " is neither a Hazelcast client nor a member");
    }
}
