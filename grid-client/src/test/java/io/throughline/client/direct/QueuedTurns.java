package io.throughline.client.direct;

import java.util.ArrayList;
import java.util.List;

/** Of a test, which says when they run: on its own thread. */
final class QueuedTurns implements Turns {

    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Runnable> locked = new ArrayList<>();

    @Override
    public boolean offer(Runnable turn) {
        return waiting.add(turn);
    }

    @Override
    public void withdraw(Runnable turn) {
        waiting.remove(turn);
    }

    /** Until none waits. */
    void run() {
        while (!waiting.isEmpty()) {
            Runnable turn = waiting.remove(0);
            try {
                turn.run();
            } catch (RowLockedException again) {
                locked.add(turn);
            }
        }
    }

    /** Those that made way for others. */
    void runLocked() {
        locked.forEach(Runnable::run);
    }
}
