package io.throughline.client;

import static io.throughline.localpostgres.patience.Patience.await;

import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.member.SharedGrid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An application of its own: a Hazelcast client and the resilient maps over it. */
final class TestClient implements AutoCloseable {

    /** With these settings, a client does not give up on a member just because the machine is busy. */
    static final String PATIENT = "fallback: {cache-timeout: 30s}\n";

    private final HazelcastInstance hazelcast;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ResilientGrid grid;

    private TestClient(HazelcastInstance hazelcast, Path yaml) {
        this.hazelcast = hazelcast;
        this.grid = ResilientGrid.open(hazelcast, yaml, meters);
    }

    static TestClient of(SharedGrid grid) {
        return of(grid, "");
    }

    /** @param more blocks of throughline.yaml */
    static TestClient of(SharedGrid grid, String more) {
        return new TestClient(grid.newClient(), settings(grid, more));
    }

    /** As a client has it: without {@code migration}. */
    static Path settings(SharedGrid grid, String more) {
        Path members = grid.configDirectory().resolve("throughline.yaml");
        try {
            String yaml = Files.readString(members);
            Path file = Files.createTempFile(grid.configDirectory(), "client", ".yaml");
            return Files.writeString(file, yaml + more);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The values that the shards have for these keys, where there is one. */
    static Map<String, String> rows(SharedGrid grid, Collection<String> keys) {
        Map<String, String> values = new HashMap<>();
        for (String shard : List.of("shard-1", "shard-2")) {
            grid.sql(shard)
                    .<String>column(
                            "SELECT key || '=' || value FROM kv.entries WHERE key = ANY (?) AND value IS NOT NULL",
                            (Object) keys.toArray(String[]::new))
                    .forEach(
                            row -> values.put(row.substring(0, row.indexOf('=')), row.substring(row.indexOf('=') + 1)));
        }
        return values;
    }

    /** The first operations of a new client take longer than its cache-timeout on a busy machine. */
    TestClient warmUp(SharedGrid grid) {
        await().until(() -> {
            kv().get(grid.freshKey());
            return Stream.generate(grid::freshKey).limit(50).allMatch(key -> kv().put(key, "warm") == ServedBy.CACHE);
        });
        return this;
    }

    HazelcastInstance hazelcast() {
        return hazelcast;
    }

    ResilientGrid grid() {
        return grid;
    }

    ResilientMap<String> kv() {
        return grid.map("kv");
    }

    SimpleMeterRegistry meters() {
        return meters;
    }

    @Override
    public void close() {
        grid.close();
        hazelcast.shutdown();
    }
}
