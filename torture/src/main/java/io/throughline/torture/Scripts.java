package io.throughline.torture;

import io.throughline.mapstore.common.Daemons;
import io.throughline.mapstore.common.Deadline;
import io.throughline.torture.clients.KeyedSeat;
import io.throughline.torture.clients.Seat;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.format.KeyTable;
import io.throughline.torture.history.ClientKind;
import io.throughline.torture.workload.Guest;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.Stage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
    private final AtomicInteger resilientGuests = new AtomicInteger();
    private volatile @Nullable KeyTable keys;
    private volatile @Nullable Roster roster;
    private volatile @Nullable Seat stock;

    Scripts(Recorder recorder, CountDownLatch stopped) {
        this.recorder = recorder;
        this.stopped = stopped;
    }

    void use(Roster clients, KeyTable names, Seat seat) {
        keys = names;
        roster = clients;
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

    @Override
    public Guest newStock(String address) {
        return guest(Objects.requireNonNull(roster).openStockAt(address));
    }

    /** The languages take turns. */
    @Override
    public Guest newResilient(Path throughlineYaml) {
        List<ClientKind> kinds = Stream.concat(
                        Stream.of(ClientKind.RESILIENT),
                        resilient.stream()
                                .flatMap(seat -> seat.holder().stream())
                                .map(TortureClient::kind))
                .distinct()
                .toList();
        ClientKind kind = kinds.get(resilientGuests.getAndIncrement() % kinds.size());
        return guest(Objects.requireNonNull(roster).openResilientWith(kind, throughlineYaml));
    }

    private Guest guest(Roster.Newcomer newcomer) {
        Seat seat = new KeyedSeat(newcomer.seat(), Objects.requireNonNull(keys));
        Hands hands = hands(seat.holder().orElseThrow());
        return new Guest() {
            @Override
            public Hands hands() {
                return hands;
            }

            @Override
            public boolean reachesAllMembers() {
                return newcomer.reachesAllMembers().getAsBoolean();
            }

            @Override
            public void close() {
                seat.close();
            }
        };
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
