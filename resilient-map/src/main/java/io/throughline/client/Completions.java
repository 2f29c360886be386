package io.throughline.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Runs the stages that an application chains to its calls, so that they hold up neither Hazelcast nor a lane. Thread-safe. */
record Completions(Executor pool, int threads) implements Executor {

    private static final ScopedValue<Queue<Runnable>> GATHERED = ScopedValue.newInstance();

    @Override
    public void execute(Runnable stage) {
        if (GATHERED.isBound()) {
            GATHERED.get().add(stage);
        } else {
            pool.execute(stage);
        }
    }

    /** Ends several calls, and wakes each thread at most once for their stages. A wake-up for each would cost more than a get from memory. */
    void together(Runnable endCalls) {
        Queue<Runnable> stages = new ConcurrentLinkedQueue<>();
        try {
            ScopedValue.where(GATHERED, stages).run(endCalls);
        } finally {
            for (int left = Math.min(threads, stages.size()); left > 0; left--) {
                pool.execute(() -> {
                    for (Runnable stage = stages.poll(); stage != null; stage = stages.poll()) {
                        stage.run();
                    }
                });
            }
        }
    }
}
