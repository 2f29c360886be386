package io.throughline.mapstore.hazelcast.speedup;

import static io.throughline.localpostgres.patience.Patience.await;
import static io.throughline.localpostgres.patience.Patience.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import com.hazelcast.map.IMap;
import com.hazelcast.spi.impl.operationexecutor.OperationExecutor;
import io.throughline.mapstore.hazelcast.Hang;
import io.throughline.mapstore.hazelcast.PatchedNode;
import io.throughline.mapstore.hazelcast.hook.PrivateFields;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Two members without a store, so that nothing checks their progress, and with rare heartbeats, which would take along what waits. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class WriteCoalescerTest {

    private final String cluster = UUID.randomUUID().toString();
    private HazelcastInstance owner;
    private HazelcastInstance backup;
    private HazelcastInstance client;
    private String key;

    @BeforeAll
    void start() throws ReflectiveOperationException {
        owner = member(List.of());
        // As JoinCheck does in every member of a grid.
        NodeExtension own = node().getNodeExtension();
        PrivateFields.set(
                Node.class,
                "nodeExtension",
                node(),
                Proxy.newProxyInstance(
                        NodeExtension.class.getClassLoader(),
                        new Class<?>[] {NodeExtension.class},
                        (proxy, method, arguments) -> method.invoke(own, arguments)));
        List<String> address = List.of("127.0.0.1:" + node().getThisAddress().getPort());
        backup = member(address);
        ClientConfig config = new ClientConfig().setClusterName(cluster).setBackupAckToClientEnabled(false);
        config.setProperty("hazelcast.client.heartbeat.interval", "200000");
        config.setProperty("hazelcast.client.heartbeat.timeout", "400000");
        config.getNetworkConfig().setAddresses(address);
        key = IntStream.iterate(0, number -> number + 1)
                .mapToObj(Integer::toString)
                .filter(each -> node().getThisAddress()
                        .equals(node().getPartitionService()
                                .getPartitionOwnerOrWait(
                                        node().getPartitionService().getPartitionId(each))))
                .findFirst()
                .orElseThrow();
        client = HazelcastClient.newHazelcastClient(config);
    }

    private HazelcastInstance member(List<String> others) {
        Config config = new Config().setClusterName(cluster);
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).setMembers(others);
        return PatchedNode.start(
                config.setProperty("hazelcast.socket.bind.any", "false")
                        .setProperty("hazelcast.wait.seconds.before.join", "0")
                        // A writing thread for each connection: else what is sent on another would wake it.
                        .setProperty("hazelcast.io.output.thread.count", "8")
                        .setProperty("hazelcast.io.balancer.interval.seconds", "-1")
                        .setProperty("hazelcast.operation.thread.count", "1"),
                Set.of());
    }

    private Node node() {
        return ((HazelcastInstanceProxy) owner).getOriginal().node;
    }

    @AfterAll
    void end() {
        Stream.of(client, backup, owner)
                .forEach(each -> each.getLifecycleService().terminate());
    }

    /** Tried again where something else was sent to the client meanwhile. */
    @Test
    void answers_wait_for_the_work_that_their_thread_has_but_not_for_a_thread_that_hangs() {
        IMap<String, String> map = client.getMap("answers");
        map.set(key, "v");
        OperationExecutor executor =
                node().getNodeEngine().getOperationService().getOperationExecutor();
        await().untilAsserted(() -> {
            try (Hang before = new Hang();
                    Hang behind = new Hang()) {
                executor.executeOnPartitionThreads(before);
                before.begun.join();
                var answers = Stream.generate(() -> map.getAsync(key).toCompletableFuture())
                        .limit(50)
                        .toList();
                await().until(() -> executor.getQueueSize() >= answers.size());
                executor.executeOnPartitionThreads(behind);
                before.ended.complete(true);
                behind.begun.join();
                await().pollDelay(Duration.ofMillis(200)).until(() -> true);
                assertThat(answers).noneMatch(CompletableFuture::isDone);

                long written = bytesToClient();
                PatchedNode.checkProgress(node());
                assertThat(bytesToClient()).isGreaterThan(written);

                for (var answer : answers) {
                    assertThat(resultOf(answer)).isEqualTo("v");
                }
            }
        });
    }

    private long bytesToClient() {
        return node().getServer().getConnections().stream()
                .filter(connection -> connection.isClient())
                .mapToLong(connection ->
                        ((TcpServerConnection) connection).getChannel().bytesWritten())
                .sum();
    }

    /** Each would wait for seconds if the writing thread were not woken for the rest. */
    @Test
    void answers_that_are_larger_than_a_socket_takes_arrive_whole() {
        IMap<String, byte[]> map = client.getMap("large");
        Random random = new Random(3);
        byte[] before = null;
        for (int put = 0; put < 400; put++) {
            byte[] value = new byte[200_000 + random.nextInt(200_000)];
            random.nextBytes(value);
            assertThat(map.put(key, value)).isEqualTo(before);
            before = value;
        }
    }

    @Test
    void every_caller_gets_its_own_answer_and_backups_keep_their_order() {
        IMap<Integer, Integer> map = client.getMap("many");
        int keys = 500;
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (int put = 0; put < 20 * keys; put++) {
            answers.add(map.putAsync(put % keys, put).toCompletableFuture());
        }
        for (int put = 0; put < answers.size(); put++) {
            assertThat(answers.get(put).join()).isEqualTo(put < keys ? null : put - keys);
        }
        assertThat(owner.getPartitionService().isClusterSafe()).isTrue();
    }

    @Test
    void the_backups_of_a_clients_puts_wake_no_response_thread() {
        IMap<String, Integer> map = client.getMap("acks");
        long before = wakesOfResponseThreads();
        IntStream.range(0, 500).forEach(put -> map.set(key, put));
        assertThat(wakesOfResponseThreads() - before).isLessThan(250);
    }

    private long wakesOfResponseThreads() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false))
                .filter(thread -> thread.getThreadName().contains(owner.getName() + ".response"))
                .mapToLong(thread -> thread.getWaitedCount())
                .reduce(Long::sum)
                .orElseThrow();
    }

    @Test
    void what_follows_an_applications_own_put_never_runs_on_a_thread_that_reads_sockets() {
        for (int put = 0; put < 100; put++) {
            var thread = owner.getMap("own")
                    .setAsync(key, put)
                    .thenApplyAsync(done -> Thread.currentThread().getName(), Runnable::run);
            assertThat(thread.toCompletableFuture().join()).doesNotContain(".IO.");
        }
    }
}
