package io.throughline.mapstore.hazelcast.transport;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.spi.impl.NodeEngineImpl;
import com.hazelcast.topic.impl.TopicService;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SecureDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import io.throughline.mapstore.hazelcast.access.MemberInternals;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedShards.class)
@Tag("slow")
class SlowHandshakeTest {

    @Test
    void a_packet_outlasts_a_handshake_that_takes_longer_than_hazelcast_tries(GridDatabase database) throws Exception {
        try (SecureDatabase secure = new SecureDatabase(database);
                EmbeddedGrid grid = EmbeddedGrid.start(
                        database, 2, yaml -> "partitions: 7\n" + yaml + secure.yaml("mode: require"))) {
            BlockingQueue<String> heard = new LinkedBlockingQueue<>();
            grid.member(1)
                    .<String>getTopic("news")
                    .addMessageListener(message -> heard.add(message.getMessageObject()));

            NodeEngineImpl sender = MemberInternals.of(grid.member(0)).engine();
            Transport transport = sender.getService(Transport.SERVICE_NAME);
            var handshakes = (ThreadPoolExecutor) PrivateFields.get(Transport.class, "handshakes", transport);
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            IntStream.range(0, handshakes.getMaximumPoolSize()).forEach(thread -> handshakes.execute(done::join));
            try {
                List.copyOf(sender.getNode().getServer().getConnections())
                        .forEach(connection -> connection.close("the test", null));
                // An event is sent only once. Hazelcast drops it after 1.5 s without a connection.
                sender.<TopicService>getService(TopicService.SERVICE_NAME)
                        .publishMessage("news", sender.toData("during the handshake"), false);
                assertThat(heard.poll(2_500, TimeUnit.MILLISECONDS)).isNull();
            } finally {
                done.complete(true);
            }
            assertThat(heard.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEqualTo("during the handshake");
        }
    }
}
