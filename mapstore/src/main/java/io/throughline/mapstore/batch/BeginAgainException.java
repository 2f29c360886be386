package io.throughline.mapstore.batch;

/**
 * A write that its lane's own thread waited for has to wait elsewhere: on a side lane, or for room. Its store is to begin again on a thread
 * where it may wait, and must not end with this.
 */
public final class BeginAgainException extends RuntimeException {

    public BeginAgainException() {
        super("the store has to begin again on a thread of its own", null, false, false);
    }
}
