package io.throughline.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.util.ConcurrencyUtil;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** On two cores and without a JVM flag, each task for Hazelcast's default executor gets a new thread. */
@ExtendWith(SharedShards.class)
@Tag("slow")
class CommonPoolTest {

    private static final int CALLS = 100;

    @Test
    void the_answers_of_members_take_no_task_of_the_common_pool(GridDatabase database) {
        Executor hazelcasts = ConcurrencyUtil.getDefaultAsyncExecutor();
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            // The member's start would overwrite this file.
            Path settings = database.settings(database.yaml() + TestClient.PATIENT);
            HazelcastInstance client = grid.newClient();
            try (ResilientGrid resilient = ResilientGrid.open(client, settings, new SimpleMeterRegistry())) {
                ResilientMap<String> kv = resilient.map("kv");
                kv.put("first", "value");
                AtomicInteger tasks = new AtomicInteger();
                ConcurrencyUtil.setDefaultAsyncExecutor(task -> {
                    if (Thread.currentThread().getName().contains(client.getName())) {
                        tasks.incrementAndGet();
                    }
                    hazelcasts.execute(task);
                });

                for (int call = 0; call < CALLS; call++) {
                    assertThat(kv.put("key", "value " + call)).isEqualTo(ServedBy.CACHE);
                    assertThat(kv.get("key")).isEqualTo(new Reading<>("value " + call, ServedBy.CACHE));
                }
                Map<String, String> many =
                        IntStream.range(0, 1_000).boxed().collect(Collectors.toMap(key -> "key " + key, key -> "many"));
                kv.putAll(many);

                assertThat(tasks).hasValueLessThan(CALLS / 2);
            } finally {
                client.shutdown();
            }
        } finally {
            ConcurrencyUtil.setDefaultAsyncExecutor(hazelcasts);
        }
    }
}
