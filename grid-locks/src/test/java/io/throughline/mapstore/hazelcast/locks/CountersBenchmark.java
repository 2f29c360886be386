package io.throughline.mapstore.hazelcast.locks;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicLong;
import com.hazelcast.cp.lock.FencedLock;
import com.hazelcast.map.IMap;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.config.LocksMap;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Prints a client's rates side by side. */
@ExtendWith(SharedShards.class)
class CountersBenchmark {

    @Test
    void increments_and_locks_beside_puts(GridDatabase database) {
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 3, yaml -> yaml + "  " + LocksMap.DECLARATION + "\n")) {
            grid.awaitSafe();
            ClientConfig config = new ClientConfig()
                    .setClusterName(grid.member(0).getConfig().getClusterName())
                    .setBackupAckToClientEnabled(false);
            config.getNetworkConfig()
                    .addAddress("127.0.0.1:"
                            + grid.member(0)
                                    .getCluster()
                                    .getLocalMember()
                                    .getAddress()
                                    .getPort());
            HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
            IMap<String, String> kv = client.getMap("kv");
            IAtomicLong counter = client.getCPSubsystem().getAtomicLong("counter");
            FencedLock lock = client.getCPSubsystem().getLock("lock");
            List<double[]> rounds = new ArrayList<>();
            for (int round = 0; round < 10; round++) {
                double puts = rate(1, () -> kv.put("key", "value"));
                double increments = rate(1, counter::incrementAndGet);
                double holds = rate(1, () -> {
                    lock.lockAndGetFence();
                    lock.unlock();
                });
                rounds.add(new double[] {
                    puts, puts / increments, puts / holds, rate(64, counter::incrementAndGet) / increments
                });
            }
            client.shutdown();
            List<String> labels =
                    List.of("puts a second", "puts for an increment", "puts for lock and unlock", "64 threads ÷ 1");
            for (String label : labels) {
                double[] warm = rounds.stream()
                        .skip(3)
                        .mapToDouble(round -> round[labels.indexOf(label)])
                        .sorted()
                        .toArray();
                System.out.printf("%-26s %.2f (%.2f to %.2f)%n", label, warm[3], warm[0], warm[6]);
            }
        }
    }

    private static double rate(int threads, Runnable call) {
        Deadline end = Deadline.after(Duration.ofSeconds(1));
        var counts = Stream.generate(() -> LocksAndCountersTest.inThread(() -> {
                    int calls = 0;
                    for (; !end.hasPassed(); calls++) {
                        call.run();
                    }
                    return calls;
                }))
                .limit(threads)
                .toList();
        return counts.stream().mapToInt(CompletableFuture::join).sum();
    }
}
