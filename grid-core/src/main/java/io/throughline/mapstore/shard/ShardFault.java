package io.throughline.mapstore.shard;

/**
 * Something on a shard's primary that keeps writes from being acknowledged, or from being safe.
 *
 * @param check the word by which {@code doctor} reports it
 * @param text what is wrong and what follows from it
 */
public record ShardFault(Effect effect, String check, String text) {

    /** What becomes of a write. */
    public enum Effect {
        /** It is refused, or it waits. */
        NOT_TAKEN,
        /** It is acknowledged although it can be lost, because {@code write.on-degraded} is {@code warn}. */
        UNSAFE,
        /** It is acknowledged and safe, but it takes longer. */
        SLOW
    }
}
