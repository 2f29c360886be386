package io.throughline.mapstore.batch;

import java.time.Duration;

/**
 * @param queueLimit operations that may wait
 * @param batchLimit operations in one batch
 * @param batchesWaited under load the next batch fills for so many times as long as one usually takes ({@link Pacer})
 * @param closeTimeout how long closing waits for what is under way
 */
public record LaneLimits(int queueLimit, int batchLimit, int batchesWaited, Duration closeTimeout) {

    /** Of calls with many keys: so many may wait, and the rest of the queue is left to lone operations. */
    int queueLimitOfMany() {
        return (queueLimit + 1) / 2;
    }

    /** Of them, in one batch. */
    int mostOfMany() {
        return Math.min(batchLimit, queueLimitOfMany());
    }
}
