package io.throughline.mapstore.inventory;

import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.text.Forms;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A map, a queue or another of Hazelcast's data structures. Members of other releases read it as JSON, so its fields keep their names.
 *
 * @param entries how many are in memory, without backup copies
 * @param calls null if nobody counts them
 */
public record Structure(
        Kind kind,
        String name,
        Storage storage,
        long entries,
        @Nullable Calls calls) {

    private static final int LONGEST_SHOWN_NAME = 200;
    private static final Pattern HAZELCASTS = Pattern.compile(Forms.HAZELCASTS_MAPS + "|hz:|_hz_");

    /** The kinds of structure that can hold data. */
    public enum Kind {
        MAP("map"),
        QUEUE("queue"),
        LIST("list"),
        SET("set"),
        MULTIMAP("multimap"),
        REPLICATED_MAP("replicated map"),
        JCACHE("JCache cache"),
        RINGBUFFER("ringbuffer"),
        RELIABLE_TOPIC("reliable topic"),
        PN_COUNTER("PN counter"),
        CARDINALITY_ESTIMATOR("cardinality estimator"),
        SCHEDULED_EXECUTOR("scheduled executor"),
        DURABLE_EXECUTOR("durable executor");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        /** Such a structure counts as one entry, however many members have a replica. */
        boolean isOneValue() {
            return this == PN_COUNTER || this == CARDINALITY_ESTIMATOR;
        }
    }

    /** Where the data is kept. If members disagree, as they can during a rolling restart, the earlier constant counts. */
    public enum Storage {
        MEMORY,
        /** The application has given the structure a store. */
        OWN_STORE,
        CACHE,
        PLAIN;

        public static Storage of(GridMapConfig map) {
            return map.isPlain() ? PLAIN : CACHE;
        }
    }

    /**
     * The calls since the members started.
     *
     * @param hits the gets that found their entry in memory. They and the misses are counted only for stored maps and JCache.
     */
    public record Calls(long reads, long writes, long hits, long misses) {

        Calls plus(Calls other) {
            return new Calls(reads + other.reads, writes + other.writes, hits + other.hits, misses + other.misses);
        }
    }

    /** Structures of different kinds may have the same name. */
    public record Id(Kind kind, String name) {}

    /** Tells whether a name is one of Hazelcast's own. Libraries and applications begin names with two underscores too. */
    public static boolean isHazelcasts(String name) {
        return HAZELCASTS.matcher(name).lookingAt();
    }

    public Id id() {
        return new Id(kind, name);
    }

    /** Adds another partition's or member's part of the same structure. */
    public Structure plus(Structure part) {
        return new Structure(
                kind,
                name,
                storage.compareTo(part.storage) <= 0 ? storage : part.storage,
                kind.isOneValue() ? Math.max(entries, part.entries) : entries + part.entries,
                calls == null ? part.calls : part.calls == null ? calls : calls.plus(part.calls));
    }

    /** Describes it for a log or a terminal. Any client can choose a name, so control characters are replaced. */
    String describe() {
        String shown = name.length() > LONGEST_SHOWN_NAME ? name.substring(0, LONGEST_SHOWN_NAME) + "..." : name;
        String size = String.format(Locale.ROOT, " (%,d %s)", entries, entries == 1 ? "entry" : "entries");
        return kind.label() + " '" + shown.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?") + "'"
                + (kind.isOneValue() ? "" : size);
    }
}
