package io.throughline.mapstore.hazelcast;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryExpiredListener;
import com.hazelcast.query.Predicates;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.SideBySide.Side;
import io.throughline.mapstore.hazelcast.SideBySide.Turn;
import io.throughline.mapstore.hazelcast.access.KeyPartition;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares the calls that write many rows with one SQL statement on each shard in turn. No row is in memory at first. The build does not run
 * it; docs/internals/contributing.md has the command. {@code -Drows} and {@code -Dworkloads} choose the size and the calls.
 */
@ExtendWith(SharedShards.class)
class WholeMapBenchmark {

    private static final int ROWS = Integer.getInteger("rows", 10_000);
    private static final List<String> WORKLOADS =
            List.of(System.getProperty("workloads", "clear,removeAll,executeOnEntries,executeOnKeys,purge")
                    .split(","));
    private static final String PARTITIONS = IntStream.range(0, ROWS)
            .mapToObj(number -> "" + KeyPartition.of("key-" + number, 271))
            .collect(Collectors.joining(","));

    private final List<Connection> shards = new ArrayList<>();

    private record Append() implements EntryProcessor<String, String, Void> {
        @Override
        public Void process(Map.Entry<String, String> entry) {
            entry.setValue(entry.getValue() + "!");
            return null;
        }
    }

    @Test
    void compare(GridDatabase database) throws Exception {
        try (Side side = new Side(
                        database,
                        yaml -> "whole-map-calls: stored\n" + yaml
                                + "  ending: {value-format: text, entry-ttl: row}\n");
                Connection first = database.connect("shard-1");
                Connection second = database.connect("shard-2")) {
            shards.addAll(List.of(first, second));
            IMap<String, String> kv = side.map("kv");
            // Without a listener, the first expired rows would wait for their application.
            side.map("ending").addEntryListener((EntryExpiredListener<String, String>) _ -> {}, "no key", false);
            Set<String> tenth = IntStream.range(0, ROWS / 10)
                    .mapToObj(number -> "key-" + number)
                    .collect(Collectors.toSet());
            String update = "UPDATE kv.entries SET value = value || '!'";
            compareCall(side, "clear", ROWS, kv::clear, "DELETE FROM kv.entries");
            compareCall(
                    side,
                    "removeAll",
                    ROWS,
                    () -> kv.removeAll(Predicates.greaterThan("this", "u")),
                    "DELETE FROM kv.entries WHERE value > 'u'");
            compareCall(side, "executeOnEntries", ROWS, () -> kv.executeOnEntries(new Append()), update);
            compareCall(
                    side,
                    "executeOnKeys",
                    tenth.size(),
                    () -> kv.executeOnKeys(tenth, new Append()),
                    update + " WHERE key = ANY ('{" + String.join(",", tenth) + "}')");
            if (WORKLOADS.contains("purge")) {
                SideBySide.compare("purge", () -> purge(side), () -> {
                    fill(side, "ending");
                    return SideBySide.ofOneCall(ROWS, () -> onShards("DELETE FROM ending.entries"));
                });
            }
        }
    }

    private void compareCall(Side grid, String name, int rows, Runnable call, String sql) throws Exception {
        if (WORKLOADS.contains(name)) {
            SideBySide.compare(
                    name, () -> onNewRows(grid, rows, call), () -> onNewRows(grid, rows, () -> onShards(sql)));
        }
    }

    private Turn onNewRows(Side grid, int rows, Runnable call) throws SQLException {
        fill(grid, "kv");
        Turn turn = SideBySide.ofOneCall(rows, call);
        assertThat(onShards("SELECT count(*) FROM kv.entries WHERE value LIKE '%v'"))
                .isEqualTo(ROWS - rows);
        return turn;
    }

    /** Members look for expired rows once a second, and that wait is part of the time. */
    private Turn purge(Side grid) throws SQLException {
        fill(grid, "ending");
        onShards("UPDATE ending.entries SET expires_at = now()");
        return SideBySide.ofOneCall(
                ROWS,
                () -> await().pollInterval(Duration.ofMillis(25))
                        .until(() -> onShards("SELECT count(value) FROM ending.entries") == 0));
    }

    private void fill(Side grid, String map) throws SQLException {
        grid.dropCopies(map);
        for (int shard = 0; shard < 2; shard++) {
            try (Statement statement = shards.get(shard).createStatement()) {
                statement.execute("""
                        TRUNCATE %1$s.entries;
                        INSERT INTO %1$s.entries (key, value, partition, written_at)
                        SELECT 'key-' || number - 1, repeat('v', 200), partition, now()
                        FROM unnest('{%2$s}'::int[]) WITH ORDINALITY AS keys (partition, number) WHERE partition %% 2 = %3$d;
                        ANALYZE %1$s.entries""".formatted(map, PARTITIONS, shard));
            }
        }
    }

    /** Returns the sum of a query's numbers. */
    private long onShards(String sql) {
        long sum = 0;
        for (Connection shard : shards) {
            try (Statement statement = shard.createStatement()) {
                if (statement.execute(sql)) {
                    ResultSet number = statement.getResultSet();
                    sum += number.next() ? number.getLong(1) : 0;
                }
            } catch (SQLException failure) {
                throw new IllegalStateException(failure);
            }
        }
        return sum;
    }
}
