package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryUpdatedListener;
import io.throughline.member.SharedGrid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One thread's asynchronous calls on one key. */
@ExtendWith(SharedGrid.Once.class)
class CallOrderTest {

    private final List<CompletionStage<?>> calls = new ArrayList<>();

    private void awaitCalls() {
        calls.forEach(call -> call.toCompletableFuture().join());
    }

    /** With the short timeouts, some attempts of a burst are stored, and the others fall back. */
    @ParameterizedTest
    @ValueSource(strings = {"30s", "70ms", "10ms"})
    void writes_of_every_kind_keep_their_order_and_reads_follow_them(String timeout, SharedGrid grid) {
        Random random = new Random(1);
        Map<String, String> expected = new HashMap<>();
        List<String> keys = Stream.generate(grid::freshKey).limit(10).toList();
        try (TestClient client = TestClient.of(grid, "fallback: {cache-timeout: " + timeout + "}\n")) {
            for (String key : keys) {
                for (int step = 0; step < 20; step++) {
                    write(client.kv(), key, "v" + step, random, expected);
                }
                String last = expected.get(key);
                calls.add(client.kv()
                        .getAsync(key)
                        .thenAccept(read -> assertThat(read.value()).isEqualTo(last)));
            }
            client.kv()
                    .getAll(keys)
                    .forEach((key, read) -> assertThat(read.value()).isEqualTo(expected.get(key)));
            awaitCalls();
        }
        assertThat(TestClient.rows(grid, keys)).isEqualTo(expected);
    }

    /** Each conditional write succeeds only if the write before it was the last to take effect. */
    private void write(ResilientMap<String> kv, String key, String value, Random random, Map<String, String> expected) {
        String before = expected.put(key, value);
        switch (random.nextInt(7)) {
            case 0 -> {
                calls.add(kv.removeAsync(key));
                expected.remove(key);
            }
            case 1 -> calls.add(kv.putAllAsync(Map.of(key, value)));
            case 2 -> calls.add(kv.putAllDirectAsync(Map.of(key, value)));
            case 3, 4 -> {
                IntStream.range(0, random.nextInt(20)).forEach(early -> calls.add(kv.putAsync(key, "early " + early)));
                calls.add(kv.putAsync(key, value));
            }
            default ->
                calls.add((before == null ? kv.putIfAbsentAsync(key, value) : kv.replaceAsync(key, before, value))
                        .thenAccept(decision -> assertThat(decision.applied())
                                .as("%s after %s", decision, before)
                                .isTrue()));
        }
    }

    @Test
    void a_burst_passes_its_threads_lock_and_listeners_hear_every_put(SharedGrid grid) {
        String key = grid.freshKey();
        List<String> values = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
        List<String> heard = new CopyOnWriteArrayList<>();
        try (TestClient client = TestClient.of(grid, TestClient.PATIENT)) {
            IMap<String, String> stock = client.hazelcast().getMap("kv");
            stock.addEntryListener(
                    (EntryUpdatedListener<String, String>) event -> heard.add(event.getValue()), key, true);
            stock.lock(key);
            stock.set(key, "first");

            values.forEach(value -> calls.add(client.kv().putAsync(key, value)));
            awaitCalls();

            stock.unlock(key);
            await().untilAsserted(() -> assertThat(heard).isEqualTo(values));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"30s", "10ms"})
    void a_burst_shares_commits_and_closing_waits_for_it(String timeout, SharedGrid grid) {
        String key = grid.freshKeysOn("shard-1", 1).get(0);
        long before;
        try (TestClient client = TestClient.of(grid, "fallback: {cache-timeout: " + timeout + "}\n")) {
            ResilientMap<String> kv = client.kv();
            before = nextTransaction(grid);
            IntStream.rangeClosed(1, 2_000).forEach(value -> calls.add(kv.putAsync(key, "v" + value)));
        }
        awaitCalls();

        assertThat(TestClient.rows(grid, List.of(key))).containsEntry(key, "v2000");
        assertThat(nextTransaction(grid) - before).isLessThan(1_000);
    }

    private static long nextTransaction(SharedGrid grid) {
        return grid.sql("shard-1")
                .<Long>column("SELECT txid_snapshot_xmax(txid_current_snapshot())")
                .get(0);
    }
}
