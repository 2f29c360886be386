package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The keys of the two maps with hot keys, and the calls on them. Memory hides a wrong row until the entry leaves it, and the next write
 * repairs that row. So keys are hot for only two seconds, are sometimes evicted, and are visited again after they have expired.
 */
final class HotKeys {

    private static final long GENERATION_NANOS = 2_000_000_000L;
    private static final int GENERATIONS_IN_USE = 8;
    /** Half of the turns go to a generation's first group. The other groups keep more partitions busy, for migrations to meet. */
    private static final int GROUPS = 6;

    private static final int LONGEST_BURST = 24;

    private HotKeys() {}

    /** Registers and counters of the same generation share their partitions. */
    static String group(String prefix, long now, Random random) {
        int age = random.nextInt(5) == 0 ? random.nextInt(GENERATIONS_IN_USE) : 0;
        long generation = Math.max(0, now / GENERATION_NANOS - age);
        return prefix + "-" + (generation * GROUPS + (random.nextBoolean() ? 0 : random.nextInt(GROUPS)));
    }

    private static MapName mapOf(String group) {
        return group.startsWith(Workload.HOT_PLAIN_REGISTER.prefix()) ? MapName.HOT_PLAIN : MapName.HOT;
    }

    /** Returns two keys of one partition, and a third of another. */
    private static List<String> keys(String group) {
        List<String> keys = KeyGroups.keys(group, 2);
        keys.addAll(KeyGroups.keys(KeyGroups.neighbour(group), 1));
        return keys;
    }

    static void register(Hands hands, String group, Random random, Supplier<String> fresh) {
        if (random.nextInt(20) == 0) {
            hands.perform(Request.ofEach(Call.PUT_ALL, keys(group), () -> new Action.Put(fresh.get())));
        } else {
            turn(
                    hands,
                    group,
                    random,
                    () -> random.nextBoolean()
                            ? new Action.Put(fresh.get(), ttlMillis(random))
                            : new Action.Swap(null, fresh.get()));
        }
    }

    /** The times outlast every run, because a hot key is never absent. They differ, so that a row's end tells which write has set it. */
    private static long ttlMillis(Random random) {
        return random.nextInt(4) > 0 ? TimeUnit.DAYS.toMillis(10 + random.nextInt(100)) : Action.PERMANENT;
    }

    static void counter(Hands hands, String group, Random random) {
        turn(hands, group, random, () -> new Action.Increment(0));
    }

    static void read(Hands hands, String group) {
        hands.perform(Request.ofEach(Call.GET_ALL, keys(group), () -> new Action.Get(null)));
    }

    private static void turn(Hands hands, String group, Random random, Supplier<Action> write) {
        List<String> keys = keys(group);
        MapName map = mapOf(group);
        int dice = random.nextInt(100);
        if (dice < 10) {
            read(hands, group);
        } else if (dice < 18 && map == MapName.HOT) {
            // On a plain map, this would delete the entry.
            hands.perform(new Request(Call.EVICT, Map.of(keys.get(0), new Action.Keep())));
        } else {
            List<Request> burst = new ArrayList<>();
            for (int left = 2 + random.nextInt(LONGEST_BURST - 1); left > 0; left--) {
                String key = keys.get(random.nextInt(3) == 0 ? 0 : random.nextInt(keys.size()));
                Action action = random.nextInt(5) == 0 ? new Action.Get(null) : write.get();
                burst.add(new Request(map, Call.PIPELINED, Map.of(key, action)));
            }
            hands.pipeline(burst);
        }
    }
}
