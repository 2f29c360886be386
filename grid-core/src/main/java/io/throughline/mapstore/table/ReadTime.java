package io.throughline.mapstore.table;

/**
 * When the value of a fill began to be read, in microseconds since 1970 on the shard's clock.
 *
 * @param earliest a time that the clock had certainly reached by then
 * @param reached a time that it has reached by now, unless it was set back. In that case, a later change could have an earlier time.
 */
public record ReadTime(long earliest, long reached) {

    /** No row takes a fill with this time. */
    public static final ReadTime UNKNOWN = new ReadTime(0, Long.MAX_VALUE);
}
