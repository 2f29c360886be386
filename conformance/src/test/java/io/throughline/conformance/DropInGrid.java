package io.throughline.conformance;

import com.hazelcast.config.Config;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.throughline.localpostgres.LocalShards;
import io.throughline.localpostgres.LocalShardsConfig;
import io.throughline.localpostgres.TemporaryFolder;
import io.throughline.mapstore.Throughline;
import io.throughline.member.config.HazelcastYaml;
import io.throughline.member.init.DropIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A grid with two real shards and the files of {@code --drop-in}, in which nothing times out while the tests run. */
final class DropInGrid implements AutoCloseable {

    private static final Pattern HOSTS = Pattern.compile("(?m)^(  (shard-\\d):\\n    hosts: ).*");

    /** With "members: 1" there is no majority to lose, which a stalled machine would otherwise do after 4 s. */
    private static final String FOR_TESTS = """
            members: 1
            partitions: %d
            allowed-packages: [testsubjects]
            connections: {connect-timeout: 60s, socket-timeout: 120s, start-timeout: 600s}
            write: {timeout: 600s}
            read: {timeout: 600s}
            fallback: {direct-timeout: 600s}
            """.formatted(Cluster.PARTITIONS);

    private final Path folder = TemporaryFolder.create("throughline-conformance-");
    private final LocalShards shards = LocalShards.start(LocalShardsConfig.in(folder));
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final Cluster cluster;

    DropInGrid() throws IOException {
        this("", config -> {});
    }

    /**
     * @param maps further lines of the section "maps", with which throughline.yaml ends
     * @param change to each member's settings of Hazelcast
     */
    DropInGrid(String maps, Consumer<Config> change) throws IOException {
        String shipped = Files.readString(Path.of("../config/throughline.yaml"))
                .replace(
                        "secrets/throughline.password",
                        shards.secrets().application().toString())
                .replace(
                        "secrets/throughline_owner.password",
                        shards.secrets().owner().toString());
        String yaml = HOSTS.matcher(DropIn.setInTemplate(shipped))
                .replaceAll(shard -> "$1[\"" + String.join("\", \"", shards.hosts(shard.group(2))) + "\"]");
        Path file = Files.writeString(folder.resolve("throughline.yaml"), yaml + maps + FOR_TESTS);
        cluster = new Cluster(DropInGrid::settings, config -> {
            change.accept(config);
            return Throughline.open(file, meters).join(config);
        });
    }

    private static Config settings(List<String> members) {
        return Config.loadFromString(HazelcastYaml.withoutMaps(HazelcastYaml.forMembers(members)));
    }

    LocalShards shards() {
        return shards;
    }

    /** Returns how many writes so far were covered by the store of another call. */
    double combinedWrites() {
        return meters.find("throughline.stores.combined").counters().stream()
                .mapToDouble(Counter::count)
                .sum();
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
