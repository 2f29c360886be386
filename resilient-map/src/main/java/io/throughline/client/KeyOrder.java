package io.throughline.client;

import io.throughline.client.SideBySide.Refusal;
import io.throughline.client.direct.DirectOperation;
import io.throughline.client.direct.DirectRead;
import io.throughline.mapstore.ErrorCode;
import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.hazelcast.access.LockOwner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one thread's calls on one key in order. A put goes through a member and a remove goes to the shard, so neither path can do that.
 *
 * <p><b>Invariant.</b> A call starts only when its thread's earlier writes of the key have ended, except for those of its own {@link Turn}.
 * Consecutive puts share a turn, so that they can share commits, and {@link ResilientPut} keeps their order. Consecutive removes share one
 * too, because their order makes no difference. No write waits for a read.
 *
 * <p>A turn ends before its callers learn their outcomes. So a thread that waits for each answer never waits here.
 *
 * <p>Thread-safe. Nothing is started or completed while a lock is held.
 */
final class KeyOrder {

    enum Kind {
        PUT,
        REMOVE,
        CONDITIONAL,
        /** A put of a call with many keys. Such a call may have any size, so the limit spares it. */
        ONE_OF_MANY
    }

    /** The key that a call concerns, its shard, and how to refuse the call. */
    record Target(String map, Object key, String shard, Refusal refusal) {

        static Target of(String map, DirectOperation write) {
            return new Target(map, write.key(), write.shard(), write::refused);
        }

        static Target of(String map, DirectRead read) {
            return new Target(map, read.key(), read.shard(), read::refused);
        }
    }

    /** A member stores no more writes of one key with one commit. */
    private static final int MOST_OF_A_TURN = 256;

    private record Name(LockOwner thread, String map, Object key) {}

    private final Map<Name, Line> lines = new ConcurrentHashMap<>();
    private final Map<String, AtomicInteger> waitingByShard = new ConcurrentHashMap<>();
    private final int limit;
    private final Duration cacheTimeout;
    private final Executor starter;

    /** @param starter starts the calls that have waited, because a write may end on a thread that must not call Hazelcast */
    KeyOrder(int limit, Duration cacheTimeout, Executor starter) {
        this.limit = limit;
        this.cacheTimeout = cacheTimeout;
        this.starter = starter;
    }

    /**
     * Starts a write now or in its turn. It must be called on the application's thread.
     *
     * @throws io.throughline.mapstore.RefusedException if too many calls wait already
     */
    <T> CompletableFuture<T> write(Target target, Kind kind, Function<Turn, CompletableFuture<T>> start) {
        Name name = new Name(LockOwner.current(), target.map(), target.key());
        Write<T> write = new Write<>(kind, start);
        Line busy = lines.get(name);
        if (busy == null || !busy.add(write, target)) {
            Line line = new Line(name, write);
            lines.put(name, line);
            write.start(line, Turn.atOnce());
        }
        return write.result;
    }

    /** Tells whether the calling thread has an unfinished write of the key. */
    boolean isWriting(String map, Object key) {
        return !lines.isEmpty() && lines.containsKey(new Name(LockOwner.current(), map, key));
    }

