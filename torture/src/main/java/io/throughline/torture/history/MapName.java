package io.throughline.torture.history;

import java.util.Locale;

/** The maps of the tortured grid. They use different SQL, so a run covers all of them. */
public enum MapName {
    /** Has the default settings. */
    KV,
    /** Has {@code entry-ttl: row} and {@code whole-map-calls: stored}. */
    TIMED,
    /** Stands in front of a user's own table. Its formats are the same in every run. */
    ORDERS,
    /** Is declared only by a pattern, so its table has the column {@code map}. */
    CARTS;

    /** The name of the map. A map with a table of ours has it in the schema of that name. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
