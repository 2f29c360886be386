package io.throughline.conformance;

import com.hazelcast.config.Config;
import com.hazelcast.config.MapConfig;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.mapstore.Throughline;
import io.throughline.member.config.HazelcastYaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** A grid with two real shards that stores every map, and in which nothing times out while the tests run. */
final class AnyMapGrid implements AutoCloseable {

    private final Path folder = TemporaryFolder.create("throughline-conformance-");
    private final LocalShards shards = LocalShards.start(LocalShardsConfig.in(folder));
    private final Cluster cluster;

    AnyMapGrid() throws IOException {
        this("", config -> {});
    }

    /**
     * @param more further lines of throughline.yaml
     * @param change to each member's settings of Hazelcast
     */
    AnyMapGrid(String more, Consumer<Config> change) throws IOException {
        // With "members: 1" there is no majority to lose, which a stalled machine would otherwise do after 4 s.
        Path file = Files.writeString(
                folder.resolve("throughline.yaml"),
                """
                members: 1
                partitions: %d
                database: {password-file: %s}
                migration: {password-file: %s}
                shards:
                  shard-1: {hosts: ["%s"]}
                  shard-2: {hosts: ["%s"]}
                undeclared-maps: store
                whole-map-calls: stored
                entry-ttl: row
                allowed-packages: [testsubjects]
                connections: {connect-timeout: 60s, socket-timeout: 120s, start-timeout: 600s}
                write: {timeout: 600s}
                read: {timeout: 600s}
                fallback: {direct-timeout: 600s}
                """.formatted(
                                        Cluster.PARTITIONS,
                                        shards.secrets().application(),
                                        shards.secrets().owner(),
                                        String.join("\", \"", shards.hosts("shard-1")),
                                        String.join("\", \"", shards.hosts("shard-2")))
                        + more);
        cluster = new Cluster(AnyMapGrid::settings, config -> {
            change.accept(config);
            return Throughline.open(file).join(config);
        });
    }

    /** The shipped hazelcast.yaml, with its time to live of 5 s for every map. */
    private static Config settings(List<String> members) {
        Config config = Config.loadFromString(HazelcastYaml.forMembers(members));
        config.getMapConfigs().clear();
        return config.addMapConfig(new MapConfig("*").setBackupCount(2).setTimeToLiveSeconds(5));
    }

    LocalShards shards() {
        return shards;
    }

    Cluster cluster() {
        return cluster;
    }

    @Override
    public void close() {
        cluster.close();
        shards.close();
        LocalShards.delete(folder);
    }
}
