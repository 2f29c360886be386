package io.throughline.client;

import io.throughline.client.EvictionQueue.Eviction;
import io.throughline.client.EvictionQueue.MapKey;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.Evictor.Way;
import io.throughline.mapstore.internal.EvictionOutcome;
import io.throughline.mapstore.internal.RowChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells the cache that rows have changed. A key stays in the overlay until its eviction has been answered, because what the owner had under
 * way before may still put the older value into memory.
 *
 * <p>Each member has its own queue, and one round of messages under way. The keys that come meanwhile share the next round, so a frozen
 * member costs the others nothing, and finds little in its socket when it resumes. A periodic sweep resends what has failed, and follows
 * partitions to their new owners. So no key has a timer or, while no member can be reached, an invocation.
 *
 * <p><b>Invariant.</b> A write joins only an eviction that will be sent after it. One that has been sent may have run before the write.
 * A query cache never expires, so no eviction is just dropped: it is answered, passed to {@link PartitionEvictions}, or reported as lost.
 *
 * <p>Thread-safe. Nothing is sent or completed while the lock is held.
 */
final class Invalidations {

    /** The most unanswered evictions of one member. For a further key, its whole partition is evicted. */
    static final int MOST = 10_000;

    /** The most calls under way to a member that takes single evictions. Each of them can wait for a stalled backup. */
    private static final int MOST_SINGLE_CALLS = 256;

    private static final Duration BETWEEN_SWEEPS = Duration.ofMillis(200);

    /** After its first failure, an eviction waits only for the next sweep. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** For how long {@link #close} waits for members that answer nothing, first for keys and then for partitions. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PartitionEvictions partitions;
    private final Notices notices;
    private final LostEvictions lost;
    private final Evictor evictor;
    private final Overlay overlay;
    private final ScheduledExecutorService timer;
    private final PeriodicTask sweeps = new PeriodicTask("tells the members of direct writes");

    /** The keys whose owner is not known wait under null. */
    private final Map<@Nullable UUID, EvictionQueue> queues = new HashMap<>();

    private boolean sendingIsDue;
    private boolean sweepIsDue;
    private volatile boolean closed;

    Invalidations(Evictor evictor, Overlay overlay, ScheduledExecutorService timer, LostEvictions lost) {
        this.partitions = new PartitionEvictions(evictor, overlay, lost);
        this.notices = new Notices(evictor, lost);
        this.lost = lost;
        this.evictor = evictor;
        this.overlay = overlay;
        this.timer = timer;
    }

    /**
     * From now on this client reads the key from its shard. The result completes when the cache has been told, or will be told
     * only of the partition. Callers may share it, so they must not complete or cancel it.
     */
    CompletableFuture<Void> of(String map, Object key) {
        return of(map, key, null);
    }

    /** Also tells the map's listeners of a change, and then completes only when its {@linkplain Notices notice} has been answered. */
    CompletableFuture<Void> of(String map, Object key, @Nullable RowChange change) {
        return of(map, key, change, true);
    }

    /** @param overlays false if this client need not read the key from its shard */
    CompletableFuture<Void> of(String map, Object key, @Nullable RowChange change, boolean overlays) {
        int partition = dropNearCopyAndLocate(map, key);
        CompletableFuture<Void> told = enqueue(new MapKey(map, key), partition, change, overlays);
        if (closed) {
            lost.report(map, LostEvictions.CLOSED);
        }
        return told;
    }

    /** The write has been made, so its caller must not fail because Hazelcast has been shut down. */
    private int dropNearCopyAndLocate(String map, Object key) {
        try {
            evictor.dropNearCopy(map, key);
            return evictor.partitionOf(key);
        } catch (RuntimeException shutDown) {
            return -1;
        }
    }

    private synchronized CompletableFuture<Void> enqueue(
            MapKey key, int partition, @Nullable RowChange change, boolean overlays) {
        long now = System.nanoTime();
        UUID owner = evictor.ownerOf(partition);
        EvictionQueue queue = queueOf(owner);
        Eviction earlier = queue.waitingFor(key);
        if (earlier != null && earlier.canServeWriteOf(now)) {
            hold(earlier, change);
            overlayIf(overlays, earlier);
            return earlier.told;
        }
        Eviction eviction = new Eviction(key, partition, now);
        hold(eviction, change);
        if (earlier == null && queue.size() >= MOST) {
            passToPartition(eviction);
            return CompletableFuture.completedFuture(null);
        }
        overlayIf(overlays, eviction);
        queue.add(eviction);
        sweepSoon();
        // Another thread sends, so that the other keys of the caller's batch can join the message.
        if (!sendingIsDue && roomOf(queue, evictor.wayTo(owner)) > 0) {
            sendingIsDue = later(Duration.ZERO, this::sendWaiting);
        }
        return eviction.told;
    }

