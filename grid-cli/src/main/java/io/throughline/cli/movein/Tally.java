package io.throughline.cli.movein;

import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.internal.Serialized;
import io.throughline.mapstore.row.KeyType;
import io.throughline.mapstore.row.RowOperation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts what one pass has done or found in a map, and keeps a few keys as examples. For one thread. */
public final class Tally {

    private static final int EXAMPLES = 10;

    /** What became of an entry in the copy, or how the comparison has found it. */
    public enum Kind {
        ADDED,
        OVERWRITTEN,
        DELETED,
        /** The grid has the same value and times. */
        EQUAL,
        /** The grid has another value or other times. */
        DIFFERENT,
        MISSING,
        ONLY_IN_GRID,
        /** The grid's map cannot hold the entry. */
        REFUSED,
        /** The entry has ended on one side, and is about to on the other. */
        EXPIRED;

        public boolean isDifference() {
            return this == DIFFERENT || this == MISSING || this == ONLY_IN_GRID || this == REFUSED;
        }
    }

    /** @param key as {@code ./grid get} takes it for a map of {@code any} */
    public record Example(Kind kind, String key, String reason) {}

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final List<Example> examples = new ArrayList<>();

    void add(Kind kind, Serialized key, String reason) {
        if (counts.merge(kind, 1L, Long::sum) <= EXAMPLES && kind.isDifference()) {
            examples.add(new Example(kind, KeyType.of(KeyFormat.ANY).print(key), reason));
        }
    }

    static String shown(Serialized key) {
        return RowOperation.shown(KeyType.of(KeyFormat.ANY).print(key));
    }

    public long count(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /** Is empty only if there is no difference. */
    public List<Example> examples() {
        return List.copyOf(examples);
    }
}
