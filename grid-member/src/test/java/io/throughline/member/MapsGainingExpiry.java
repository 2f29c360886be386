package io.throughline.member;

import static io.throughline.localpostgres.patience.Patience.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/** Gives expiry to maps of a running grid, by the steps of docs/guides/expiry.md. Not thread-safe. */
final class MapsGainingExpiry {

    /** With this many keys, each member owns some. */
    private static final int KEYS = 30;

    private final IMap<String, String> map;
    private final Map<String, String> old =
            IntStream.range(0, KEYS).boxed().collect(toMap(key -> "old-" + key, key -> "permanent"));

    MapsGainingExpiry(HazelcastInstance client) {
        this.map = client.getMap("kv");
    }

    /** Stock clients write {@code kv}, and resilient clients write {@code offers}. The next member that starts migrates both. */
    void begin(Path settings) throws IOException {
        map.putAll(old);
        String before = Files.readString(settings);
        assertThat(before).contains(" kv: {value-format: text}", " offers: {value-format: json}");
        Files.writeString(settings, before.replaceAll(" (kv|offers): \\{", "$0entry-ttl: row, "));
    }

    /** A member of 0.6.0 takes the time for that of its copy, so only an upgraded owner is asked. */
    void assertRefusesATimeToLive(HazelcastInstance client, String upgradedAddress) {
        await().untilAsserted(() -> {
            String key = IntStream.range(0, 10 * KEYS)
                    .mapToObj(number -> "early-" + number)
                    .filter(each -> {
                        var owner =
                                client.getPartitionService().getPartition(each).getOwner();
                        return owner != null
                                && upgradedAddress.endsWith(
                                        ":" + owner.getAddress().getPort());
                    })
                    .findFirst()
                    .orElse(null);
            assertThat(key).isNotNull();
            assertThatThrownBy(() -> map.set(key, "brief", 1, SECONDS)).hasMessageContaining("EXPIRY_UNSUPPORTED");
        });
    }

    void assertOnlyEntriesWithATimeToLiveEnd() {
        Map<String, String> brief =
                IntStream.range(0, KEYS).boxed().collect(toMap(key -> "brief-" + key, key -> "permanent at first"));
        map.putAll(brief);
        brief.keySet().forEach(key -> map.set(key, "brief", 1, SECONDS));
        await().until(() -> map.getAll(brief.keySet()), Map::isEmpty);

        map.evictAll();
        assertThat(map.getAll(brief.keySet())).isEmpty();
        assertThat(map.getAll(old.keySet())).isEqualTo(old);
        assertThat(old.keySet()).allMatch(key -> map.getEntryView(key).getExpirationTime() == Long.MAX_VALUE);
    }
}