    private void overlayIf(boolean wanted, Eviction eviction) {
        if (wanted && !eviction.inOverlay) {
            MapKey key = eviction.key;
            eviction.inOverlay = true;
            overlay.evictionBegins(key.map(), key.key());
            Stages.whenDone(eviction.told, (done, never) -> overlay.evictionEnds(key.map(), key.key()));
        }
    }

    private void hold(Eviction eviction, @Nullable RowChange change) {
        if (change != null && eviction.partition >= 0) {
            notices.hold(eviction.key.map(), change, eviction.changes);
        }
    }

    /** Tells whether a bulk load should wait for its notices, so that none is lost. */
    boolean areListenersBehind() {
        return notices.areBehind();
    }

    /** Evicts one key at once, for a call that must not ask the cache before that. It is not sent again. */
    CompletableFuture<Boolean> evict(String map, Object key) {
        return Stages.started(() -> evictor.evict(map, key));
    }

    private EvictionQueue queueOf(@Nullable UUID owner) {
        return queues.computeIfAbsent(owner, first -> new EvictionQueue());
    }

    /** Returns how many evictions the member may be sent now. */
    private static int roomOf(EvictionQueue queue, Way way) {
        return switch (way) {
            case TOGETHER -> queue.messages == 0 ? Evictor.MOST_KEYS : 0;
            case SINGLY -> MOST_SINGLE_CALLS - queue.singleCalls;
            case NONE -> 0;
        };
    }

    private void sendWaiting() {
        List<Runnable> calls = new ArrayList<>();
        synchronized (this) {
            sendingIsDue = false;
            queues.forEach((owner, queue) -> calls.addAll(takeCalls(owner, queue)));
        }
        calls.forEach(Runnable::run);
    }

    private List<Runnable> takeCalls(@Nullable UUID owner, EvictionQueue queue) {
        Way way = evictor.wayTo(owner);
        List<Eviction> taken = queue.take(roomOf(queue, way));
        List<Runnable> calls = new ArrayList<>();
        if (owner != null && way == Way.TOGETHER) {
            taken.stream()
                    .collect(Collectors.groupingBy(eviction -> eviction.key.map()))
                    .forEach((map, ofMap) -> calls.add(() -> sendTogether(owner, map, queue, ofMap)));
            queue.messages += calls.size();
        } else {
            taken.forEach(eviction -> calls.add(() -> sendAlone(queue, eviction)));
            queue.singleCalls += calls.size();
        }
        return calls;
    }

    private void sendTogether(UUID owner, String map, EvictionQueue queue, List<Eviction> evictions) {
        List<Object> keys =
                evictions.stream().map(eviction -> eviction.key.key()).toList();
        Stages.whenDone(
                Stages.started(() -> evictor.evictAll(owner, map, keys)),
                (outcomes, failure) -> answered(
                        queue,
                        Way.TOGETHER,
                        evictions,
                        failure == null ? outcomes : Collections.nCopies(keys.size(), outcomeOf(map, failure))));
    }

    private void sendAlone(EvictionQueue queue, Eviction eviction) {
        Stages.whenDone(
                evict(eviction.key.map(), eviction.key.key()),
                (heard, failure) -> answered(
                        queue,
                        Way.SINGLY,
                        List.of(eviction),
                        List.of(
                                failure == null && heard
                                        ? EvictionOutcome.HEARD
                                        : outcomeOf(eviction.key.map(), failure))));
    }

    /** A denial would be repeated, so it ends the eviction. */
    private EvictionOutcome outcomeOf(String map, @Nullable Throwable failure) {
        if (failure != null && MemberAnswer.of(failure).isDenial()) {
            lost.report(map, LostEvictions.DENIED);
            return EvictionOutcome.DONE;
        }
        return failure == null ? EvictionOutcome.DONE : EvictionOutcome.FAILED;
    }

