package io.throughline.mapstore.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class ShardPoolTest {

    private final MeterRegistry meters = new SimpleMeterRegistry();

    private ShardPool pool() {
        return new ShardPool("shard-1", new PGSimpleDataSource(), 0, 1, Duration.ofSeconds(1), meters);
    }

    private List<String> measured() {
        return meters.find("hikaricp.connections").gauges().stream()
                .map(gauge -> gauge.getId().getTag("pool"))
                .sorted()
                .toList();
    }

    @Test
    void a_member_and_a_resilient_client_in_one_jvm_have_meters_of_their_own() {
        try (ShardPool member = pool()) {
            try (ShardPool client = pool()) {
                assertThat(measured()).containsExactly("shard-1", "shard-1 (2)");
                assertThat(client.shard()).isEqualTo(member.shard());
            }
            assertThat(measured()).containsExactly("shard-1");
        }
    }
}
