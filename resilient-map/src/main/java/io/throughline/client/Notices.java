package io.throughline.client;

import io.throughline.mapstore.common.Deadline;
import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.Evictor.Way;
import io.throughline.mapstore.hazelcast.access.NoticeMessage;
import io.throughline.mapstore.internal.RowChange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Tells the owners what direct writes have done, so that listeners hear it. {@link Invalidations} passes a change on only if the answer to
 * its eviction says that the map has listeners, or if there is no answer.
 *
 * <p>Each map and partition has one notice under way, so changes arrive in their order. A notice is repeated until it is answered, and the
 * owner knows a repeated change by its id. Thread-safe. Nothing is sent or completed while the lock is held.
 */
final class Notices {

    /** Further changes are held without their values, and listeners get the row's. At twice this size, changes are dropped. */
    private static final long MOST_BYTES = 16 << 20;

    private static final int BYTES_OF_A_NOTICE = 1 << 20;
    private static final Duration PAUSE = Duration.ofMillis(200);

    private record Place(String map, int partition) {}

    /** @param told completes when this change needs no further notice */
    private record Waiting(RowChange change, @Nullable CompletableFuture<Void> told) {}

    private static final class Queue {
        private final Deque<Waiting> waiting = new ArrayDeque<>();
        private Deadline nextCall = Deadline.now();
        private @Nullable Call underWay;
    }

    private record Call(Place place, UUID owner, List<RowChange> changes) {}

    private final Evictor evictor;
    private final LostEvictions lost;
    private final Map<Place, Queue> queues = new HashMap<>();
    private final AtomicLong heldBytes = new AtomicLong();
    private volatile Deadline heardUntil = Deadline.now();
    private int size;

    Notices(Evictor evictor, LostEvictions lost) {
        this.evictor = evictor;
        this.lost = lost;
    }

    /** Adds as much of a change to a list as the heap allows. The list must later go to {@link #add} or {@link #release}. */
    void hold(String map, RowChange change, List<RowChange> changes) {
        long held = heldBytes.get();
        if (held >= 2 * MOST_BYTES) {
            if (!heardUntil.hasPassed() || size() > 0) {
                lost.report(map, LostEvictions.BACKLOG);
            }
            return;
        }
        RowChange kept = held < MOST_BYTES ? change : change.withoutValues();
        heldBytes.addAndGet(kept.bytes());
        changes.add(kept);
    }

    void release(List<RowChange> changes) {
        changes.forEach(change -> heldBytes.addAndGet(-change.bytes()));
    }

    /** Tells whether a map has listeners, and direct writes have lately come faster than their notices were answered. */
    boolean areBehind() {
        return heldBytes.get() > MOST_BYTES / 16 && !heardUntil.hasPassed();
    }

    /** The changes wait for the next {@link #send}. */
    synchronized void add(String map, int partition, List<RowChange> changes, @Nullable CompletableFuture<Void> told) {
        for (int index = 0; index < changes.size(); index++) {
            queues.computeIfAbsent(new Place(map, partition), first -> new Queue())
                    .waiting
                    .add(new Waiting(changes.get(index), index == changes.size() - 1 ? told : null));
        }
        size += changes.size();
    }

    synchronized int size() {
        return size;
    }

    /** Sends the notices that are due. A call to a frozen member hangs, so a new owner is called without waiting for it. */
    void send() {
        List<Place> places;
        synchronized (this) {
            places = List.copyOf(queues.keySet());
        }
        places.forEach(this::send);
    }

    private void send(Place place) {
        List<Waiting> ended = new ArrayList<>();
        Call call = takeCall(place, ended);
        end(ended);
        if (call != null) {
            Stages.whenDone(
                    Stages.started(() -> evictor.sendNotice(place.map(), place.partition(), call.changes())),
                    (heard, failure) -> answered(call, failure == null && heard, failure));
        }
    }

    private synchronized @Nullable Call takeCall(Place place, List<Waiting> ended) {
        Queue queue = queues.get(place);
        UUID owner = evictor.ownerOf(place.partition());
        if (queue == null) {
            return null;
        }
        boolean isDue = queue.underWay == null
                ? queue.nextCall.hasPassed()
                : !queue.underWay.owner().equals(owner);
        if (!isDue || owner == null || evictor.wayTo(owner) == Way.NONE) {
            return null;
        }
        if (!evictor.takesNotices(owner)) {
            remove(place, queue, queue.waiting.size(), ended);
            return null;
        }
        queue.underWay = new Call(place, owner, firstOf(queue));
        return queue.underWay;
    }

    private static List<RowChange> firstOf(Queue queue) {
        List<RowChange> changes = new ArrayList<>();
        long bytes = 0;
        for (Waiting next : queue.waiting) {
            changes.add(next.change());
            bytes += next.change().bytes();
            if (changes.size() == NoticeMessage.MOST_CHANGES || bytes >= BYTES_OF_A_NOTICE) {
                break;
            }
        }
        return changes;
    }

    private void answered(Call call, boolean heard, @Nullable Throwable failure) {
        List<Waiting> ended = new ArrayList<>();
        synchronized (this) {
            Queue queue = queues.get(call.place());
            if (queue == null || !call.equals(queue.underWay)) {
                return;
            }
            queue.underWay = null;
            if (failure != null && !MemberAnswer.of(failure).isDenial()) {
                queue.nextCall = Deadline.after(PAUSE);
                return;
            }
            if (failure != null) {
                lost.report(call.place().map(), LostEvictions.DENIED);
            } else if (heard) {
                heardUntil = Deadline.after(Duration.ofSeconds(1));
            }
            remove(call.place(), queue, call.changes().size(), ended);
        }
        end(ended);
        send(call.place());
    }

    private void remove(Place place, Queue queue, int count, List<Waiting> ended) {
        for (int removed = 0; removed < count; removed++) {
            ended.add(queue.waiting.remove());
        }
        size -= count;
        if (queue.waiting.isEmpty()) {
            queues.remove(place);
        }
    }

    private void end(List<Waiting> ended) {
        for (Waiting each : ended) {
            heldBytes.addAndGet(-each.change().bytes());
            if (each.told() != null) {
                each.told().complete(null);
            }
        }
    }

    /** Reports the maps whose notices are still unanswered. */
    void close() {
        List<Waiting> ended = new ArrayList<>();
        synchronized (this) {
            Map.copyOf(queues).forEach((place, queue) -> {
                lost.report(place.map(), LostEvictions.CLOSED);
                remove(place, queue, queue.waiting.size(), ended);
            });
        }
        end(ended);
    }
}
