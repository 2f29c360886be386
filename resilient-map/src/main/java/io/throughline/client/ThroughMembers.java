package io.throughline.client;

import com.hazelcast.map.IMap;
import io.throughline.client.MemberAnswer.Kind;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectOutcome;
import io.throughline.client.direct.DirectRead;
import io.throughline.client.direct.SentAttempt;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.RefusedException;
import io.throughline.mapstore.UnknownOutcomeException;
import io.throughline.mapstore.attempt.AttemptEnvelope;
import io.throughline.mapstore.hazelcast.access.CacheReader;
import io.throughline.mapstore.hazelcast.access.CacheWriter;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the calls that a shard has turned back because their map has interceptors, which only members can run. Each method takes the
 * call as it was begun, and passes every other outcome on.
 *
 * <p>A write goes to its member as a new attempt with a long deadline. If that fails, the shard seals the attempt out and says whether the
 * row has taken it, so the outcome is as certain as after a fallback. Thread-safe.
 */
record ThroughMembers(
        IMap<Object, Object> map, CacheReader cache, CacheWriter writer, RowObjects objects, Fallbacks fallbacks) {

    private static final DirectOutcome APPLIED = new DirectOutcome(true, null);

    /** Other writers can meet a condition just after it has failed, but hardly so many times in a row. */
    private static final int TRIES = 30;

    private static final String WAY_OUT = "Try again when the key's member is well (docs/guides/interceptors.md).";

    <V> CompletableFuture<Reading<V>> get(CompletableFuture<Reading<V>> begun, DirectRead read) {
        return ifTurnedBack(
                begun,
                () -> ask(() -> cache.get(read.key()))
                        .exceptionally(failure -> {
                            MemberAnswer answer = MemberAnswer.of(failure);
                            throw answer.isDenial()
                                    ? answer.refusal(failure)
                                    : read.refused(ErrorCode.MAP_INTERCEPTED, story(failure), WAY_OUT, failure);
                        })
                        .thenCompose(value -> objects.<V, Reading<V>>fromRow(
                                value, object -> new Reading<>(object, ServedBy.CACHE))));
    }

    CompletableFuture<ServedBy> put(CompletableFuture<ServedBy> begun, DirectOperation put, Object key, Object value) {
        return ifTurnedBack(
                begun,
                () -> write(
                                put,
                                value,
                                envelope -> writer.set(key, envelope, put.ttlMillis())
                                        .thenApplyAsync(done -> APPLIED, Runnable::run))
                        .thenApply(applied -> ServedBy.CACHE));
    }

    /** @param expected the application's own object, or null if the key must be absent */
    CompletableFuture<DirectOutcome> decide(
            CompletableFuture<DirectOutcome> begun,
            DirectOperation operation,
            Object key,
            @Nullable Object expected,
            Object value) {
        return ifTurnedBack(
                begun,
                () -> write(
                        operation,
                        value,
                        envelope -> CompletableFuture.supplyAsync(
                                () -> decide(operation, key, expected, envelope), fallbacks.blockingCalls())));
    }

    private DirectOutcome decide(
            DirectOperation operation, Object key, @Nullable Object expected, AttemptEnvelope envelope) {
        // The row must decide, because memory may not have heard of a direct remove.
        fallbacks.invalidations().evict(map.getName(), operation.key()).join();
        long ttl = operation.ttlMillis() == 0 ? -1 : operation.ttlMillis(); // For Hazelcast, -1 is the map's own.
        for (int tries = 0; tries < TRIES; tries++) {
            boolean applied = expected == null
                    ? map.putIfAbsent(key, envelope, ttl, TimeUnit.MILLISECONDS) == null
                    : map.replace(key, expected, envelope);
            if (applied) {
                return APPLIED;
            }
            // Hazelcast's putIfAbsent returns the stored form, and its replace compares with that.
            Object current = cache.get(operation.key()).join();
            if (!Objects.deepEquals(
                    expected, objects.fromRow(current, object -> object).join())) {
                return new DirectOutcome(false, current);
            }
        }
        throw operation.refused(
                ErrorCode.MAP_INTERCEPTED,
                "the key reads as the expected value, but Hazelcast compares with the form that the interceptor has stored",
                "Use an entry processor.",
                null);
    }

    private CompletableFuture<DirectOutcome> write(
            DirectOperation operation, Object value, Function<AttemptEnvelope, CompletableFuture<DirectOutcome>> call) {
        SentAttempt attempt = operation.attempt(fallbacks.patienceWithMembers());
        UUID owner = fallbacks.breakers().ownerOf(operation.key());
        CompletableFuture<DirectOutcome> answer = ask(() ->
                call.apply(new AttemptEnvelope(attempt.attempt(), objects.rows().inAttempt(value))));
        return answer.handle((outcome, failure) -> failure)
                .thenCompose(failure -> failure == null
                        ? confirm(operation, attempt, owner, answer.join())
                        : settle(operation, attempt, failure));
    }

    /** If the owner dies, Hazelcast repeats a member's call on the next one, where the condition can fail on the call's own value. */
    private CompletableFuture<DirectOutcome> confirm(
            DirectOperation operation, SentAttempt attempt, UUID firstOwner, DirectOutcome outcome) {
        CompletableFuture<DirectOutcome> asAnswered = CompletableFuture.completedFuture(outcome);
        if (outcome.applied() || firstOwner.equals(fallbacks.breakers().ownerOf(operation.key()))) {
            return asAnswered;
        }
        return ifTurnedBack(
                new ResilientDecision(map.getName(), operation, attempt, fallbacks).start(), () -> asAnswered);
    }

    private CompletableFuture<DirectOutcome> settle(DirectOperation operation, SentAttempt attempt, Throwable failure) {
        MemberAnswer answer = MemberAnswer.of(failure);
        if (answer.kind() == Kind.REFUSED) {
            throw answer.refusal(failure);
        }
        if (answer.kind() == Kind.ALTERED) {
            throw new UnknownOutcomeException(answer.code(), answer.story(), failure);
        }
        CompletableFuture<DirectOutcome> atShard = new CompletableFuture<>();
        Stages.whenDone(
                new ResilientDecision(map.getName(), operation, attempt, fallbacks).start(),
                (outcome, direct) ->
                        Stages.complete(atShard, outcome, direct == null ? null : answer.keptThrough(direct)));
        return ifTurnedBack(
                atShard,
                () -> CompletableFuture.failedFuture(
                        answer.kind() == Kind.REFUSED_BY_THIS_MEMBER
                                ? answer.refusal(failure)
                                : operation.refused(ErrorCode.MAP_INTERCEPTED, story(failure), WAY_OUT, failure)));
    }

    private <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> call) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        pass(call, answer);
        return answer.orTimeout(fallbacks.patienceWithMembers().toMillis(), TimeUnit.MILLISECONDS);
    }

    private String story(Throwable failure) {
        return "the map has an interceptor, which only members can run, and the key's member "
                + (failure instanceof TimeoutException
                        ? "did not answer within "
                                + fallbacks.patienceWithMembers().toMillis() + " ms"
                        : "failed with " + failure);
    }

    private static <T> CompletableFuture<T> ifTurnedBack(
            CompletableFuture<T> begun, Supplier<CompletableFuture<T>> instead) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Stages.whenDone(begun, (answer, failure) -> {
            if (failure instanceof RefusedException refused && refused.code() == ErrorCode.MAP_INTERCEPTED) {
                pass(instead, result);
            } else {
                Stages.complete(result, answer, failure);
            }
        });
        return result;
    }

    private static <T> void pass(Supplier<CompletableFuture<T>> call, CompletableFuture<T> result) {
        try {
            Stages.whenDone(call.get(), (answer, failure) -> Stages.complete(result, answer, failure));
        } catch (RuntimeException notSent) {
            result.completeExceptionally(notSent);
        }
    }
}
