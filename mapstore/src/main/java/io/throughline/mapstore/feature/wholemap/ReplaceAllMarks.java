package io.throughline.mapstore.feature.wholemap;

import com.hazelcast.spi.impl.NodeEngine;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/**
 * One member's record of the requests of {@code replaceAll} that any member has let through. Thread-safe.
 *
 * <p>A request is a possible second copy if its partition has a mark of another connection. But a connection that brings a request which it
 * has answered before proves that a new call has begun, and that ends the marks of the earlier call.
 */
final class ReplaceAllMarks {

    /** A client sends nothing again after its invocation timeout, which is two minutes by default. */
    static final Duration REMEMBERED = Duration.ofMinutes(3);

    /** A call takes about 60 KB. Those that were used longest ago are forgotten first. */
    private static final int MOST_CALLS = 200;

    /** No request has this id. */
    static final long NONE = Long.MIN_VALUE;

    /**
     * @param call names the client, the map and the function
     * @param id the correlation id, which rises with each request of a client
     */
    record Request(String call, int partition, UUID connection, long id) {}

    private static final class Marks {
        private final Map<Integer, Request> admitted = new HashMap<>();
        private final Map<Integer, Request> answered = new HashMap<>();
        private long used;
    }

    private final Map<String, Marks> calls = new LinkedHashMap<>(16, 0.75f, true);

    static ReplaceAllMarks of(NodeEngine engine) {
        return (ReplaceAllMarks) engine.getHazelcastInstance()
                .getUserContext()
                .computeIfAbsent(ReplaceAllMarks.class.getName(), first -> new ReplaceAllMarks());
    }

    /** Notes that this member answers a request with success. */
    synchronized void answered(Request request) {
        marksOf(request).answered.put(request.partition(), request);
    }

    /** Returns the id of the same request of an earlier call, if this member has answered that through the same connection. */
    synchronized long takeEarlier(Request request) {
        Request earlier = marksOf(request).answered.remove(request.partition());
        return earlier != null && earlier.connection().equals(request.connection()) ? earlier.id() : NONE;
    }

    /** @param earlier what {@link #takeEarlier} has returned on the request's member */
    synchronized boolean admit(Request request, long earlier) {
        Marks marks = marksOf(request);
        // Otherwise a second copy that comes here would pass for a new call.
        marks.answered.remove(request.partition());
        Map<Integer, Request> admitted = marks.admitted;
        if (earlier != NONE) {
            // A call goes through the partitions in order, so none of the new call's ids is below these bounds.
            admitted.values()
                    .removeIf(mark -> mark.id() < (mark.partition() < request.partition() ? earlier : request.id()));
        }
        Request mark = admitted.get(request.partition());
        if (mark != null && !mark.connection().equals(request.connection())) {
            return false;
        }
        admitted.put(request.partition(), request);
        return true;
    }

    private Marks marksOf(Request request) {
        long now = System.nanoTime();
        Iterator<Marks> oldest = calls.values().iterator();
        while (oldest.hasNext() && (now - oldest.next().used > REMEMBERED.toNanos() || calls.size() > MOST_CALLS)) {
            oldest.remove();
        }
        Marks marks = calls.computeIfAbsent(request.call(), first -> new Marks());
        marks.used = now;
        return marks;
    }
}
