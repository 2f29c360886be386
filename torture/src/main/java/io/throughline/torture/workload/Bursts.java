package io.throughline.torture.workload;

import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.MapName;
import io.throughline.torture.history.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;

/**
 * A resilient client's concurrent calls on a few keys. Its removes always share commits, and its puts do whenever a fault makes them fall
 * back. A third of the calls go to one key, so that a batch has several writes of a key.
 */
final class Bursts {

    private static final int LONGEST = 24;

    /** One in so many puts to the user's table violates its constraint, which must harm no other row of the batch. */
    private static final int INVALID_EVERY = 40;

    private Bursts() {}

    /** @param anyKey a key whose name ends in its slot. The burst uses the keys of all slots. */
    static List<Request> draw(MapName map, String anyKey, Random random, Supplier<String> fresh) {
        String start = anyKey.substring(0, anyKey.lastIndexOf('-') + 1);
        int busiest = random.nextInt(Workload.SLOTS);
        List<Request> burst = new ArrayList<>();
        for (int left = 2 + random.nextInt(LONGEST - 1); left > 0; left--) {
            String key = start + (random.nextInt(3) == 0 ? busiest : random.nextInt(Workload.SLOTS));
            burst.add(new Request(map, Call.PIPELINED, Map.of(key, action(map, random, fresh))));
        }
        return burst;
    }

    private static Action action(MapName map, Random random, Supplier<String> fresh) {
        int dice = random.nextInt(100);
        if (dice < 30) {
            return new Action.Get(null);
        } else if (dice < 50) {
            return new Action.Remove();
        }
        boolean invalid = map == MapName.ORDERS && random.nextInt(INVALID_EVERY) == 0;
        return new Action.Put((invalid ? Action.Put.INVALID : "") + fresh.get());
    }
}
