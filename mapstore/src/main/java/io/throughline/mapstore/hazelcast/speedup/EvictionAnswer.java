package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.internal.nio.Connection;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.hazelcast.access.EvictionMessage;
import io.throughline.mapstore.internal.EvictionOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The answer to one eviction message. It is sent once: when all keys are settled, or shortly after the partition threads have seen them all.
 * So a stuck partition hardly delays the other keys, and a member whose threads are behind gets no further message from that client.
 * Thread-safe.
 */
final class EvictionAnswer {

    /** A remove may wait for two answers in a row, which must take far less than the client's {@code cache-timeout}. */
    private static final long PATIENCE_MILLIS = 25;

    private final ExecutionService timers;
    private final Connection client;
    private final long call;
    private final boolean heard;
    private final List<EvictionOutcome> outcomes;
    private int unsettled;
    private int runningTasks;
    private boolean sent;

    /** @param heard whether the map has listeners */
    EvictionAnswer(ExecutionService timers, Connection client, long call, int keys, int tasks, boolean heard) {
        this.heard = heard;
        this.timers = timers;
        this.client = client;
        this.call = call;
        this.outcomes = new ArrayList<>(Collections.nCopies(keys, EvictionOutcome.WAITING));
        this.unsettled = keys;
        this.runningTasks = tasks;
    }

    /** Must be called at most once for each key. */
    synchronized void settle(int index, EvictionOutcome outcome) {
        outcomes.set(index, outcome);
        if (--unsettled == 0) {
            sendOutcomes();
        }
    }

    /**
     * The key counts as done even if a backup is too slow for this answer. Asking again would only send that backup another eviction, and
     * its copy ends before the writer's overlay does.
     */
    synchronized void awaitsOnlyBackups(int index) {
        outcomes.set(index, EvictionOutcome.DONE);
    }

    synchronized void taskEnded() {
        if (--runningTasks == 0 && !sent) {
            var unused = timers.schedule(this::sendOutcomes, PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    synchronized boolean isSent() {
        return sent;
    }

    private synchronized void sendOutcomes() {
        if (!sent) {
            send(EvictionMessage.encodeAnswer(outcomes, heard));
        }
    }

    synchronized void send(ClientMessage answer) {
        if (!sent) {
            sent = true;
            client.write(answer.setCorrelationId(call));
        }
    }
}
