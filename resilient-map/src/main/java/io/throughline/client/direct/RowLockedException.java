package io.throughline.client.direct;

/**
 * A direct read has met a locked table, and others wait behind it. It is to be run again where it may wait. Thrown once for each.
 */
public final class RowLockedException extends RuntimeException {

    RowLockedException() {
        super("its table is locked by another session. Try again", null, false, false);
    }
}
