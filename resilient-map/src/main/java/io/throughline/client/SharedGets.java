package io.throughline.client;

import io.throughline.client.ClientMeters.Operation;
import io.throughline.client.ManyReads.SingleGet;
import io.throughline.client.MemberBreakers.Permit;
import io.throughline.client.MemberBreakers.Work;
import io.throughline.client.direct.DirectRead;
import io.throughline.mapstore.hazelcast.access.MemberReader;
import io.throughline.mapstore.hazelcast.access.MemberReader.Found;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Lets the concurrent gets of one map share read messages. The first few gets for a member are sent by themselves. Further ones
 * go into a message, and those that arrive while it is under way share the next. No get waits for a timer or for a single get.
 *
 * <p><b>Invariants.</b> (1) A message reads only the member's memory, so no key waits for another's load, write or lock. (2) As in {@link
 * ManyReads}, a message only ever brings values, and every other key becomes a single get with the rest of its timeout. (3) A get waits only
 * behind older gets, so their message ends before its own timeout does.
 *
 * <p>Thread-safe.
 */
final class SharedGets<V> {

    /** So few gets would save less by sharing than they would lose by waiting. */
    static final int ALONE = 8;

    /** Memory answers at once, unless a partition thread is stuck. The keys of the other threads then wait this long. */
    private static final Duration MEMBER_PATIENCE = Duration.ofMillis(20);

    /** For this long no get shares a message after one that has not paid. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private record Get<V>(DirectRead read, long callerId, long begunNanos, CompletableFuture<Reading<V>> result) {}

    private final String map;
    private final @Nullable MemberReader reader;
    private final RowObjects objects;
    private final Fallbacks fallbacks;
    private final SingleGet<V> singleGet;
    private final Map<UUID, Line> lines = new ConcurrentHashMap<>();

    SharedGets(
            String map,
            @Nullable MemberReader reader,
            RowObjects objects,
            Fallbacks fallbacks,
            SingleGet<V> singleGet) {
        this.map = map;
        this.reader = reader;
        this.objects = objects;
        this.fallbacks = fallbacks;
        this.singleGet = singleGet;
    }

    CompletableFuture<Reading<V>> start(DirectRead read) {
        Line line = reader != null && fallbacks.overlay().trustsCache(map, read.key()) ? lineOf(reader, read) : null;
        return line == null ? singleGet.start(read, Duration.ZERO) : line.start(read);
    }

    private @Nullable Line lineOf(MemberReader messages, DirectRead read) {
        UUID owner = messages.ownerOf(read.partition());
        if (owner == null) {
            return null;
        }
        Line line = lines.get(owner);
        if (line != null || !messages.canAsk(owner)) {
            return line;
        }
        lines.keySet().removeIf(known -> !messages.canAsk(known)); // A restarted member has a new id.
        return lines.computeIfAbsent(owner, first -> new Line(messages, owner));
    }

    /** The gets for one member. Its memory answers them, so their shards make no difference. */
    private final class Line {

        private final MemberReader messages;
        private final UUID member;
        private List<Get<V>> waiting = new ArrayList<>();
        private int getsAlone;
        private int messagesUnderWay;
        private volatile long pausedUntilNanos = System.nanoTime();

        Line(MemberReader messages, UUID member) {
            this.messages = messages;
            this.member = member;
        }

        CompletableFuture<Reading<V>> start(DirectRead read) {
            long now = System.nanoTime();
            if (now - pausedUntilNanos < 0) {
                return singleGet.start(read, Duration.ZERO);
            }
            if (goesAlone()) {
                return startAlone(read);
            }
            Get<V> get = new Get<>(read, MemberReader.callerId(), now, new CompletableFuture<>());
            send(join(get));
            return get.result();
        }

        private CompletableFuture<Reading<V>> startAlone(DirectRead read) {
            try {
                CompletableFuture<Reading<V>> result = singleGet.start(read, Duration.ZERO);
                Stages.whenDone(result, (reading, failure) -> endedAlone());
                return result;
            } catch (RuntimeException notBegun) {
                endedAlone();
                throw notBegun;
            }
        }

        private synchronized boolean goesAlone() {
            if (messagesUnderWay > 0 || getsAlone == ALONE) {
                return false;
            }
            getsAlone++;
            return true;
        }

        private synchronized void endedAlone() {
            getsAlone--;
        }

        /** Returns the gets that are to be sent now. */
        private synchronized List<Get<V>> join(Get<V> get) {
            waiting.add(get);
            return messagesUnderWay == 0 || waiting.size() == MemberReader.MOST_KEYS ? takeWaiting() : List.of();
        }

