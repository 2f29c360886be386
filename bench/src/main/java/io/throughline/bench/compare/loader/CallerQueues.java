package io.throughline.bench.compare.loader;

import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/**
 * Callers that wait in a queue for a thread to perform their operation. A caller's time counts from when it was answered
 * last, so waiting for a thread is part of it. Runs once.
 */
final class CallerQueues {

    /** @param since when it was ready for it */
    private record Waiting(Call call, long since) {}

    private final BlockingClient client;
    private final Calls calls;
    private final int callers;
    private final long endNanos;
    /** Of all callers together; less than 0 where they ran out of operations before the end. */
    private final LongAdder overtimeNanos = new LongAdder();

    private final ExecutorService threads;
    private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
    private final AtomicBoolean exhausted = new AtomicBoolean();

    /** @param threads which outlive it, so that what they allocate can be read afterwards */
    CallerQueues(BlockingClient client, Calls calls, int callers, long endNanos, ExecutorService threads) {
        this.client = client;
        this.calls = calls;
        this.callers = callers;
        this.endNanos = endNanos;
        this.threads = threads;
    }

    /**
     * Until the end, and the answers to what was begun.
     *
     * @return seconds that a caller had work, on average
     */
    double run() throws InterruptedException {
        long begin = System.nanoTime();
        for (int caller = 0; caller < callers; caller++) {
            enqueue(true);
        }
        List<Callable<Object>> work = Collections.nCopies(client.threads(callers), Executors.callable(this::work));
        for (Future<Object> done : threads.invokeAll(work)) {
            try {
                done.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a caller's thread ended too early", e);
            }
        }
        // What no thread took was never sent: nothing may be said of it.
        queue.forEach(waiting -> calls.withdraw(waiting.call()));
        return (endNanos - begin + overtimeNanos.sum() / (double) callers) / 1e9;
    }

    /** @param starting the first calls are made even if a short step is already over, so that no step measures nothing */
    private void enqueue(boolean starting) {
        long now = System.nanoTime();
        Call call = starting || now - endNanos < 0 ? calls.next() : null;
        if (call == null) {
            overtimeNanos.add(now - endNanos);
            exhausted.set(true);
        } else {
            queue.add(new Waiting(call, now));
        }
    }

    private void work() {
        try {
            for (boolean starting = true; starting || System.nanoTime() - endNanos < 0; starting = false) {
                Waiting taken = queue.poll(10, TimeUnit.MILLISECONDS);
                if (taken != null) {
                    perform(taken);
                    enqueue(false);
                } else if (exhausted.get()) {
                    break;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void perform(Waiting taken) {
        try {
            calls.succeeded(taken.call(), client.perform(taken.call()), taken.since());
        } catch (SQLException | RuntimeException e) {
            calls.failed(taken.call(), e);
        }
    }
}
