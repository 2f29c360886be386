package io.throughline.torture.history;

/** The times that some calls give their entries, in ns. */
public final class OwnTimes {

    /** The max-idle time of {@link Call#SET_MAX_IDLE}. */
    public static final long MAX_IDLE = 4_000_000_000L;

    private OwnTimes() {}
}
