package io.throughline.torture.model.batches;

/** What may happen once in a search, beside the delay of any message. */
enum Fault {
    /** Another client writes a key, by an attempt or directly. */
    OTHER_WRITER,
    /** The shard's clock advances by 100 ms. */
    TICK,
    /** The connection breaks. A batch that has not run yet may still do so at any time. */
    LOST_ANSWER,
    NEW_TRIGGER,
    /** The shard's clock is far behind while it runs one batch, so it neither writes nor seals. */
    WRONG_CLOCK
}
