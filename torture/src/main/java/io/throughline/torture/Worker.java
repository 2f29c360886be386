package io.throughline.torture;

import io.throughline.torture.clients.RunClock;
import io.throughline.torture.clients.Seat;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import io.throughline.torture.workload.Hands;
import io.throughline.torture.workload.Workload;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One thread of one client. It takes turns at keys that no other thread of this client uses, because a resilient client runs one
 * operation or one burst at a time on a key. Only the groups of keys are shared by all threads of a stock client.
 */
final class Worker implements Runnable {

    /** Of each client. A stalled member holds up those threads of a plain client that have met it. */
    static final int THREADS = 4;

    private static final long NOBODY_MILLIS = 200;
    private static final int READ_BACKUPS_EVERY = 4;

    /**
     * What the thread does.
     *
     * @param workloads at least one
     * @param ttl the map's time to live
     * @param pause between two turns, on average
     * @param readsBackups whether it compares backups with the history, which is sound only while no fault strikes
     * @param onlyReads whether it leaves the writing of its own keys to other clients
     */
    record Job(List<Workload> workloads, Duration ttl, Duration pause, boolean readsBackups, boolean onlyReads) {}

    private final Seat seat;
    private final int thread;
    private final Job job;
    private final Recorder recorder;
    private final RunClock clock;
    private final CountDownLatch stopped;
    private final Random random;
    private int writes;
    private volatile String asked = "";

    /** @param thread below {@link #THREADS}, unless it only sends bursts */
    Worker(Seat seat, Job job, int thread, long seed, Recorder recorder, RunClock clock, CountDownLatch stopped) {
        this.seat = seat;
        this.thread = thread;
        this.job = job;
        this.recorder = recorder;
        this.clock = clock;
        this.stopped = stopped;
        this.random = new Random(seed);
    }

    @Override
    public void run() {
        try {
            while (!stopped.await(pause(seat.holder()), TimeUnit.MILLISECONDS)) {}
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** In ms until the next turn. */
    private long pause(Optional<TortureClient> client) {
        if (client.isEmpty()) {
            return NOBODY_MILLIS;
        }
        turn(client.get());
        return (long) (-Math.log(1 - random.nextDouble()) * job.pause().toMillis());
    }

    private void turn(TortureClient client) {
        Workload workload = job.workloads().get(random.nextInt(job.workloads().size()));
        int slot = random.nextInt(Workload.SLOTS / THREADS) * THREADS + thread;
        String key = workload.key(slot, clock.now(), job.ttl(), random, () -> fresh(client));
        boolean readsBackups = job.readsBackups()
                && workload.isGrouped()
                && !workload.map().hasHotKeys()
                && !client.kind().isResilientMap();
        Hands hands = new Hands() {
            @Override
            public List<Operation> perform(Request request) {
                List<Operation> done = Worker.this.perform(client, request);
                if (readsBackups && random.nextInt(READ_BACKUPS_EVERY) == 0) {
                    readBackups(client, request);
                }
                return done;
            }

            @Override
            public void pipeline(List<Request> burst) {
                asked = burst.size() + " pipelined calls on " + key + " by client " + client.number();
                client.pipeline(burst).forEach(answer -> recorder.record(client, Call.PIPELINED, answer));
            }
        };
        if (job.onlyReads() && !workload.isGrouped()) {
            hands.perform(new Request(workload.map(), Call.SINGLE, Map.of(key, new Action.Get(null))));
        } else {
            workload.turn(client.kind(), hands, key, random, () -> fresh(client));
        }
        asked = "";
    }

    private void readBackups(TortureClient client, Request after) {
        Map<String, Action> reads = new HashMap<>();
        after.actions().keySet().forEach(key -> reads.put(key, new Action.Get(null)));
        perform(client, new Request(after.map(), Call.READ_BACKUP, reads));
    }

    private List<Operation> perform(TortureClient client, Request request) {
        asked = request.call() + " " + request.actions() + " by client " + client.number();
        return recorder.record(client, request.call(), client.perform(request));
    }

    /** What it waits for; empty where it waits for nothing. */
    String asked() {
        return asked;
    }

    private String fresh(TortureClient client) {
        return "c" + client.number() + "." + thread + "-" + ++writes;
    }
}
