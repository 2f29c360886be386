package io.throughline.member.clients;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import io.throughline.member.SharedGrid;
import io.throughline.member.Sql;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many keys in one call, many clients on one key, many threads at once. */
@ExtendWith(SharedGrid.Once.class)
class ManyTest {

    private static final int KEYS = 1_000;
    private static final int CLIENTS = 16;
    private static final int PUTS_OF_A_CLIENT = 25;
    private static final int THREADS = 64;
    private static final int PUTS_OF_A_THREAD = 25;

    private final SharedGrid grid;
    private final IMap<String, String> kv;
    private final Rows rows;
    private final String key;

    ManyTest(SharedGrid grid) {
        this.grid = grid;
        this.kv = grid.client().getMap("kv");
        this.rows = new Rows(grid);
        this.key = grid.freshKey();
    }

    @Test
    void a_thousand_entries_at_once() {
        Map<String, String> entries = Stream.generate(grid::freshKey)
                .limit(KEYS)
                .collect(Collectors.toMap(fresh -> fresh, fresh -> "value of " + fresh));

        assertThat(Traffic.during(grid, () -> kv.putAll(entries))).isEqualTo(new Traffic(KEYS, 0));
        assertThat(rows.values("kv", entries.keySet())).isEqualTo(entries);

        kv.evictAll();
        Map<String, String> found = new HashMap<>();
        Traffic traffic = Traffic.during(grid, () -> found.putAll(kv.getAll(entries.keySet())));
        assertThat(found).isEqualTo(entries);
        assertThat(traffic).isEqualTo(new Traffic(0, KEYS));
    }

    @Test
    void sixteen_clients_that_put_one_key_leave_memory_and_row_equal() {
        List<HazelcastInstance> clients =
                Stream.generate(grid::newClient).limit(CLIENTS).toList();
        try {
            atOnce(CLIENTS, number -> putRepeatedly(clients.get(number), number));

            String last = Objects.requireNonNull(kv.get(key));
            assertThat(last).startsWith("put " + (PUTS_OF_A_CLIENT - 1) + " of ");
            rows.assertRow("kv", key, last);
            assertThat(clients)
                    .allSatisfy(
                            client -> assertThat(client.getMap("kv").get(key)).isEqualTo(last));
            kv.evict(key);
            assertThat(kv.get(key)).isEqualTo(last);
        } finally {
            clients.forEach(HazelcastInstance::shutdown);
        }
    }

    private void putRepeatedly(HazelcastInstance client, int number) {
        IMap<String, String> map = client.getMap("kv");
        for (int put = 0; put < PUTS_OF_A_CLIENT; put++) {
            map.put(key, "put " + put + " of client " + number);
        }
    }

    /**
     * Commits take longer than all else, as on a disk, so that it doesn't matter how fast the machine and its neighbours are. A set is
     * gathered. A set with a max-idle time takes Hazelcast's steps.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sixty_four_callers_share_commits_with_a_mean_batch_above_four(boolean inSteps) {
        Consumer<String> set =
                inSteps ? fresh -> kv.set(fresh, "v", 0, SECONDS, 0, SECONDS) : fresh -> kv.set(fresh, "v");
        double rowsBefore = grid.everywhere("throughline_batch_rows_sum");
        double batchesBefore = grid.everywhere("throughline_batch_rows_count");

        List<String> keys = grid.freshKeysOn("shard-1", THREADS * PUTS_OF_A_THREAD);
        configureFirstShard("SET commit_delay = 20000", "SET commit_siblings = 0");
        try {
            atOnce(
                    THREADS,
                    thread -> keys.stream()
                            .skip((long) thread * PUTS_OF_A_THREAD)
                            .limit(PUTS_OF_A_THREAD)
                            .forEach(set));
        } finally {
            configureFirstShard("RESET commit_delay", "RESET commit_siblings");
        }

        double stored = grid.everywhere("throughline_batch_rows_sum") - rowsBefore;
        assertThat(stored).isEqualTo(THREADS * PUTS_OF_A_THREAD);
        assertThat(stored / (grid.everywhere("throughline_batch_rows_count") - batchesBefore))
                .as("rows in a batch")
                .isGreaterThan(4);
    }

    private void configureFirstShard(String... changes) {
        Sql sql = grid.sql("shard-1");
        for (String change : changes) {
            sql.update("ALTER SYSTEM " + change);
        }
        sql.one("SELECT pg_reload_conf()");
    }

    /** Something that one of several threads does. */
    @FunctionalInterface
    private interface Task {
        void run(int thread);
    }

    private static void atOnce(int threads, Task task) {
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int thread = 0; thread < threads; thread++) {
                int number = thread;
                running.add(executor.submit(() -> task.run(number)));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            executor.shutdownNow();
        }
    }
}
