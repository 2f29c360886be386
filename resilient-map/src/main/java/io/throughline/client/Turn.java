package io.throughline.client;

import io.throughline.client.direct.Sending;
import org.jspecify.annotations.Nullable;

/** What the writes have in common that {@link KeyOrder} starts together. One thread starts them, in the order of their calls. */
final class Turn {

    private final long begunNanos = System.nanoTime();
    private final boolean hasWaited;
    private final boolean followsFailure;
    private volatile boolean skipsMember;
    private volatile boolean memberWasSlow;
    private @Nullable ResilientPut lastPut;

    private Turn(boolean hasWaited, boolean skipsMember, boolean followsFailure) {
        this.hasWaited = hasWaited;
        this.skipsMember = skipsMember || followsFailure;
        this.followsFailure = followsFailure;
    }

    static Turn atOnce() {
        return new Turn(false, false, false);
    }

    static Turn afterWaiting(boolean forSlowMember, boolean forFailingShard) {
        return new Turn(true, forSlowMember, forFailingShard);
    }

    long begunNanos() {
        return begunNanos;
    }

    boolean hasWaited() {
        return hasWaited;
    }

    /** Tells whether the writes must not wait for the key's member. */
    boolean skipsMember() {
        return skipsMember;
    }

    void skipMember() {
        skipsMember = true;
    }

    void memberTimedOut() {
        memberWasSlow = true;
    }

    boolean memberWasSlow() {
        return memberWasSlow;
    }

    /** A write's time begins with its turn. After a failure it counts from the call, or a dead shard would cost each write the full time. */
    Sending timeOf(Sending sinceCall) {
        return followsFailure ? sinceCall : sinceCall.fromNow();
    }

    /** Returns the put that was started before this one, or null for the first. */
    @Nullable
    ResilientPut append(ResilientPut put) {
        ResilientPut earlier = lastPut;
        lastPut = put;
        return earlier;
    }
}