    private void answered(EvictionQueue queue, Way way, List<Eviction> evictions, List<EvictionOutcome> outcomes) {
        List<Eviction> done = new ArrayList<>();
        synchronized (this) {
            long now = System.nanoTime();
            if (way == Way.TOGETHER) {
                queue.messages--;
            } else {
                queue.singleCalls--;
            }
            for (int index = 0; index < evictions.size(); index++) {
                Eviction eviction = evictions.get(index);
                // A former owner's answer does not count, because the new owner may have a copy.
                if (queue.answered(eviction)) {
                    switch (outcomes.get(index)) {
                        case DONE -> {
                            notices.release(eviction.changes);
                            done.add(eviction);
                        }
                        case HEARD -> {
                            if (eviction.changes.isEmpty()) {
                                done.add(eviction);
                            } else {
                                notices.add(eviction.key.map(), eviction.partition, eviction.changes, eviction.told);
                            }
                        }
                        case WAITING -> queue.add(eviction);
                        case FAILED -> queue.pause(eviction, eviction.hasFailed ? now + PAUSE_NANOS : now);
                    }
                }
            }
            if (!sendingIsDue && queue.hasWaiting()) {
                sendingIsDue = later(Duration.ZERO, this::sendWaiting);
            }
        }
        end(done);
        if (outcomes.contains(EvictionOutcome.HEARD)) {
            notices.send();
        }
    }

    /** Waits for as long as members answer, and reports what is left. The timer has been shut down, so the caller's thread sweeps. */
    void close() {
        sweepWhileAnswered();
        List<Eviction> left = new ArrayList<>();
        synchronized (this) {
            closed = true;
            queues.values().forEach(queue -> left.addAll(queue.remove(eviction -> true, System.nanoTime())));
            left.forEach(this::passToPartition);
        }
        end(left);
        sweepWhileAnswered();
        partitions.close();
        notices.close();
    }

    private void sweepWhileAnswered() {
        int fewest = Integer.MAX_VALUE;
        long end = 0;
        for (int open = unanswered(); open > 0 && evictor.wayTo(null) != Way.NONE; open = unanswered()) {
            sweep();
            if (open < fewest) {
                fewest = open;
                end = System.nanoTime() + SILENCE_NANOS;
            }
            if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                return;
            }
            LockSupport.parkNanos(Timeouts.SWEEP.toNanos());
        }
    }

    private synchronized int unanswered() {
        return partitions.size()
                + notices.size()
                + queues.values().stream().mapToInt(EvictionQueue::size).sum();
    }

    /** Nobody has said whether the map has listeners, so the changes are sent. */
    private void passToPartition(Eviction eviction) {
        notices.add(eviction.key.map(), eviction.partition, eviction.changes, null);
        if (!eviction.told.isDone()) {
            partitions.add(eviction.key.map(), eviction.key.key(), eviction.partition);
        }
    }

    private void sweepSoon() {
        sweepIsDue = sweepIsDue || later(BETWEEN_SWEEPS, this::sweep);
    }

    /** Also moves evictions that have been sent, because a call to a frozen member hangs long after the others have replaced it. */
    private void sweep() {
        List<Eviction> givenUp = new ArrayList<>();
        synchronized (this) {
            long now = System.nanoTime();
            queues.values().removeIf(EvictionQueue::isIdle);
            sweepIsDue =
                    (!queues.isEmpty() || partitions.size() + notices.size() > 0) && later(BETWEEN_SWEEPS, this::sweep);
            List<Eviction> removed = new ArrayList<>();
            queues.forEach((owner, queue) -> removed.addAll(
                    queue.remove(eviction -> eviction.isOver(now) || !Objects.equals(owner, ownerOf(eviction)), now)));
            for (Eviction eviction : removed) {
                EvictionQueue queue = queueOf(ownerOf(eviction));
                if (eviction.isOver(now) || queue.size() >= MOST) {
                    passToPartition(eviction);
                    givenUp.add(eviction);
                } else {
                    queue.add(eviction);
                }
            }
        }
        end(givenUp);
        sendWaiting();
        partitions.send();
        notices.send();
    }

    private @Nullable UUID ownerOf(Eviction eviction) {
        return evictor.ownerOf(eviction.partition);
    }

    private static void end(List<Eviction> evictions) {
        evictions.forEach(eviction -> eviction.told.complete(null));
    }

    /** Returns false if this client has been closed. */
    private boolean later(Duration delay, Runnable task) {
        try {
            var unused = timer.schedule(sweeps.around(task), delay.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }
}
