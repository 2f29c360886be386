package io.throughline.mapstore.cluster;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.StartRefusedException;
import io.throughline.mapstore.member.MemberStores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Checks that a member that has just started shares neither its cluster nor its shards with another grid. Stateless. */
public final class OtherGrids {

    /** Longer than a member needs to tell whether an unknown writer is alive. The check does not wait longer for a shard that is down. */
    private static final Duration UNKNOWN_WRITERS_WATCHED = Duration.ofSeconds(8);

    private OtherGrids() {}

    /**
     * The oldest member turns strangers away, but not if it is one itself.
     *
     * @throws StartRefusedException after it has terminated the member
     */
    public static void leaveStrangers(HazelcastInstance member, MemberStores stores) {
        stores.strangers().forEach((address, reason) -> {
            member.getLifecycleService().terminate();
            throw new StartRefusedException(
                    "this member cannot share a cluster with member " + address + ": " + reason);
        });
    }

    /** @throws StartRefusedException after it has terminated the member */
    public static void leaveSharedShards(HazelcastInstance member, MemberStores stores, Path configFile) {
        List<String> shards = stores.shardsOfAnotherGrid(UNKNOWN_WRITERS_WATCHED);
        if (!shards.isEmpty()) {
            member.getLifecycleService().terminate();
            throw new StartRefusedException("another grid writes to " + String.join(" and ", shards)
                    + ": living writers that this member's list doesn't have. Either this member's join configuration"
                    + " doesn't find its cluster, or " + configFile + " names another grid's shards");
        }
    }
}
