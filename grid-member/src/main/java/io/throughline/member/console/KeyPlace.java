package io.throughline.member.console;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.Throughline;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.access.Serialization;
import io.throughline.mapstore.hazelcast.node.MemberMaps;
import io.throughline.mapstore.internal.StoredRow;
import io.throughline.mapstore.row.KeySpelling;
import io.throughline.mapstore.row.KeyType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * {@code /console/where.json}: where a key is. Its fields are public, as those of {@link GridDocument}.
 *
 * @param owner address of the member that answers for it; empty while there is none
 * @param copies addresses of the members that have its backups
 * @param inMemory null where the owner didn't say in time
 * @param bytes of the value, and {@code writtenAt}, in milliseconds since 1970: null where there is no row. A user's
 *     table has no {@code writtenAt}.
 * @param value its beginning; null unless {@code console.show-values} is true
 * @param remark why there is no value in the row; else empty
 */
record KeyPlace(
        String map,
        String key,
        int partition,
        String owner,
        List<String> copies,
        @Nullable Boolean inMemory,
        String shard,
        @Nullable Long bytes,
        @Nullable Long writtenAt,
        @Nullable String value,
        String remark) {

    /** Health cuts off answers that take 5 s. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final int MOST_COPIES = 6;

    /**
     * @param map of throughline.yaml
     * @param threads on which member and shard are asked
     * @param parsed the key as an application gives it to Hazelcast
     */
    static KeyPlace of(
            HazelcastInstance hazelcast, Throughline grid, Executor threads, String map, String key, Object parsed)
            throws InterruptedException {
        MemberMaps members = new MemberMaps(MemberInternals.of(hazelcast));
        int partition = members.partitionOf(Serialization.forHazelcast(parsed));
        boolean withValue = grid.config().console().showValues();
        CompletableFuture<Boolean> inMemory = CompletableFuture.supplyAsync(
                () -> members.isInMemory(map, Serialization.forHazelcast(parsed)), threads);
        CompletableFuture<Found> row =
                CompletableFuture.supplyAsync(() -> row(grid, map, key, partition, withValue), threads);
        Deadline end = Deadline.after(PATIENCE);
        Boolean isInMemory = within(inMemory, end);
        Found found = within(row, end);
        StoredRow stored = found == null ? null : found.row();
        StoredRow value = stored == null || stored.removed() ? null : stored;
        return new KeyPlace(
                map,
                key,
                partition,
                replica(hazelcast, partition, 0).orElse(""),
                copies(hazelcast, partition),
                isInMemory,
                grid.shardOf(map, partition),
                value == null ? null : value.bytes(),
                stored == null || stored.writtenAt() == null
                        ? null
                        : stored.writtenAt().toEpochMilli(),
                withValue && value != null ? value.value() : null,
                found == null ? "its shard did not answer in time" : found.remark());
    }

    private record Found(@Nullable StoredRow row, String remark) {}

    private static Found row(Throughline grid, String map, String key, int partition, boolean withValue) {
        try {
            Optional<StoredRow> row = grid.row(map, key, partition, withValue);
            return row.map(stored -> new Found(stored, stored.removed() ? "removed" : ""))
                    .orElseGet(() -> new Found(null, "no row" + hint(grid, map, key)));
        } catch (SQLException e) {
            return new Found(null, "its shard could not be queried: " + e.getMessage());
        }
    }

    private static String hint(Throughline grid, String map, String key) {
        return grid.config()
                .map(map)
                .flatMap(config -> KeySpelling.hint(KeyType.of(config), key))
                .map(hint -> ". " + hint)
                .orElse("");
    }

    private static <T> @Nullable T within(CompletableFuture<T> answer, Deadline end) throws InterruptedException {
        try {
            return answer.get(end.nanosLeft(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            answer.cancel(true);
            return null;
        }
    }

    private static List<String> copies(HazelcastInstance hazelcast, int partition) {
        List<String> copies = new ArrayList<>();
        for (int replica = 1; replica <= MOST_COPIES; replica++) {
            replica(hazelcast, partition, replica).ifPresent(copies::add);
        }
        return copies;
    }

    /** Hazelcast's API tells the owner only. */
    private static Optional<String> replica(HazelcastInstance hazelcast, int partition, int number) {
        return MemberInternals.of(hazelcast)
                .replicaAddress(partition, number)
                .map(found -> found.getHost() + ":" + found.getPort());
    }
}
