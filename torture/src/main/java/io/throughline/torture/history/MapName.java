package io.throughline.torture.history;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The maps of the tortured grid. They use different SQL, so a run covers all of them. */
public enum MapName {
    /** Is a cache map whose rows can expire, as in a new grid. With {@code --keep-for}, they cannot. */
    KV,
    /** Has the settings of a new grid's map in every run, so its whole-map calls read the rows. */
    TIMED,
    /** Stands in front of a user's own table. Its values are JSON in every run, and its key has one column or two. */
    ORDERS,
    /** Is declared only by a pattern, so its table has the column {@code map}. */
    CARTS,
    /** Has an interceptor, which stores each value with a {@linkplain Masks mask}. */
    MASKED,
    /** Has {@code semantics: plain}, so an application's {@code evict} is a delete. */
    PLAIN,
    /** Never has a trigger or a Near Cache, so that its queued writes are combined in every run. */
    HOT,
    /** Is like {@link #HOT}, but has {@code semantics: plain}. */
    HOT_PLAIN,
    /** Is destroyed again and again while it is in use. */
    DESTROYED;

    /** The maps that can have a Near Cache for a whole run. {@code destroy} would replace it. */
    public static Set<MapName> nearCached() {
        return EnumSet.complementOf(EnumSet.of(HOT, HOT_PLAIN, DESTROYED));
    }

    /** The name of the map. A map with a table of ours has it in the schema of that name. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean hasHotKeys() {
        return this == HOT || this == HOT_PLAIN;
    }

    /** Whether this name in the history is that of a key of {@link #HOT} or {@link #HOT_PLAIN}. */
    public static boolean isHot(String key) {
        return key.startsWith(HOT.text() + "-");
    }
}
