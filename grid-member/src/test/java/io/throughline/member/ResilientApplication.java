package io.throughline.member;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastJsonValue;
import io.throughline.client.ResilientGrid;
import io.throughline.client.ResilientMap;
import io.throughline.client.ServedBy;
import io.throughline.tls.GridTls;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A resilient client on a secure grid. {@link ResilientClients} loads this class together with one release's classes, so its public methods
 * use only types of the JDK. The values are JSON. Not thread-safe.
 */
public final class ResilientApplication implements AutoCloseable {

    private final HazelcastInstance client;
    private final ResilientGrid grid;

    public ResilientApplication(List<String> members, Path configDirectory, String password) {
        ClientConfig config = new ClientConfig().setClusterName("throughline");
        config.getNetworkConfig().setAddresses(members).getAutoDetectionConfig().setEnabled(false);
        client = HazelcastClient.newHazelcastClient(
                GridTls.login(config, configDirectory.resolve("tls/ca.pem"), "throughline_admin", password));
        grid = ResilientGrid.open(client, configDirectory.resolve("throughline.yaml"));
    }

    /** Returns the keys that have fallen back. */
    public List<String> putAll(String map, Map<String, String> entries) {
        return map(map).putAll(json(entries)).entrySet().stream()
                .filter(put -> put.getValue() == ServedBy.SHARD)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Writes all entries directly, and then one of them again with each of the other direct writes. */
    public void writeDirectly(String name, Map<String, String> entries) {
        ResilientMap<HazelcastJsonValue> map = map(name);
        map.putAllDirect(json(entries));
        Map.Entry<String, HazelcastJsonValue> one =
                json(entries).entrySet().iterator().next();
        map.remove(one.getKey());
        assertThat(map.putIfAbsent(one.getKey(), one.getValue()).applied()).isTrue();
        assertThat(map.replace(one.getKey(), one.getValue(), one.getValue()).applied())
                .isTrue();
    }

    /** Returns what the keys of these entries have. */
    public Map<String, String> getAll(String map, Map<String, String> entries) {
        return convert(map(map).getAll(entries.keySet()), reading -> String.valueOf(reading.value()));
    }

    private ResilientMap<HazelcastJsonValue> map(String name) {
        return grid.map(name);
    }

    private static Map<String, HazelcastJsonValue> json(Map<String, String> entries) {
        return convert(entries, HazelcastJsonValue::new);
    }

    private static <A, B> Map<String, B> convert(Map<String, A> entries, Function<A, B> value) {
        return entries.entrySet().stream().collect(toMap(Map.Entry::getKey, entry -> value.apply(entry.getValue())));
    }

    @Override
    public void close() {
        grid.close();
        client.shutdown();
    }
}
