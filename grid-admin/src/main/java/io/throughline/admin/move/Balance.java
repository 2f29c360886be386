package io.throughline.admin.move;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Chooses a shard for each partition, so that the shards have about the same bytes. It does no input or output. Not thread-safe. */
final class Balance {

    /** Each partition counts as this much larger, so a grid with few rows is balanced by the number of partitions. */
    static final long EMPTY_BYTES = 16 << 10;

    /** Shards that differ by less than this part of the average are not worth a move. */
    static final double TOLERANCE = 0.02;

    private final List<String> owners;
    private final long[] weights;
    private final List<Integer> largestFirst;
    private final Map<String, Long> loads = new LinkedHashMap<>();
    private final double average;
    private final double tolerance;

    /** @param owners the shard that has each partition now */
    Balance(List<String> shards, List<String> owners, long[] bytes) {
        this.owners = new ArrayList<>(owners);
        this.weights = Arrays.stream(bytes).map(size -> size + EMPTY_BYTES).toArray();
        this.largestFirst = IntStream.range(0, bytes.length)
                .boxed()
                .sorted(Comparator.comparingLong(partition -> -bytes[partition]))
                .toList();
        shards.forEach(shard -> loads.put(shard, 0L));
        largestFirst.forEach(partition -> loads.merge(owners.get(partition), weights[partition], Long::sum));
        this.average = (double) Arrays.stream(weights).sum() / shards.size();
        this.tolerance = TOLERANCE * Arrays.stream(bytes).sum() / shards.size();
    }

    /** Each step lowers the sum of the squared loads, so this ends. It ends only where no step is left, so a second run does nothing. */
    List<String> rebalanced() {
        boolean improved = true;
        while (improved) {
            improved = step();
        }
        return List.copyOf(owners);
    }

    private boolean step() {
        List<String> lightestFirst = loads.keySet().stream()
                .sorted(Comparator.comparingLong(this::load))
                .toList();
        String light = lightestFirst.get(0);
        for (int place = lightestFirst.size() - 1; place > 0; place--) {
            List<Integer> chosen = choose(lightestFirst.get(place), light);
            if (!chosen.isEmpty()) {
                chosen.forEach(partition -> give(partition, light));
                return true;
            }
        }
        return false;
    }

    /** Brings one of the two to the average, so that it needs no further move. */
    private List<Integer> choose(String heavy, String light) {
        long gap = load(heavy) - load(light);
        if (gap <= tolerance) {
            return List.of();
        }
        // A partition of nearly the gap's size would gain little, and could move back after a few writes.
        List<Integer> useful = partitionsOf(heavy).stream()
                .filter(partition -> 3 * weights[partition] <= 2 * gap)
                .toList();
        double wanted = Math.min(load(heavy) - average, average - load(light));
        List<Integer> chosen = new ArrayList<>();
        // It takes the same share of the large and the small ones, which evens out both the bytes and the number of
        // partitions.
        double share = wanted
                / Math.max(
                        1,
                        useful.stream()
                                .mapToDouble(partition -> weights[partition])
                                .sum());
        double owed = 0;
        for (int partition : useful) {
            owed += share * (double) weights[partition];
            if (weights[partition] / 2.0 <= owed) {
                chosen.add(partition);
                owed -= (double) weights[partition];
            }
        }
        return chosen.isEmpty() && !useful.isEmpty() ? List.of(useful.get(useful.size() - 1)) : chosen;
    }

    List<String> drained(String shard, List<String> others) {
        for (int partition : partitionsOf(shard)) {
            give(partition, Collections.min(others, Comparator.comparingLong(this::load)));
        }
        return List.copyOf(owners);
    }

    List<String> given(Collection<Integer> partitions, String receiver) {
        partitions.forEach(partition -> give(partition, receiver));
        return List.copyOf(owners);
    }

    private List<Integer> partitionsOf(String shard) {
        return largestFirst.stream()
                .filter(partition -> owners.get(partition).equals(shard))
                .toList();
    }

    private void give(int partition, String receiver) {
        loads.merge(owners.set(partition, receiver), -weights[partition], Long::sum);
        loads.merge(receiver, weights[partition], Long::sum);
    }

    private long load(String shard) {
        return loads.getOrDefault(shard, 0L);
    }
}