        /** Returns the gets that are to be sent now. */
        private synchronized List<Get<V>> messageEnded() {
            messagesUnderWay--;
            return waiting.isEmpty() ? List.of() : takeWaiting();
        }

        private List<Get<V>> takeWaiting() {
            List<Get<V>> taken = waiting;
            waiting = new ArrayList<>();
            messagesUnderWay++;
            return taken;
        }

        private void send(List<Get<V>> gets) {
            if (gets.isEmpty()) {
                return;
            }
            long now = System.nanoTime();
            List<@Nullable Found> nothing = Collections.nCopies(gets.size(), null);
            Map<String, Permit> permits =
                    now - pausedUntilNanos < 0 || fallbacks.isClosed() ? Map.of() : permitsFor(gets);
            if (permits.isEmpty()) {
                take(gets, nothing, now);
                return;
            }
            CompletableFuture<List<@Nullable Found>> answer = new CompletableFuture<>();
            Stages.whenDone(answer, (values, never) -> {
                take(gets, values, now);
                permits.forEach((shard, permit) -> permit.answered(answeredOf(shard, gets, values)));
            });
            Duration timeLeft = fallbacks
                    .config()
                    .cacheTimeout()
                    .minusNanos(now - gets.get(0).begunNanos());
            Future<?> timer = fallbacks.after(timeLeft, () -> answer.complete(nothing));
            List<Object> keys = new ArrayList<>(gets.size());
            gets.forEach(get -> keys.add(get.read().key()));
            Stages.whenDone(messages.readMemory(member, keys, MEMBER_PATIENCE), (values, failure) -> {
                answer.complete(failure == null ? values : nothing);
                timer.cancel(false); // Only now, because a client that is closing waits for its timers.
            });
        }

        /** Returns a permit for each shard of the gets, or none if a breaker is open. */
        private Map<String, Permit> permitsFor(List<Get<V>> gets) {
            Map<String, Permit> permits = new HashMap<>();
            for (Get<V> get : gets) {
                if (permits.computeIfAbsent(
                                get.read().shard(),
                                shard -> fallbacks.breakers().askIfWell(member, shard, Work.READ))
                        == null) {
                    return Map.of();
                }
            }
            return permits;
        }

        /** Ends a message, and sends the next. */
        private void take(List<Get<V>> gets, List<@Nullable Found> values, long sentNanos) {
            long now = System.nanoTime();
            int unanswered = 0;
            for (int index = 0; index < gets.size(); index++) {
                if (values.get(index) == null) {
                    unanswered++;
                    getSingly(
                            gets.get(index),
                            Duration.ofNanos(now - gets.get(index).begunNanos()));
                }
            }
            boolean heldUp = unanswered > 0 && now - sentNanos >= MEMBER_PATIENCE.toNanos();
            if (heldUp || unanswered > gets.size() / 2) {
                pausedUntilNanos = now + PAUSE.toNanos();
            }
            send(messageEnded());
            if (unanswered < gets.size()) {
                objects.whereValuesMayBeRead()
                        .execute(() -> fallbacks.completions().together(() -> complete(gets, values)));
            }
        }
    }

    private int answeredOf(String shard, List<Get<V>> gets, List<@Nullable Found> values) {
        int answered = 0;
        for (int index = 0; index < gets.size(); index++) {
            if (values.get(index) != null && gets.get(index).read().shard().equals(shard)) {
                answered++;
            }
        }
        return answered;
    }

    private void getSingly(Get<V> get, Duration waited) {
        try {
            Stages.whenDone(
                    MemberReader.onBehalfOf(get.callerId(), () -> singleGet.start(get.read(), waited)),
                    (reading, failure) -> Stages.complete(get.result(), reading, failure));
        } catch (RuntimeException notBegun) {
            get.result().completeExceptionally(notBegun);
        }
    }

    private void complete(List<Get<V>> gets, List<@Nullable Found> values) {
        for (int index = 0; index < gets.size(); index++) {
            Found found = values.get(index);
            if (found != null) {
                complete(gets.get(index), found);
            }
        }
    }

    private void complete(Get<V> get, Found found) {
        try {
            Reading<V> reading = objects.fromMember(found.value());
            fallbacks.meters().done(Operation.GET, get.begunNanos(), ServedBy.CACHE, null);
            get.result().complete(reading);
        } catch (RuntimeException | Error unreadable) {
            fallbacks.meters().done(Operation.GET, get.begunNanos(), null, unreadable);
            get.result().completeExceptionally(unreadable);
        }
    }
}
