package io.throughline.torture.history;

import io.throughline.torture.history.Whereabouts.Stay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Turns repeated looks at a table of partitions into stays. Between two looks, a partition counts as being in both places. Thread-safe. */
public final class Stays {

    /** The ends of time, which leave room to add margins. */
    public static final long ALWAYS = Long.MAX_VALUE / 2;

    private final List<Stay> over = new ArrayList<>();
    private final Map<Integer, Stay> current = new HashMap<>();
    private long lastAsked = -ALWAYS;

    /** @param places by partition, as they were at some moment between the two times */
    public synchronized void saw(List<String> places, long asked, long answered) {
        for (int partition = 0; partition < places.size(); partition++) {
            Stay before = current.get(partition);
            if (before == null || !before.place().equals(places.get(partition))) {
                current.put(partition, new Stay(partition, places.get(partition), lastAsked, ALWAYS));
                if (before != null) {
                    over.add(new Stay(partition, before.place(), before.from(), answered));
                }
            }
        }
        lastAsked = asked;
    }

    public synchronized List<Stay> all() {
        return Stream.concat(over.stream(), current.values().stream()).toList();
    }
}
