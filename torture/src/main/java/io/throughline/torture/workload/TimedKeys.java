package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The keys of the map {@link MapName#TIMED}, and the calls on them. A key is busy for its first seconds and is then visited only now
 * and then, so that its entry has time to end and to leave memory.
 */
final class TimedKeys {

    /** Every key of the map begins with this. */
    private static final String PREFIX = "timed-";

    private static final long GENERATION_NANOS = 4_000_000_000L;
    private static final int GENERATIONS_IN_USE = 4;

    /** Some entries end while they are in memory, some after they have left it, and some outlast the run. */
    private static final List<Long> TTL_MILLIS = List.of(100L, 400L, 1_000L, 2_500L, 7_000L, 86_400_000L);

    private static final List<Call> WHOLE_MAP_CALLS =
            List.of(Call.SIZE, Call.SIZE, Call.ENTRY_SET, Call.ENTRY_SET, Call.QUERY, Call.QUERY, Call.ITERATOR);

    private TimedKeys() {}

    /** @param now ns since the run began */
    static String key(String prefix, int slot, long now, Random random) {
        int age = random.nextBoolean() ? 0 : random.nextInt(GENERATIONS_IN_USE);
        return key(prefix, Math.max(0, now / GENERATION_NANOS - age), slot);
    }

    private static String key(String prefix, long generation, int slot) {
        return prefix + "-" + generation + "-" + slot;
    }

    static Request singleCall(String key, Random random, Supplier<String> fresh) {
        int dice = random.nextInt(100);
        long ttl = TTL_MILLIS.get(random.nextInt(TTL_MILLIS.size()));
        Action action;
        if (dice < 60) {
            action = new Action.Get(null);
        } else if (dice < 78) {
            action = new Action.Put(fresh.get(), ttl);
        } else if (dice < 86) {
            action = new Action.Put(fresh.get());
        } else if (dice < 96) {
            action = new Action.ReplaceIfSame(null, fresh.get(), false, ttl);
        } else {
            action = new Action.Remove();
        }
        return Request.single(key, action);
    }

    /**
     * The history keeps what the call returns for this key's generation and the three before it. It knows all other keys only from
     * the count, because an operation for every key would fill the heap in a long run.
     */
    static Request wholeMapCall(String key, Random random) {
        Call call = WHOLE_MAP_CALLS.get(random.nextInt(WHOLE_MAP_CALLS.size()));
        Map<String, Action> actions = new HashMap<>();
        if (call != Call.QUERY) {
            actions.put(PREFIX, new Action.Count(0));
        }
        if (call != Call.SIZE) {
            long newest = Long.parseLong(key.substring(PREFIX.length(), key.lastIndexOf('-')));
            for (long generation = Math.max(0, newest - GENERATIONS_IN_USE + 1); generation <= newest; generation++) {
                for (int slot = 0; slot < Workload.SLOTS; slot++) {
                    actions.put(key(Workload.TIMED.prefix(), generation, slot), new Action.Get(null));
                }
            }
        }
        return new Request(call, actions);
    }
}
