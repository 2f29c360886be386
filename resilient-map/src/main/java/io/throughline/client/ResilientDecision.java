package io.throughline.client;

import io.throughline.client.MemberBreakers.Permit;
import io.throughline.client.MemberBreakers.Work;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectOutcome;
import io.throughline.client.direct.Sending;
import io.throughline.client.direct.SentAttempt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * An operation that the shard does in any case: one with a condition, as what the cache holds may be behind, or a remove,
 * whose tombstone the cache can't write. Then the cache is told; while it answers in time, every client sees the outcome as
 * soon as this one does. Thread-safe.
 */
final class ResilientDecision {

    private final String map;
    private final DirectOperation operation;
    private final @Nullable SentAttempt attempt;
    private final Fallbacks fallbacks;
    private final Sending sinceCall;
    private final boolean readsOwnWrite;
    private final CompletableFuture<DirectOutcome> result = new CompletableFuture<>();

    /** @param attempt what was sent to a member before, and may still arrive */
    ResilientDecision(String map, DirectOperation operation, @Nullable SentAttempt attempt, Fallbacks fallbacks) {
        this(map, operation, attempt, fallbacks, new Sending(fallbacks.config().directTimeout()), true);
    }

    /**
     * A Spring cache's writes take no room in the queue from single calls, so they cannot have an eviction refused.
     *
     * @param readsOwnWrite false if this client may go on reading the key from its member, which costs the shard less
     */
    static ResilientDecision ofCache(
            String map, DirectOperation operation, Fallbacks fallbacks, boolean readsOwnWrite) {
        Sending ofMany = new Sending(fallbacks.config().directTimeout(), true);
        return new ResilientDecision(map, operation, null, fallbacks, ofMany, readsOwnWrite);
    }

    private ResilientDecision(
            String map,
            DirectOperation operation,
            @Nullable SentAttempt attempt,
            Fallbacks fallbacks,
            Sending sinceCall,
            boolean readsOwnWrite) {
        this.map = map;
        this.operation = operation;
        this.attempt = attempt;
        this.fallbacks = fallbacks;
        this.sinceCall = sinceCall;
        this.readsOwnWrite = readsOwnWrite;
    }

    CompletableFuture<DirectOutcome> start() {
        return startIn(Turn.atOnce());
    }

    CompletableFuture<DirectOutcome> startIn(Turn turn) {
        if (turn.hasWaited()) {
            operation.takeTurn(null);
        }
        Sending sending = turn.timeOf(sinceCall);
        Stages.whenDone(operation.start(attempt, sending), (outcome, failure) -> {
            if (failure != null) {
                if (!Fallbacks.wasNotLetIn(failure)) {
                    var unused = fallbacks.invalidations().of(map, operation.key(), operation.changeDespite(failure));
                }
                result.completeExceptionally(failure);
            } else if (outcome.applied()) {
                tellTheCache(turn, outcome, fallbacks.quick(sending.turnNanos()));
            } else {
                if (readsOwnWrite) {
                    fallbacks.overlay().add(map, operation.key());
                }
                result.complete(outcome);
            }
        });
        return result;
    }

    private void tellTheCache(Turn turn, DirectOutcome outcome, boolean shardWasQuick) {
        CompletableFuture<Void> told =
                fallbacks.invalidations().of(map, operation.key(), operation.change(), readsOwnWrite);
        Permit permit =
                turn.skipsMember() ? null : fallbacks.breakers().ask(operation.key(), operation.shard(), Work.WRITE);
        if (permit == null) {
            result.complete(outcome);
            return;
        }
        Future<?> timeout = fallbacks.after(fallbacks.config().cacheTimeout(), () -> {
            turn.memberTimedOut();
            if (result.complete(outcome)) {
                fallbacks.meters().timedOut();
                Permit.giveBack(permit, shardWasQuick);
            }
        });
        Stages.whenDone(told, (done, failure) -> {
            timeout.cancel(false);
            if (result.complete(outcome)) {
                permit.answered();
            }
        });
    }
}
