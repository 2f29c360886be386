package io.throughline.mapstore.hazelcast.speedup;

import com.hazelcast.internal.nio.Connection;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.spi.impl.executionservice.ExecutionService;
import io.throughline.mapstore.common.PeriodicTask;
import io.throughline.mapstore.hazelcast.access.ReadMessage;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The answers to read messages that a member is putting together. Each is sent once: when all its keys are settled, or when its client's
 * patience ends. So a slow shard, partition or thread keeps only its own keys from being answered. Thread-safe.
 */
final class ReadAnswers {

    /** One timer serves all answers, because a timer for each would wake a thread for each. */
    private static final long CHECK_EVERY_MILLIS = 10;

    /** Values beyond this gain nothing from sharing a message. */
    private static final int MOST_BYTES = 1 << 20;

    private final ExecutionService timers;
    private final long heapLimit;
    private final AtomicLong held = new AtomicLong();
    private final Set<Answer> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean checkIsDue = new AtomicBoolean();
    private final PeriodicTask checks = new PeriodicTask("sends overdue answers to reads");

    /** @param heapLimit in bytes, for the values of all unsent answers and the operations that work for them */
    ReadAnswers(ExecutionService timers, long heapLimit) {
        this.timers = timers;
        this.heapLimit = heapLimit;
    }

    Answer begin(ReadMessage request, long call, Connection client) {
        Answer answer = new Answer(request, call, client);
        open.add(answer);
        checkSoon();
        return answer;
    }

    /** Returns false, and takes nothing, if there is no room. */
    boolean take(long bytes) {
        if (held.addAndGet(bytes) <= heapLimit) {
            return true;
        }
        giveBack(bytes);
        return false;
    }

    void giveBack(long bytes) {
        held.addAndGet(-bytes);
    }

    private void checkSoon() {
        if (checkIsDue.compareAndSet(false, true)) {
            var unused = timers.schedule(checks.around(this::sendOverdue), CHECK_EVERY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void sendOverdue() {
        checkIsDue.set(false);
        if (!open.isEmpty()) {
            checkSoon();
            open.stream().filter(Answer::isOverdue).forEach(Answer::send);
        }
    }

    /** The answer to one message. */
    final class Answer {

        private final long began = System.nanoTime();
        private final long patienceNanos;
        private final long call;
        private final Connection client;
        private final @Nullable Data[] values;
        private int unsettled;
        private long bytes;
        private boolean sent;

        private Answer(ReadMessage request, long call, Connection client) {
            this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(request.patienceMillis());
            this.call = call;
            this.client = client;
            this.unsettled = request.keys().size();
            this.values = new Data[unsettled];
        }

        long ageNanos() {
            return System.nanoTime() - began;
        }

        private boolean isOverdue() {
            return ageNanos() >= patienceNanos;
        }

        /**
         * Must be called at most once for each key.
         *
         * @param value null leaves the key unanswered
         * @return whether the client gets this value
         */
        synchronized boolean settle(int index, @Nullable Data value) {
            int size = value == null ? 0 : value.totalSize();
            boolean taken = value != null && !sent && bytes + size <= MOST_BYTES && take(size);
            if (taken) {
                values[index] = value;
                bytes += size;
            }
            if (--unsettled == 0) {
                send();
            }
            return taken;
        }

        synchronized void send() {
            if (sent) {
                return;
            }
            sent = true;
            open.remove(this);
            giveBack(bytes);
            client.write(ReadMessage.encodeAnswer(values).setCorrelationId(call));
            Arrays.fill(values, null); // A slow operation keeps this object alive.
        }
    }
}
