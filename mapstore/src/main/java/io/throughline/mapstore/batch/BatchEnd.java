package io.throughline.mapstore.batch;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets the listeners of a batch's rows wake a thread once, after the last row has its outcome. Thread-safe. */
public final class BatchEnd {

    private static final ThreadLocal<@Nullable List<Runnable>> DUE = new ThreadLocal<>();

    private BatchEnd() {}

    /** Runs a task at the end of the batch that this thread is acknowledging, and otherwise at once. */
    public static void then(Runnable task) {
        List<Runnable> due = DUE.get();
        if (due == null) {
            task.run();
        } else {
            due.add(task);
        }
    }

    static void after(Runnable acknowledging) {
        List<Runnable> due = new ArrayList<>(2);
        DUE.set(due);
        try {
            acknowledging.run();
        } finally {
            DUE.remove();
            due.forEach(Runnable::run);
        }
    }
}
