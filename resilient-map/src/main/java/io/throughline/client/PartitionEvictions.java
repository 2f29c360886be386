package io.throughline.client;

import io.throughline.mapstore.hazelcast.access.Evictor;
import io.throughline.mapstore.hazelcast.access.Evictor.Way;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the evictions that {@link Invalidations} cannot keep, and has the owners drop their whole partitions. It remembers one key
 * for each map and partition, so it needs no limit of size or time.
 *
 * <p><b>Invariant.</b> A partition stays here, and in the overlay, until its owner has answered a call that was sent after its last key was
 * added. Thread-safe.
 */
final class PartitionEvictions {

    /** Each call may cost the owner a scan for its query caches. */
    private static final long BETWEEN_CALLS_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Place(String map, int partition) {}

    private record Call(Place place, Object key, UUID owner, long sentNanos) {}

    private static final class Doubt {

        private final Object anyKey;
        private @Nullable Call underWay;
        private boolean changedSinceCall;
        private long nextCallNanos = System.nanoTime();

        Doubt(Object anyKey) {
            this.anyKey = anyKey;
        }
    }

    private final Evictor evictor;
    private final Overlay overlay;
    private final LostEvictions lost;
    private final Map<Place, Doubt> doubts = new HashMap<>();

    PartitionEvictions(Evictor evictor, Overlay overlay, LostEvictions lost) {
        this.evictor = evictor;
        this.overlay = overlay;
        this.lost = lost;
    }

    synchronized void add(String map, Object key, int partition) {
        if (partition < 0) {
            lost.report(map, LostEvictions.NO_MEMBER);
            return;
        }
        Doubt doubt = doubts.computeIfAbsent(new Place(map, partition), first -> {
            overlay.partitionEvictionBegins(map, partition);
            return new Doubt(key);
        });
        doubt.changedSinceCall = true;
    }

    synchronized int size() {
        return doubts.size();
    }

    /** Sends the calls that are due. A call to a frozen member hangs, so a new owner is called without waiting for it. */
    void send() {
        for (Call call : takeCalls()) {
            Stages.whenDone(
                    Stages.started(() -> evictor.evictPartitionOf(call.place().map(), call.key())),
                    (evicted, failure) -> answered(call, failure));
        }
    }

    private synchronized List<Call> takeCalls() {
        long now = System.nanoTime();
        List<Call> calls = new ArrayList<>();
        doubts.forEach((place, doubt) -> {
            UUID owner = evictor.ownerOf(place.partition());
            boolean isDue = doubt.underWay == null
                    ? now - doubt.nextCallNanos >= 0
                    : !doubt.underWay.owner().equals(owner);
            if (isDue && owner != null && evictor.wayTo(owner) != Way.NONE) {
                doubt.underWay = new Call(place, doubt.anyKey, owner, now);
                doubt.changedSinceCall = false;
                doubt.nextCallNanos = now + BETWEEN_CALLS_NANOS;
                calls.add(doubt.underWay);
            }
        });
        return calls;
    }

    private synchronized void answered(Call call, @Nullable Throwable failure) {
        Place place = call.place();
        Doubt doubt = doubts.get(place);
        if (doubt == null || !call.equals(doubt.underWay)) {
            return;
        }
        doubt.underWay = null;
        if (failure != null && MemberAnswer.of(failure).isDenial()) {
            lost.report(place.map(), LostEvictions.DENIED);
        } else if (failure != null
                || doubt.changedSinceCall
                || !call.owner().equals(evictor.ownerOf(place.partition()))) {
            return;
        }
        doubts.remove(place);
        overlay.partitionEvictionEnds(place.map(), place.partition());
    }

    /** Reports the maps whose partitions are still unanswered. */
    synchronized void close() {
        doubts.keySet().forEach(place -> lost.report(place.map(), LostEvictions.CLOSED));
        doubts.clear();
    }
}
