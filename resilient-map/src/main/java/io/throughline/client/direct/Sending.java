package io.throughline.client.direct;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * How long a direct operation may take, its wait for a connection included, and whether it has been sent: one that the
 * cache has done meanwhile can be called off until then. Thread-safe.
 */
public final class Sending {

    private enum Phase {
        WAITING,
        SENT,
        CALLED_OFF
    }

    private final Duration timeout;
    private final LongSupplier nanoClock;
    private final long deadlineNanos;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.WAITING);
    private final boolean ofMany;
    private volatile long turnNanos;

    /** The time runs from here. */
    public Sending(Duration timeout) {
        this(timeout, false);
    }

    /** @param ofMany whether it is a write of a call with many keys. Such a call limits its own writes, so the queue's limit spares them. */
    public Sending(Duration timeout, boolean ofMany) {
        this(timeout, ofMany, System::nanoTime);
    }

    Sending(Duration timeout, boolean ofMany, LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.ofMany = ofMany;
        this.timeout = timeout;
        this.turnNanos = nanoClock.getAsLong();
        this.deadlineNanos = turnNanos + timeout.toNanos();
    }

    /** Returns the same limit for an operation that begins only now. */
    public Sending fromNow() {
        return new Sending(timeout, ofMany, nanoClock);
    }

    /** True where nothing of it has been sent; then nothing will be. */
    public boolean callOff() {
        return phase.compareAndSet(Phase.WAITING, Phase.CALLED_OFF) || phase.get() == Phase.CALLED_OFF;
    }

    boolean begin() {
        return phase.compareAndSet(Phase.WAITING, Phase.SENT) || phase.get() == Phase.SENT;
    }

    /** Returns when a write first had its turn. The time before that says nothing about its shard. */
    public long turnNanos() {
        return turnNanos;
    }

    void hasItsTurn(long nanos) {
        turnNanos = nanos;
    }

    boolean isOfMany() {
        return ofMany;
    }

    Duration timeout() {
        return timeout;
    }

    boolean late() {
        return nanosLeft() <= 0;
    }

    long nanosLeft() {
        return deadlineNanos - nanoClock.getAsLong();
    }
}
