package io.throughline.torture.backup;

import static io.throughline.localpostgres.patience.Patience.await;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.YamlClientConfigBuilder;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientMap;
import io.throughline.mapstore.ThroughlineException;
import io.throughline.tls.GridTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A resilient client that puts new keys without a break, also while the shard is restored, and notes what was acknowledged. */
final class Application implements AutoCloseable {

    record Put(String key, Instant sent, Instant acknowledged) {}

    /** How a restore is given its moment. */
    static final DateTimeFormatter MOMENT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS'+00'").withZone(ZoneOffset.UTC);

    private final HazelcastInstance hazelcast;
    private final ResilientGrid grid;
    private final List<Put> acknowledged = new CopyOnWriteArrayList<>();
    private final Thread writer = new Thread(this::write, "application");
    private volatile boolean closed;

    Application(List<String> members, Path folder) throws IOException {
        ClientConfig config = new YamlClientConfigBuilder("../config/hazelcast-client.yaml").build();
        config.getNetworkConfig().setAddresses(members);
        Path authority = folder.resolve("grid/tls/ca.pem");
        if (Files.exists(authority)) {
            String password = Files.readString(folder.resolve("grid/secrets/throughline_admin.password"));
            GridTls.login(config, authority, "throughline_admin", password.strip());
        }
        hazelcast = HazelcastClient.newHazelcastClient(config);
        grid = ResilientGrid.open(hazelcast, folder.resolve(Path.of("grid", "throughline.yaml")));
        writer.start();
    }

    ResilientMap<String> kv() {
        return grid.map("kv");
    }

    /** Deletes every row of the map, as a stock client can. */
    void clear() {
        hazelcast.getMap("kv").clear();
    }

    private void write() {
        for (int number = 0; !closed; number++) {
            String key = "load:" + number;
            Instant sent = Instant.now();
            try {
                kv().put(key, "v");
                acknowledged.add(new Put(key, sent, Instant.now()));
            } catch (ThroughlineException e) {
                System.out.println(e.getMessage());
            }
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    /** Returns when it has written for more than a second from now on. */
    void awaitMorePuts() {
        int before = acknowledged.size();
        await().until(() -> acknowledged.size() > before + 110);
    }

    List<String> keys(Predicate<Put> which) {
        return acknowledged.stream().filter(which).map(Put::key).toList();
    }

    @Override
    public void close() {
        closed = true;
        await().until(() -> !writer.isAlive());
        grid.close();
        hazelcast.shutdown();
    }
}
