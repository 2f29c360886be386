package io.throughline.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.Map;

/** Vert.x's cluster manager, which needs a member. The maps in which it registers its nodes must not survive a restart. */
final class VertxCluster implements Library {

    private final HazelcastClusterManager cluster;
    private final Vertx vertx;
    private final AsyncMap<String, String> shared;

    VertxCluster(HazelcastInstance hazelcast) {
        VertxOptions options = new VertxOptions();
        options.getEventBusOptions().setHost("127.0.0.1");
        cluster = new HazelcastClusterManager(hazelcast);
        vertx = Vertx.builder()
                .with(options)
                .withClusterManager(cluster)
                .buildClustered()
                .await();
        shared = vertx.sharedData().<String, String>getClusterWideMap("shared").await();
        vertx.eventBus()
                .consumer("echo", message -> message.reply(message.body()))
                .completion()
                .await();
    }

    @Override
    public void firstUse() {
        shared.put("lasting", "value").await();
        shared.put("brief", "value", 2_000).await();
        cluster.getSyncMap("__vertx.haInfo").put("a node that will crash", "{}");
        assertThat(nextNumber()).isEqualTo(1);
        expectEcho();
    }

    @Override
    public void afterIdleSeconds() {
        assertThat(shared.keys().await()).containsExactly("lasting");
        assertThat(nextNumber()).isEqualTo(2);
        expectEcho();
    }

    @Override
    public void afterRestart(boolean stored) {
        assertThat(shared.entries().await()).isEqualTo(stored ? Map.of("lasting", "value") : Map.of());
        assertThat(nextNumber()).isEqualTo(stored ? 3 : 1);
        assertThat(cluster.getSyncMap("__vertx.haInfo").keySet()).isEmpty();
        assertThat(cluster.getSyncMap("__vertx.nodeInfo").keySet()).containsExactly(cluster.getNodeId());
        expectEcho();
    }

    private long nextNumber() {
        return vertx.sharedData().getCounter("orders").await().incrementAndGet().await();
    }

    private void expectEcho() {
        assertThat(vertx.eventBus().request("echo", "hello").await().body()).isEqualTo("hello");
    }

    @Override
    public void stop() {
        vertx.close().await();
    }
}
