package io.throughline.mapstore.batch;

/** What became of sending a batch. */
enum SendResult {
    /** Nothing of it is left to be sent. */
    ENDED,
    /** Its writer's epoch had been raised, and the new one is known: it may be sent again at once. */
    EPOCH_RAISED,
    /** The shard has told what became of a {@link LostBatch}. What is left may be sent at once. */
    SETTLED,
    /** Its operations have a {@link Setback}, and belong on the {@link SideLanes}. */
    SET_BACK,
    FAILED
}
