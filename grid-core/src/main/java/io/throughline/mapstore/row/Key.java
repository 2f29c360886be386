package io.throughline.mapstore.row;

/**
 * A key that its {@link KeyType} has checked or has read from a row. It is immutable, and two keys are equal if they name the same row.
 *
 * <p>Keys of one type have an order, in which batches lock their rows. It must stay the same in all versions, or members would deadlock
 * during a rolling upgrade.
 */
public interface Key extends Comparable<Key> {

    /** Returns the key as the driver binds it. */
    Object column();

    /** Returns the key as an application gives it to Hazelcast. */
    Object toObject();

    /** Returns what {@link KeyType#print} gives for it. */
    String text();

    /** Returns a cheap estimate of its size in bytes, for the limits of a batch. */
    int estimatedBytes();

    /** Tells whether this is a {@link LongKey} that was read from the key's column. It names its row, but has no {@link #toObject}. */
    default boolean isOnlyDigest() {
        return false;
    }
}
