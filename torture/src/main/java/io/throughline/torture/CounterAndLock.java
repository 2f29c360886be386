package io.throughline.torture;

import io.throughline.mapstore.common.Deadline;
import io.throughline.torture.clients.Seat;
import io.throughline.torture.clients.TortureClient;
import io.throughline.torture.history.Action;
import io.throughline.torture.history.AnswerKind;
import io.throughline.torture.history.Call;
import io.throughline.torture.history.Operation;
import io.throughline.torture.history.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets the clients share one {@code IAtomicLong} and one {@code FencedLock}. Each client has a thread for either, because a call can block
 * for a minute. The calls have a history of their own, because no excuse of the maps applies to them. Used by one thread.
 */
final class CounterAndLock {

    private static final Duration COUNT_EVERY = Duration.ofMillis(500);
    private static final Duration LOCK_EVERY = Duration.ofSeconds(2);
    private static final Duration HOLD = Duration.ofMillis(150);
    private static final Duration RETRY_AFTER = Duration.ofMillis(200);

    /** This is several times as long as the session of a dead holder. */
    private static final Duration USABLE_WITHIN = Duration.ofMinutes(1);

    private final Recorder recorder = new Recorder();
    private final List<Seat> seats = new ArrayList<>();
    private final Scripts scripts;

    CounterAndLock(CountDownLatch stopped) {
        this.scripts = new Scripts(recorder, stopped);
    }

    void add(Seat seat) {
        seats.add(seat);
    }

    Recorder recorder() {
        return recorder;
    }

    void start() {
        for (Seat seat : seats) {
            scripts.play("counter", () -> repeat(seat, COUNT_EVERY, client -> count(client, new Action.Increment(0))));
            scripts.play("lock", () -> repeat(seat, LOCK_EVERY, this::hold));
        }
    }

    /**
     * Waits for the threads, which have been told to stop. If the grid is well, it then reads the counter and takes the lock once more.
     *
     * @return the calls that got no answer, a line each
     */
    List<String> end(boolean gridIsWell, Duration patience) throws InterruptedException {
        List<String> unanswered = scripts.end(patience);
        if (!gridIsWell || seats.isEmpty() || !unanswered.isEmpty()) {
            return unanswered;
        }
        scripts.play("final-counter", () -> retry(client -> count(client, new Action.Get(null))));
        scripts.play("final-lock", () -> retry(this::hold));
        return scripts.end(patience);
    }

    /** All clients call at the same moments, so that even a light load has races. */
    private void repeat(Seat seat, Duration period, Consumer<TortureClient> turn) {
        while (scripts.pause(period.minusNanos(Math.floorMod(System.nanoTime(), period.toNanos())))) {
            seat.holder().ifPresent(turn);
        }
    }

    private void retry(Predicate<TortureClient> succeeds) {
        Deadline deadline = Deadline.after(USABLE_WITHIN);
        for (int tries = 0; !deadline.hasPassed(); tries++) {
            if (seats.get(tries % seats.size()).holder().filter(succeeds).isPresent()) {
                return;
            }
            LockSupport.parkNanos(RETRY_AFTER.toNanos());
        }
    }

    /** Returns whether the call was acknowledged. */
    private boolean count(TortureClient client, Action action) {
        return perform(client, Call.ATOMIC_LONG, action).outcome() == AnswerKind.OK;
    }

    /** Returns whether the client got the lock. */
    private boolean hold(TortureClient client) {
        boolean taken = perform(client, Call.FENCED_LOCK, new Action.TryLock(0)).tookLock();
        if (taken) {
            scripts.pause(HOLD);
            perform(client, Call.FENCED_LOCK, new Action.Unlock());
        }
        return taken;
    }

    private Operation perform(TortureClient client, Call call, Action action) {
        String name = call == Call.ATOMIC_LONG ? "counter" : "lock";
        return recorder.record(client, call, client.perform(new Request(call, Map.of(name, action))))
                .get(0);
    }
}
