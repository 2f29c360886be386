package io.throughline.mapstore.feature.heap;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class KeepAliveTest {

    @Test
    void a_client_whose_calls_all_wait_keeps_its_connection(GridDatabase database) throws InterruptedException {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            HazelcastInstance client = grid.newClient(config -> {
                config.setProperty("hazelcast.client.heartbeat.interval", "1000")
                        .setProperty("hazelcast.client.heartbeat.timeout", "8000");
                config.getMetricsConfig().setEnabled(false); // The member would answer those every 5 s.
            });
            try {
                IMap<String, String> kv = client.getMap("kv");
                List<LifecycleEvent> events = new CopyOnWriteArrayList<>();
                client.getLifecycleService().addLifecycleListener(events::add);
                grid.kv().lock("key");

                List<CompletableFuture<Void>> puts = new ArrayList<>();
                for (int put = 0; put < 50; put++) {
                    puts.add(kv.setAsync("key", "value").toCompletableFuture());
                    Thread.sleep(200);
                }
                grid.kv().unlock("key");

                puts.forEach(CompletableFuture::join);
                assertThat(events).isEmpty();
            } finally {
                client.shutdown();
            }
        }
    }
}
