package io.throughline.mapstore.feature.expiry;

import io.throughline.mapstore.table.Table.Ends.Waiting;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which expired rows the purge leaves alone, because a member starts before its application. The application may still set their
 * map up, and add the listener that is to hear of them. Waiting costs only space, because reads leave out expired rows themselves.
 *
 * <p>Only rows that were written before this member first used their map wait. Later ones come from a running application, and end as in
 * Hazelcast whether it listens or not. Thread-safe.
 */
final class AwaitedMaps {

    private static final Logger log = LoggerFactory.getLogger(AwaitedMaps.class);

    /** How far an application has come with a map, and how long its rows wait from then on. */
    enum Stage {
        UNOPENED(Duration.ofHours(1)),
        OPENED(Duration.ofMinutes(2)),
        /** An application may add several listeners, one after the other. */
        HEARD(Duration.ofSeconds(1));

        private final Duration patience;

        Stage(Duration patience) {
            this.patience = patience;
        }
    }

    /** Nothing waits when the member has run for this long. */
    private static final Duration AFTER_START = Stage.UNOPENED.patience;

    /** Members that never run for an hour would otherwise keep the rows of an abandoned map for ever. */
    private static final Duration AFTER_END = Duration.ofDays(7);

    /** The shard counts a row's age a little later than the member does, and a map's first write must not pass for an earlier one. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    private record Seen(Stage stage, long since) {}

    private final Function<String, Stage> stages;
    private final LongSupplier nanos;
    private final long start;
    private final Map<String, Long> firstUsed = new ConcurrentHashMap<>();
    private final Map<String, Seen> waiting = new ConcurrentHashMap<>();
    private final Set<String> released = ConcurrentHashMap.newKeySet();

    AwaitedMaps(Function<String, Stage> stages, LongSupplier nanos) {
        this.stages = stages;
        this.nanos = nanos;
        this.start = nanos.getAsLong();
    }

    /** Notes that this member has created a map. */
    void used(String map) {
        if (!isOver()) {
            firstUsed.putIfAbsent(map, nanos.getAsLong());
        }
    }

    /** Tells whether an application may still come and give a map its settings. */
    boolean isUnopened(String map) {
        return !isOver() && stages.apply(map) == Stage.UNOPENED;
    }

    /**
     * Notes the maps of the rows that a search has found. Returns false if the search must be repeated, because it has not left out the
     * waiting rows of one of them.
     */
    boolean accepts(Collection<String> found, Waiting leftOut) {
        if (isOver()) {
            return true;
        }
        boolean accepted = true;
        for (String map : found) {
            if (!released.contains(map) && !leftOut.ages().containsKey(map)) {
                waiting.computeIfAbsent(map, name -> new Seen(stageOf(name), nanos.getAsLong()));
                accepted = false;
            }
        }
        return accepted;
    }

    /** Returns the rows that the next search is to leave out. */
    synchronized Waiting waiting() {
        if (isOver()) {
            end();
        }
        Map<String, Duration> ages = new HashMap<>();
        waiting.forEach((map, seen) -> {
            Stage stage = stageOf(map);
            if (stage == seen.stage() && since(seen.since()).compareTo(stage.patience) >= 0) {
                released.add(map);
                waiting.remove(map);
                return;
            }
            if (stage != seen.stage()) {
                waiting.put(map, new Seen(stage, nanos.getAsLong()));
            }
            Long used = firstUsed.get(map);
            ages.put(map, used == null ? Duration.ZERO : since(used).plus(MARGIN));
        });
        return new Waiting(ages, AFTER_END);
    }

    /** A {@code grid-member} opens its declared caches itself, so only a use shows that their application has come. */
    private Stage stageOf(String map) {
        Stage stage = stages.apply(map);
        return stage == Stage.OPENED && !firstUsed.containsKey(map) ? Stage.UNOPENED : stage;
    }

    private void end() {
        if (!waiting.isEmpty()) {
            log.info(
                    "No listener has come for {} maps in the hour since the start, so their expired rows are now purged unheard. They include {}",
                    waiting.size(),
                    waiting.keySet().stream().sorted().limit(10).toList());
        }
        waiting.clear();
        released.clear();
        firstUsed.clear();
    }

    private boolean isOver() {
        return since(start).compareTo(AFTER_START) >= 0;
    }

    private Duration since(long time) {
        return Duration.ofNanos(nanos.getAsLong() - time);
    }
}
