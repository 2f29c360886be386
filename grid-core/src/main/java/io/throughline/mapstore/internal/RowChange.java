package io.throughline.mapstore.internal;

import org.jspecify.annotations.Nullable;

/**
 * What a direct write has done to its row, as its client tells the key's owner.
 *
 * @param key in a form that Hazelcast takes
 * @param id that of the write, by which the owner publishes it only once
 * @param value the new value's column, as text or bytes. If a put has none, the owner takes the row's value.
 * @param oldValue the column that a replace has expected
 */
public record RowChange(
        Object key,
        long id,
        Kind kind,
        @Nullable Object value,
        @Nullable Object oldValue) {

    /** The place of a kind is its byte in a notice. */
    public enum Kind {
        ADDED,
        UPDATED,
        REMOVED,
        /** The write may have taken effect, or may be about to commit. */
        UNKNOWN
    }

    /** About what a change without values takes on the heap. */
    private static final int OVERHEAD_BYTES = 200;

    public RowChange withoutValues() {
        return new RowChange(key, id, kind, null, null);
    }

    /** Returns an estimate of its size, in which text counts by its characters. */
    public int bytes() {
        return OVERHEAD_BYTES + lengthOf(value) + lengthOf(oldValue);
    }

    private static int lengthOf(@Nullable Object column) {
        if (column instanceof byte[] bytes) {
            return bytes.length;
        }
        return column instanceof String text ? text.length() : 0;
    }
}
