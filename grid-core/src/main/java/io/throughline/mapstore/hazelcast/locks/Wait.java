package io.throughline.mapstore.hazelcast.locks;

import io.throughline.mapstore.common.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call's wait for a lock. In an outage, a call of the map can take a minute, and a member does not give it up for an interrupt. So a
 * wait that can end early runs its steps on other threads, and leaves them behind when it ends.
 *
 * <p>Only the waiting thread calls {@link #run} and {@link #await}. Its steps may call the other methods.
 */
final class Wait {

    /** How long after its time a wait still accepts the grid's answer. This outlasts the replacement of a frozen member. */
    static final Duration GRACE = Duration.ofSeconds(5);

    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    private enum Ends {
        NEVER,
        BY_INTERRUPT,
        BY_TIME
    }

    private final Caller caller;
    private final Ends ends;
    private final Deadline time;
    private final Deadline lastAnswer;
    private volatile boolean abandoned;
    private volatile Holds.@Nullable Hold requested;

    private Wait(Caller caller, Ends ends, Duration time) {
        this.caller = caller;
        this.ends = ends;
        this.time = Deadline.after(time);
        this.lastAnswer = Deadline.after(time.plus(GRACE));
    }

    static Wait endless(Caller caller) {
        return new Wait(caller, Ends.NEVER, FOR_EVER);
    }

    static Wait untilInterrupted(Caller caller) {
        return new Wait(caller, Ends.BY_INTERRUPT, FOR_EVER);
    }

    static Wait atMost(Caller caller, long nanos) {
        return new Wait(caller, Ends.BY_TIME, Duration.ofNanos(Math.max(0, Math.min(nanos, FOR_EVER.toNanos()))));
    }

    Deadline time() {
        return time;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    /** A step names the hold that it asks for, before it asks, and null once it has been refused. */
    void requests(Holds.@Nullable Hold hold) {
        requested = hold;
    }

    /** Returns the hold that a step may have got. A step that asks later must see {@link #isAbandoned}. */
    Holds.@Nullable Hold abandon() {
        abandoned = true;
        return requested;
    }

    /** Runs a step that calls the grid. */
    <T> T run(Supplier<T> step) throws InterruptedException, TimeoutException {
        if (ends == Ends.NEVER) {
            return step.get();
        }
        if (!await(() -> caller.reserveStep(lastAnswer))) {
            throw new TimeoutException();
        }
        CompletableFuture<T> answer = caller.runStep(step);
        return await(() -> {
            try {
                return answer.get(lastAnswer.nanosLeft(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException failed) {
                throw failed.getCause() instanceof RuntimeException cause
                        ? cause
                        : new CompletionException(failed.getCause());
            }
        });
    }

    /** Something that an interrupt ends, and that can be begun again. */
    interface Blocking<T> {
        T get() throws InterruptedException, TimeoutException;
    }

    /** Keeps an interrupt for later, unless it ends this wait. */
    <T> T await(Blocking<T> blocking) throws InterruptedException, TimeoutException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return blocking.get();
                } catch (InterruptedException e) {
                    if (ends == Ends.BY_INTERRUPT) {
                        throw e;
                    }
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
