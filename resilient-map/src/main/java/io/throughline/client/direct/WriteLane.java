package io.throughline.client.direct;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.throughline.client.direct.DirectSender.Result;
import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.row.Key;
import io.throughline.mapstore.shard.Backoff;
import io.throughline.mapstore.statement.TimeLimit;
import io.throughline.mapstore.table.DirectWrite.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client's direct writes on one shard.
 *
 * <p><b>A fallback must be cheaper than a put</b>, or overload feeds itself. A commit costs about the same whatever its size. So the puts
 * of a map share commits, and so do its removes and its fills: while one batch commits, the next one collects in its {@link WriteQueue}.
 *
 * <p><b>A row harms only itself.</b> A batch has a short time limit. If it fails, its parts are sent beside the queue, until single rows are
 * left. Those go on alone, as other conditional writes do from the start. A row that is locked or slow then has the side threads and a queue limit
 * of its own, and later writes of its key join it there.
 *
 * <p>No thread sleeps between two tries, and writes leave one connection to the reads. Thread-safe.
 */
final class WriteLane {

    private record QueueName(String map, Kind kind) {}

    private record Row(String map, Key key) {

        Row(PendingWrite write) {
            this(write.write().table().map(), write.key());
        }
    }

    private static final int PARTS = 16;

    /** The batch has waited for the lock already, and there may be many parts. */
    private static final Duration LOCK_WAIT_OF_PARTS = Duration.ofMillis(10);

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final String shard;
    private final DirectSender sender;
    private final int queueLimit;
    private final int places;
    private final int batchLimit;
    private final TimeLimit ofBatches;
    private final TimeLimit ofParts;
    private final Semaphore connections;
    private final ScheduledThreadPoolExecutor threads;
    private final ScheduledThreadPoolExecutor sideThreads;
    private final ScheduledThreadPoolExecutor failures;
    private final DistributionSummary batchRows;
    private final Map<QueueName, WriteQueue> queues = new ConcurrentHashMap<>();
    private final Map<Row, PendingWrite> suspects = new ConcurrentHashMap<>();
    private final AtomicInteger single = new AtomicInteger();
    private final AtomicInteger ofMany = new AtomicInteger();
    private final AtomicInteger aside = new AtomicInteger();
    private volatile boolean closed;

    WriteLane(String shard, GridConfig config, DirectSender sender, MeterRegistry meters) {
        int writers = Math.max(1, config.fallback().connections() - 1);
        this.shard = shard;
        this.sender = sender;
        this.queueLimit = config.fallback().queueLimit();
        this.places = queueLimit + config.fallback().connections();
        this.batchLimit = config.write().batchLimit();
        this.ofBatches = TimeLimit.of(config.connections().socketTimeout().dividedBy(10));
        this.ofParts = new TimeLimit(ofBatches.statement(), LOCK_WAIT_OF_PARTS);
        this.connections = new Semaphore(writers, true);
        this.threads = threads("throughline-direct-write-" + shard, writers);
        this.sideThreads = threads("throughline-direct-side-" + shard, Math.max(1, writers - 1));
        this.failures = threads("throughline-direct-failures-" + shard, 1);
        this.batchRows = DistributionSummary.builder("throughline.client.direct.batch.rows")
                .description("direct writes that each commit has stored")
                .tag("shard", shard)
                .register(meters);
    }

