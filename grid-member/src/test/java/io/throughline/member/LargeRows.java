package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.EntryProcessor;
import io.throughline.localmembers.MemberProcess;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rows of the map kv that are large in a member's heap and cheap to make: PostgreSQL compresses them to a few kilobytes. */
public final class LargeRows {

    public static final int MIB = 1 << 20;

    /** Answers with the whole value. */
    public record Echo() implements EntryProcessor<String, String, String> {
        @Override
        public String process(Map.Entry<String, String> entry) {
            return entry.getValue();
        }
    }

    /** Answers with the value's length. */
    public record Length() implements EntryProcessor<String, String, Integer> {
        @Override
        public Integer process(Map.Entry<String, String> entry) {
            return entry.getValue().length();
        }
    }

    private LargeRows() {}

    /** Inserts rows by SQL, so no member has them in memory. All of them have the value {@code "x".repeat(bytes)}. */
    public static Set<String> insert(SharedGrid grid, int count, int bytes) {
        List<String> keys = Stream.generate(grid::freshKey).limit(count).toList();
        insert(grid, keys, bytes);
        return new LinkedHashSet<>(keys);
    }

    /** As {@link #insert}, with values of 1 MiB whose keys all belong to one member. */
    public static List<String> insertForOneOwner(SharedGrid grid, int count) {
        List<String> keys = Stream.generate(grid::freshKey)
                .filter(key -> grid.ownerOf(key).equals(grid.member(1)))
                .limit(count)
                .toList();
        insert(grid, keys, MIB);
        return keys;
    }

    public static void insert(SharedGrid grid, List<String> keys, int bytes) {
        keys.stream().collect(Collectors.groupingBy(grid::shardOf)).forEach((shard, ofShard) -> {
            // Copies of a stored value stay compressed, so only the first one takes time.
            Sql sql = grid.sql(shard);
            String first = ofShard.get(0);
            sql.update(
                    "INSERT INTO kv.entries (key, partition, value, written_at) VALUES (?, ?, repeat('x', ?), now())",
                    first,
                    partitionOf(grid, first),
                    bytes);
            sql.update(
                    """
                    INSERT INTO kv.entries (key, partition, value, written_at)
                    SELECT copy.key, copy.partition, first.value, now()
                    FROM kv.entries AS first,
                         unnest(string_to_array(?, ','), string_to_array(?, ',')::smallint[]) AS copy (key, partition)
                    WHERE first.key = ? AND copy.key <> first.key""",
                    String.join(",", ofShard),
                    ofShard.stream()
                            .map(key -> String.valueOf(partitionOf(grid, key)))
                            .collect(Collectors.joining(",")),
                    first);
        });
    }

    public static int partitionOf(SharedGrid grid, String key) {
        return grid.client().getPartitionService().getPartition(key).getPartitionId();
    }

    /** Checks that no member has ended, and that each gives back all that it had counted for calls. */
    public static void assertMembersRecover(SharedGrid grid) {
        assertThat(grid.members()).as("members that still run").allMatch(MemberProcess::isAlive);
        await().untilAsserted(() -> assertThat(List.of("requests", "loads", "answers"))
                .allSatisfy(holder -> assertThat(held(grid, holder))
                        .as("bytes held by %s", holder)
                        .isZero()));
        grid.client().getMap("kv").evictAll();
    }

    /** The sum over all members of the bytes that entries, requests, loads or answers hold. */
    public static double held(SharedGrid grid, String holder) {
        return grid.everywhere("throughline_heap_held_bytes", "by=\"" + holder + "\"");
    }
}
