package io.throughline.torture.nemesis;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A point that some scripts reach, and for which a fault waits. Thread-safe. */
final class Cue {

    private final CountDownLatch missing;

    Cue(int scripts) {
        this.missing = new CountDownLatch(scripts);
    }

    void reach() {
        missing.countDown();
    }

    boolean isReached() {
        return missing.getCount() == 0;
    }

    /** Gives up after this time, because a second fault may hold the scripts up until the waiting thread heals it. */
    void await(Duration patience) {
        try {
            var unused = missing.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
