package io.throughline.torture.history;

/** The times that some calls give their entries, in ns. */
public final class OwnTimes {

    /** The max-idle time of {@link Call#SET_MAX_IDLE}. */
    public static final long MAX_IDLE = 4_000_000_000L;

    /** How long an entry of {@link Call#SET_LASTING} stays in memory. */
    public static final long LASTING = 30_000_000_000L;

    private OwnTimes() {}

    /** Whether this key's old value may stay in memory for {@link #LASTING} if its eviction fails. */
    public static boolean isLasting(String key) {
        return key.startsWith("lasting-");
    }
}
