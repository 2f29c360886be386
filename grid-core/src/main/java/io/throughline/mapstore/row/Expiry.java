package io.throughline.mapstore.row;

/**
 * What a member's write does to the end of its row.
 *
 * @param ttlMillis the new time to live, or {@link TimeToLive#NONE}
 */
public record Expiry(Change change, long ttlMillis, long maxIdleMillis) {

    public Expiry(Change change, long ttlMillis) {
        this(change, ttlMillis, TimeToLive.NONE);
    }

    /** The expiry of a delete, and of a put without a time to live. */
    public static final Expiry NONE = new Expiry(Change.WITH_VALUE, TimeToLive.NONE);

    public static final Expiry KEPT = new Expiry(Change.KEPT, TimeToLive.NONE);
    public static final Expiry REACHED = new Expiry(Change.REACHED, TimeToLive.NONE);

    /** Returns a write of the same times that is {@link Change#UNHEARD}. */
    public Expiry unheard() {
        return new Expiry(Change.UNHEARD, ttlMillis, maxIdleMillis);
    }

    /** Which of the value and the end are written. */
    public enum Change {
        /** The write replaces both the value and the end. */
        WITH_VALUE,
        /** The same, and nobody needs to hear whether the old entry had expired. That saves a statement. */
        UNHEARD,
        /** The write replaces the value of an existing entry, which keeps its end. */
        KEPT,
        /** The write replaces the end of an existing entry, and has no value. */
        ALONE,
        /** The write removes the entry if it has expired, and has no value. */
        REACHED
    }
}
