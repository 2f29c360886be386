package io.throughline.torture.history;

import java.util.List;
import java.util.Map;

/**
 * Where the keys were during a run. Times are in ns since the run began.
 *
 * @param partitions of the keys that are not in the partition of their name
 * @param owners by the number of the client that believed it. Clients in other processes are missing
 * @param shards which shard had each partition
 * @param migrations of any replica, also those that failed. Their place is the destination
 * @param losses when clients saw a member for the last time
 */
public record Whereabouts(
        Map<String, Integer> partitions,
        Map<Integer, List<Stay>> owners,
        List<Stay> shards,
        List<Stay> migrations,
        List<Loss> losses) {

    /** The owner of a partition while a client knows none. */
    public static final String NOBODY = "nobody";

    /** @param place such as {@code member-2} or {@code shard-1} */
    public record Stay(int partition, String place, long from, long to) {

        public boolean overlaps(long begun, long ended) {
            return from <= ended && to >= begun;
        }
    }

    public record Loss(String member, long at) {}
}
