package io.throughline.mapstore.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.throughline.mapstore.config.ShardConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PlacementTest {

    @Test
    void a_version_describes_an_earlier_one_of_a_shard_until_its_partitions_change() {
        Random random = new Random(57);
        for (int run = 0; run < 100; run++) {
            Placement first = Placement.fixed(
                    UUID.randomUUID(), List.of(shard("a"), shard("b")), ShardMap.initial(7, List.of("a", "b")));
            List<Placement> history = new ArrayList<>(List.of(first, first.enabled()));
            while (history.size() < 20) {
                history.add(changed(history.get(history.size() - 1), random));
            }
            Placement last = history.get(19);
            assertThat(last.leaders()).containsExactly(0, 1, 0, 1, 0, 1, 0);
            for (String shard : last.shardMap().shards()) {
                boolean unchanged = true;
                for (int version = 19; version >= 0; version--) {
                    unchanged &= history.get(version)
                            .shardMap()
                            .partitionsOf(shard)
                            .equals(last.shardMap().partitionsOf(shard));
                    assertThat(last.describes(shard, version)).isEqualTo(unchanged);
                }
                assertThat(last.describes(shard, 20)).isFalse();
            }
            last.removed()
                    .forEach(name ->
                            assertThatThrownBy(() -> last.with(shard(name))).hasMessageContaining("has or had"));
        }
    }

    private static Placement changed(Placement now, Random random) {
        String one = now.shards().get(random.nextInt(now.shards().size())).name();
        String other = now.shards().get(random.nextInt(now.shards().size())).name();
        List<Integer> partitions = now.shardMap().partitionsOf(one);
        if (one.equals(other)) {
            return now.with(shard("shard-" + now.version()));
        }
        return partitions.isEmpty()
                ? now.without(one)
                : now.afterMove(partitions.subList(0, 1 + random.nextInt(partitions.size())), one, other);
    }

    private static ShardConfig shard(String name) {
        return new ShardConfig(name, List.of());
    }
}
