package io.throughline.torture.format;

import io.throughline.mapstore.config.KeyFormat;
import io.throughline.mapstore.config.ValueFormat;
import java.util.List;
import java.util.Locale;

/** The {@code key-format} and the {@code value-format} of the tortured map. */
public record Formats(KeyFormat keys, ValueFormat values) {

    /** The numbers of key formats, value formats and {@code read.from} choices share no factor, so the seeds reach every combination. */
    public static Formats ofSeed(long seed) {
        return new Formats(pick(List.of(KeyFormat.values()), seed), pick(List.of(ValueFormat.values()), seed));
    }

    private static <T> T pick(List<T> all, long seed) {
        return all.get(Math.floorMod(seed, all.size()));
    }

    /** Tells whether the user's table has a key of two columns in a run with this key format. Otherwise its key is one {@code bigint}. */
    public static boolean hasCompositeOrders(KeyFormat keys) {
        return keys == KeyFormat.TEXT;
    }

    public String keyFormat() {
        return keys.name().toLowerCase(Locale.ROOT);
    }

    public String valueFormat() {
        return values.name().toLowerCase(Locale.ROOT);
    }

    /** Returns both as they stand in throughline.yaml. */
    @Override
    public String toString() {
        return "key-format: " + keyFormat() + ", value-format: " + valueFormat();
    }
}
