package io.throughline.mapstore.hazelcast.lease;

/** What a member says of itself in its beats. A beat carries the position in this list, so new constants go to the end. */
enum Standing {
    /** It serves, and it stays. */
    SERVING,
    LEAVING,
    /** One of its partition threads hangs, so it asks to be replaced. */
    HUNG;

    /** A standing of a later release counts as the usual one. */
    static Standing of(int position) {
        return position >= 0 && position < values().length ? values()[position] : SERVING;
    }
}
