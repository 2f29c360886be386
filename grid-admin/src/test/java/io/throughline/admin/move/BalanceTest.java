package io.throughline.admin.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.throughline.mapstore.routing.ShardMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BalanceTest {

    private static final int PARTITIONS = 271;

    @Test
    void an_empty_grid_doubles_its_shards_in_two_moves() {
        List<String> before = PartitionSizes.ownersIn(ShardMap.initial(PARTITIONS, shards(2)));
        List<String> after = new Balance(shards(4), before, new long[PARTITIONS]).rebalanced();

        assertThat(shards(4))
                .allSatisfy(
                        shard -> assertThat(Collections.frequency(after, shard)).isBetween(67, 68));
        assertThat(moves(before, after)).hasSize(2);
    }

    @Test
    void any_grid_ends_balanced_and_a_second_run_does_nothing() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<String> shards = shards(2 + random.nextInt(7));
            List<String> before = random.ints(PARTITIONS, 0, 1 + random.nextInt(shards.size()))
                    .mapToObj(shards::get)
                    .toList();
            boolean skewed = seed % 3 == 0;
            long usual = random.nextInt(3) * 100_000_000L;
            long[] bytes = random.doubles(PARTITIONS)
                    .mapToLong(draw -> (long) (skewed ? 1e6 / draw : usual * (1 + draw / 10)))
                    .toArray();

            List<String> after = new Balance(shards, before, bytes).rebalanced();

            long[] loads = new long[shards.size()];
            IntStream.range(0, PARTITIONS)
                    .forEach(partition ->
                            loads[shards.indexOf(after.get(partition))] += bytes[partition] + Balance.EMPTY_BYTES);
            Arrays.sort(loads);
            double allowed = Math.max(
                    1.5 * (Arrays.stream(bytes).max().orElseThrow() + Balance.EMPTY_BYTES),
                    Balance.TOLERANCE * loads[loads.length - 1]);
            assertThat(loads[loads.length - 1] - loads[0]).as("seed %d", seed).isLessThanOrEqualTo((long) allowed);
            assertThat(new Balance(shards, after, bytes).rebalanced())
                    .as("seed %d", seed)
                    .isEqualTo(after);
            if (!skewed) {
                assertThat(moves(before, after)).as("seed %d", seed).hasSizeLessThan(2 * shards.size());
            }
            List<String> drained = new Balance(shards, before, bytes).drained("s0", shards.subList(1, shards.size()));
            assertThat(drained).doesNotContain("s0");
            assertThat(moves(before, drained)).allMatch(move -> move.startsWith("s0"));
        }
    }

    private static List<String> shards(int count) {
        return IntStream.range(0, count).mapToObj(number -> "s" + number).toList();
    }

    private static List<String> moves(List<String> before, List<String> after) {
        return IntStream.range(0, PARTITIONS)
                .filter(partition -> !before.get(partition).equals(after.get(partition)))
                .mapToObj(partition -> before.get(partition) + " to " + after.get(partition))
                .distinct()
                .toList();
    }
}
