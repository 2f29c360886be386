package io.throughline.torture;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.torture.clients.Seat;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the scripts of a run with its clients, and records their calls. Thread-safe. */
final class Scripts implements Stage {

    private final Recorder recorder;
    private final CountDownLatch stopped;
    private final List<Seat> resilient = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<String> crashes = new CopyOnWriteArrayList<>();
    private final AtomicLong texts = new AtomicLong();
    private volatile @Nullable Seat stock;

    Scripts(Recorder recorder, CountDownLatch stopped) {
        this.recorder = recorder;
        this.stopped = stopped;
    }

    void useStock(Seat seat) {
        stock = seat;
    }

    void useResilient(Seat seat) {
        resilient.add(seat);
    }

    @Override
    public Hands stock() {
        return hands(Objects.requireNonNull(stock, "the run has no client for scripts")
                .holder()
                .orElseThrow());
    }

    @Override
    public List<Hands> resilient() {
        return resilient.stream()
                .flatMap(seat -> seat.holder().stream())
                .map(this::hands)
                .toList();
    }

    private Hands hands(TortureClient client) {
        return request -> recorder.record(client, request.call(), client.perform(request));
    }

    @Override
    public String fresh() {
        return "s-" + texts.incrementAndGet();
    }

    @Override
    public boolean pause(Duration time) {
        try {
            return !stopped.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void play(String name, Runnable script) {
        Thread thread = Daemons.unstarted(name, script);
        thread.setUncaughtExceptionHandler(
                (same, crash) -> crashes.add("the script " + name + ", which threw " + crash));
        threads.add(thread);
        thread.start();
    }

    /** Waits for the scripts, which have been told to stop. Returns those that have thrown or still wait for an answer, a line each. */
    List<String> end(Duration patience) throws InterruptedException {
        Deadline deadline = Deadline.after(patience);
        for (Thread thread : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadline.nanosLeft());
        }
        return Stream.concat(
                        crashes.stream(),
                        threads.stream()
                                .filter(Thread::isAlive)
                                .map(thread -> "a call of the script " + thread.getName()))
                .toList();
    }
}