    /** Idle threads end, so a lane needs no shutdown. That of a removed shard can still hand its writes on. */
    private static ScheduledThreadPoolExecutor threads(String name, int size) {
        ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(size, Daemons.named(name));
        threads.setKeepAliveTime(10, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Takes a new write, or refuses it at once. Refusing a fallback would leave its attempt in doubt, so fallbacks have twice the room. */
    void admit(PendingWrite write) {
        if (closed) {
            refuse(write, "this client has been closed");
        } else if (!write.isOfMany() && single.get() >= (write.copies().mayArrive() ? 2L : 1L) * places) {
            refuse(
                    write,
                    queueLimit + " writes of this client wait for " + shard
                            + " already, which is fallback.queue-limit");
        } else {
            add(write);
        }
    }

    private static void refuse(PendingWrite write, String why) {
        write.fail(write.failures().overloaded(why, write.copies().mayArrive()));
        write.answer();
    }

    private void add(PendingWrite write) {
        write.isOn(shard);
        write.countIn(write.isOfMany() ? ofMany : single);
        if (!write.write().kind().sharesCommits() || write.refusal() != null) {
            later(threads, 0, () -> alone(write, new Backoff()));
            return;
        }
        WriteQueue queue = queues.computeIfAbsent(
                new QueueName(write.write().table().map(), write.write().kind()), name -> new WriteQueue(batchLimit));
        if (queue.add(write)) {
            resume(queue);
        }
    }

    private void resume(WriteQueue queue) {
        later(threads, 0, () -> nextBatch(queue, new Backoff()));
    }

    private void nextBatch(WriteQueue queue, Backoff backoff) {
        List<PendingWrite> batch = queue.next();
        if (batch.isEmpty()) {
            return;
        }
        long begun = System.nanoTime();
        if (together(queue, batch, ofBatches) == Result.SHARD_FAILED) {
            later(threads, backoff.nextNanos(), () -> nextBatch(queue, backoff));
            return;
        }
        // A lone caller never waits for company, and neither does a key whose values must be stored one by one.
        long stored = batch.stream().filter(PendingWrite::isApplied).count();
        int commits = queue.hasFullBatch() ? 0 : (int) Math.min(2, Math.max(0, stored - 1));
        later(
                threads,
                Math.min(commits * (System.nanoTime() - begun), LONGEST_PAUSE_NANOS),
                () -> nextBatch(queue, new Backoff()));
    }

    private Result together(WriteQueue queue, List<PendingWrite> batch, TimeLimit limit) {
        List<PendingWrite> open = new ArrayList<>(batch.size());
        for (PendingWrite write : batch) {
            if (!suspects.isEmpty() && suspects.containsKey(new Row(write))) {
                setAside(write, 0, new Backoff());
            } else {
                open.add(write);
            }
        }
        Result result = send(open, limit);
        if (result != Result.ROW_FAILED) {
            putBack(queue, open);
            return result;
        }
        List<KeyWrites> keys = KeyWrites.of(open);
        if (keys.size() == 1) {
            // The other writes of the key have not been tried, and may have better values.
            List<PendingWrite> untried =
                    open.stream().filter(write -> !write.isAtFault()).toList();
            open.stream().filter(PendingWrite::isAtFault).forEach(write -> again(write, result, new Backoff()));
            putBack(queue, untried);
            return result;
        }
        int size = (keys.size() + PARTS - 1) / PARTS;
        for (int first = 0; first < keys.size(); first += size) {
            List<PendingWrite> part = keys.subList(first, Math.min(keys.size(), first + size)).stream()
                    .flatMap(key -> key.all().stream())
                    .toList();
            later(threads, 0, () -> together(queue, part, ofParts));
        }
        return result;
    }

    private void putBack(WriteQueue queue, List<PendingWrite> writes) {
        if (queue.putBack(writes)) {
            resume(queue);
        }
    }

    private void alone(PendingWrite write, Backoff backoff) {
        List<PendingWrite> open = new ArrayList<>(List.of(write));
        Result result = send(open, sender.longest());
        if (!open.isEmpty()) {
            again(write, result, backoff);
        } else if (write.isApplied()) {
            suspects.remove(new Row(write));
        } else {
            suspects.remove(new Row(write), write);
        }
    }

    private void again(PendingWrite write, Result result, Backoff backoff) {
        long pause = result == Result.ANSWERED ? 0 : backoff.nextNanos();
        if (write.isSuspect()) {
            setAside(write, pause, backoff);
        } else {
            later(threads, pause, () -> alone(write, backoff));
        }
    }

    /** A key stays suspect until one of its writes succeeds, or the last one that was set aside has ended. */
    private void setAside(PendingWrite write, long pause, Backoff backoff) {
        if (!write.isCountedIn(aside)) {
            if (aside.get() >= places) {
                refuse(
                        write,
                        queueLimit + " writes of this client wait for locked or slow rows on " + shard
                                + " already, which is fallback.queue-limit");
                return;
            }
            write.becomesSuspect();
            write.countIn(aside);
            suspects.put(new Row(write), write);
        }
        later(sideThreads, pause, () -> alone(write, backoff));
    }

    /** Makes one try. It answers the writes that end, hands on those whose rows have moved, and leaves only the others in the list. */
    private Result send(List<PendingWrite> writes, TimeLimit limit) {
        long turn = System.nanoTime();
        Result result = Result.ANSWERED;
        connections.acquireUninterruptibly();
        try {
            writes.removeIf(this::leaves);
            holdBackOvertakers(writes);
            for (PendingWrite write : writes) {
                write.hasItsTurn(turn);
                if (write.sending().late()) {
                    write.fail(write.failures().timedOut(write.copies().mayArrive()));
                }
            }
            List<PendingWrite> inTime =
                    writes.stream().filter(write -> !write.hasEnded()).toList();
            if (!inTime.isEmpty()) {
                result = sender.send(inTime, limit);
            }
        } catch (RuntimeException | Error fault) {
            writes.stream().filter(write -> !write.hasEnded()).forEach(write -> write.fail(fault));
        } finally {
            connections.release();
        }
        long stored = writes.stream().filter(PendingWrite::isApplied).count();
        if (stored > 0) {
            batchRows.record((double) stored);
        }
        writes.stream().filter(PendingWrite::hasEnded).forEach(PendingWrite::answer);
        writes.removeIf(PendingWrite::hasEnded);
        return result;
    }

    /** The parts of a failed batch, and writes that were set aside, leave the queue's order. Whatever must follow them waits for their outcome. */
    private void holdBackOvertakers(List<PendingWrite> writes) {
        Set<PendingWrite> ahead = new HashSet<>();
        for (Iterator<PendingWrite> each = writes.iterator(); each.hasNext(); ) {
            PendingWrite write = each.next();
            PendingWrite earlier = write.unfinishedEarlier();
            if (earlier == null || ahead.contains(earlier)) {
                ahead.add(write);
            } else {
                each.remove();
                var unused = earlier.result().whenCompleteAsync((outcome, failure) -> add(write), threads);
            }
        }
    }

    /** A write that was let in once is not refused by the lane of its new shard. */
    private boolean leaves(PendingWrite write) {
        WriteLane next = sender.successorFor(write);
        if (next != null) {
            next.add(write);
        }
        return next != null;
    }

    void answerLater(PendingWrite write, long nanos) {
        later(failures, nanos, write::answer);
    }

    private static void later(ScheduledThreadPoolExecutor threads, long nanos, Runnable task) {
        var unused = threads.schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    /** Returns how many writes have no outcome yet. */
    int waiting() {
        return single.get() + ofMany.get() + aside.get();
    }

    void refuseMore() {
        closed = true;
    }

    /** Lets idle threads end at once, so that they do not outlive the client. The lane still answers or hands on what it has. */
    void releaseThreads() {
        List.of(threads, sideThreads, failures).forEach(pool -> pool.setKeepAliveTime(10, TimeUnit.MILLISECONDS));
    }

    void removeMeters(MeterRegistry meters) {
        meters.remove(batchRows);
    }
}
