package io.throughline.mapstore.internal;

/** What a member answers for one key of an eviction message. */
public enum EvictionOutcome {
    /** The copy is gone. */
    DONE,
    /** The copy is gone, and the map has listeners, so the client sends a notice of what it has written. */
    HEARD,
    /** The eviction waits for its turn or a lock. The client asks again at once, which starts no second one. */
    WAITING,
    /** The member does not own the key or cannot serve. The client looks for the owner again after a pause. */
    FAILED
}