    /**
     * As {@link #write}, for a read.
     *
     * @param ofMany whether it belongs to a call with many keys, which the limit spares
     */
    <T> CompletableFuture<T> read(Target target, boolean ofMany, Supplier<CompletableFuture<T>> start) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable read = () ->
                Stages.whenDone(Stages.started(start), (answer, failure) -> Stages.complete(result, answer, failure));
        Line busy = lines.get(new Name(LockOwner.current(), target.map(), target.key()));
        if (busy == null || !busy.addRead(read, target, ofMany)) {
            read.run();
        }
        return result;
    }

    /** Waits, for at most this long, until all writes have ended and all reads have started. */
    void awaitIdle(Duration atMost) {
        Deadline end = Deadline.after(atMost);
        while ((!lines.isEmpty() || waitingByShard.values().stream().anyMatch(count -> count.get() > 0))
                && !end.hasPassed()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Counts one more waiting call, and returns the counter. */
    private AtomicInteger admit(Target target) {
        AtomicInteger waiting = waitingByShard.computeIfAbsent(target.shard(), first -> new AtomicInteger());
        if (waiting.incrementAndGet() > limit) {
            waiting.decrementAndGet();
            throw target.refusal()
                    .of(
                            ErrorCode.OVERLOADED,
                            limit + " calls of this client wait for earlier writes of their keys on " + target.shard()
                                    + " already, which is write.queue-limit",
                            "Slow down and try again.",
                            null);
        }
        return waiting;
    }

    private static final class Write<T> {

        private final Kind kind;
        private final Function<Turn, CompletableFuture<T>> start;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final List<Runnable> laterReads = new ArrayList<>();
        private @Nullable AtomicInteger countedIn;
        private boolean waitedForSlowMember;

        Write(Kind kind, Function<Turn, CompletableFuture<T>> start) {
            this.kind = kind;
            this.start = start;
        }

        boolean sharesTurnWith(Write<?> next) {
            return kind == next.kind && (kind == Kind.PUT || kind == Kind.REMOVE);
        }

        /** A read waits for the end of its turn, so further puts must not prolong that. */
        boolean leavesTurnOpen() {
            return kind == Kind.PUT && laterReads.isEmpty();
        }

        void start(Line line, Turn turn) {
            if (countedIn != null) {
                countedIn.decrementAndGet();
            }
            Stages.whenDone(Stages.started(() -> start.apply(turn)), (answer, failure) -> {
                line.ended(turn, failure != null);
                Stages.complete(result, answer, failure);
            });
        }
    }

    /** One thread's unfinished writes of one key. Once it has run empty, it takes no more. */
    private final class Line {

        private final Name name;
        private final Deque<Write<?>> waiting = new ArrayDeque<>(0);
        private List<Write<?>> current;
        private int unfinished = 1;
        private boolean shardIsFailing;

        /** The current turn, while further puts may join it: it began with several puts, none of them has failed, and no read waits for it. */
        private @Nullable Turn open;

        /** Whether a thread is starting puts of the open turn. They must be sent in order. */
        private boolean starting;

        Line(Name name, Write<?> first) {
            this.name = name;
            this.current = List.of(first);
        }

        boolean add(Write<?> write, Target target) {
            Turn joined;
            synchronized (this) {
                if (unfinished == 0) {
                    return false;
                }
                write.countedIn = write.kind == Kind.ONE_OF_MANY ? null : admit(target);
                waiting.add(write);
                joined = starting ? null : open;
                starting = true;
            }
            if (joined != null) {
                startJoining(joined);
            }
            return true;
        }

        /** Waiting puts join the running turn, or each put of a steady stream would first wait for a whole turn in the client. */
        private void startJoining(Turn turn) {
            for (Write<?> put = nextToJoin(turn); put != null; put = nextToJoin(turn)) {
                put.start(this, turn);
            }
        }

        /** A put that joins gets the turn's deadline, so most of that time must be left. The last put of a burst never joins. */
        private synchronized @Nullable Write<?> nextToJoin(Turn turn) {
            if (open != turn) {
                return null;
            }
            Iterator<Write<?>> next = waiting.iterator();
            starting = waiting.size() > 1
                    && next.next().leavesTurnOpen()
                    && next.next().kind == Kind.PUT
                    && current.size() < MOST_OF_A_TURN
                    && !turn.skipsMember()
                    && System.nanoTime() - turn.begunNanos() < cacheTimeout.toNanos() / 4;
            if (!starting) {
                return null;
            }
            unfinished++;
            current.add(waiting.getFirst());
            return waiting.removeFirst();
        }

        synchronized boolean addRead(Runnable read, Target target, boolean ofMany) {
            if (unfinished == 0) {
                return false;
            }
            AtomicInteger countedIn = ofMany ? new AtomicInteger(1) : admit(target);
            open = null;
            Write<?> earlier = waiting.isEmpty() ? current.get(0) : waiting.getLast();
            return earlier.laterReads.add(() -> {
                read.run();
                countedIn.decrementAndGet();
            });
        }

        void ended(Turn turn, boolean failed) {
            List<Runnable> starts = new ArrayList<>();
            synchronized (this) {
                // A quick failure, such as a violated constraint, says nothing about the next write.
                shardIsFailing =
                        failed && (shardIsFailing || System.nanoTime() - turn.begunNanos() >= cacheTimeout.toNanos());
                open = failed ? null : open;
                if (--unfinished > 0) {
                    return;
                }
                current.forEach(write -> starts.addAll(write.laterReads));
                if (waiting.isEmpty()) {
                    lines.remove(name, this);
                } else {
                    Turn next = turnAfter(turn);
                    current.forEach(write -> starts.add(() -> write.start(this, next)));
                    starts.add(() -> startJoining(next));
                    open = current.size() > 1 && current.stream().allMatch(Write::leavesTurnOpen) ? next : null;
                    starting = true;
                }
            }
            if (!starts.isEmpty()) {
                starter.execute(() -> name.thread().run(() -> starts.forEach(Runnable::run)));
            }
        }

        /** The writes that have waited through one timeout are spared their own. Later ones try the member again. */
        private Turn turnAfter(Turn ended) {
            if (ended.memberWasSlow()) {
                waiting.forEach(write -> write.waitedForSlowMember = true);
            }
            Write<?> first = waiting.removeFirst();
            current = new ArrayList<>(List.of(first));
            while (current.size() < MOST_OF_A_TURN && !waiting.isEmpty() && first.sharesTurnWith(waiting.getFirst())) {
                current.add(waiting.removeFirst());
            }
            // A fault can still swap the puts of a turn. The last put of a burst goes alone, so that its value stays.
            boolean endsBurst = waiting.isEmpty() || !first.sharesTurnWith(waiting.getFirst());
            if (first.kind == Kind.PUT && current.size() > 1 && endsBurst) {
                waiting.addFirst(current.remove(current.size() - 1));
            }
            unfinished = current.size();
            return Turn.afterWaiting(first.waitedForSlowMember, shardIsFailing);
        }
    }
}
