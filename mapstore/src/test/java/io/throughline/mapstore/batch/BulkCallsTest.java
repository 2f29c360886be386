package io.throughline.mapstore.batch;

import static io.throughline.localpostgres.patience.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.map.IMap;
import io.micrometer.core.instrument.DistributionSummary;
import io.throughline.mapstore.fixture.EmbeddedGrid;
import io.throughline.mapstore.fixture.GridDatabase;
import io.throughline.mapstore.fixture.SharedShards;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A call with many keys comes as an operation for each partition. On a busy machine some come late: then it is tried again. */
@ExtendWith(SharedShards.class)
class BulkCallsTest {

    private static final long SHARDS = 2;

    @Test
    void the_keys_of_one_call_share_a_statement_on_each_shard(GridDatabase database) {
        Map<String, String> entries =
                IntStream.range(0, 100).boxed().collect(Collectors.toMap(number -> "key-" + number, number -> "value"));
        try (EmbeddedGrid grid = EmbeddedGrid.start(database, 1)) {
            IMap<String, String> kv = grid.kv();
            await().untilAsserted(() -> {
                long before = statements(grid, "throughline.batch.rows");
                kv.putAll(entries);
                assertThat(statements(grid, "throughline.batch.rows") - before).isEqualTo(SHARDS);
            });
            await().untilAsserted(() -> {
                kv.evictAll();
                long before = statements(grid, "throughline.load.keys");
                assertThat(kv.getAll(entries.keySet())).isEqualTo(entries);
                assertThat(statements(grid, "throughline.load.keys") - before).isEqualTo(SHARDS);
            });
        }
    }

    private static long statements(EmbeddedGrid grid, String meter) {
        return grid.meters().find(meter).summaries().stream()
                .mapToLong(DistributionSummary::count)
                .sum();
    }
}
