package io.throughline.member.clients;

import static io.throughline.localpostgres.patience.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.core.HazelcastInstance;
import io.throughline.member.SharedGrid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedGrid.Once.class)
class InvocationLimitTest {

    /** The patch shared-views would take that place with a request that stays open. */
    @Test
    void a_client_that_allows_one_call_at_a_time_is_served(SharedGrid grid) {
        HazelcastInstance client = HazelcastClient.newHazelcastClient(grid.clientConfig()
                .setProperty("hazelcast.client.max.concurrent.invocations", "1")
                .setProperty("hazelcast.client.invocation.backoff.timeout.millis", Long.toString(PATIENCE.toMillis())));
        try {
            String key = grid.freshKey();
            client.getMap("kv").set(key, "alone");
            assertThat(client.getMap("kv").get(key)).isEqualTo("alone");
        } finally {
            client.shutdown();
        }
    }
}
