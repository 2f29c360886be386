package io.throughline.mapstore.common;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the rounds of a task that repeats, so that an unexpected failure is logged and ends only its own round. It would otherwise end a
 * loop's thread, and the schedulers of the JDK and of Hazelcast would drop the task without a word. periodic_task.py does the same for
 * Python. Thread-safe.
 */
public final class PeriodicTask {

    /** Some tasks run a hundred times a second. */
    private static final Duration BETWEEN_REPORTS = Duration.ofMinutes(1);

    /** One round. Its checked exception, such as an interruption, is left to the caller. */
    @FunctionalInterface
    public interface Round<X extends Exception> {
        void run() throws X;
    }

    private final String name;
    private final BooleanSupplier ending;
    private final LongSupplier nanoTime;
    private long failures;
    private long reportedNanos;

    /** @param name follows the words "The periodic task that", for example "renews the lease" */
    public PeriodicTask(String name) {
        this(name, () -> false);
    }

    /** @param ending tells whether the task's owner is shutting down, in which case failures are to be expected */
    public PeriodicTask(String name, BooleanSupplier ending) {
        this(name, ending, System::nanoTime);
    }

    PeriodicTask(String name, BooleanSupplier ending, LongSupplier nanoTime) {
        this.name = name;
        this.ending = ending;
        this.nanoTime = nanoTime;
    }

    /** Returns a round that a scheduler can repeat. */
    public Runnable around(Runnable round) {
        return () -> run(round::run);
    }

    /** Runs one round. */
    public <X extends Exception> void run(Round<X> round) throws X {
        try {
            round.run();
        } catch (RuntimeException | Error failure) {
            try {
                report(failure);
            } catch (RuntimeException | Error _) {
                // A full heap can break the log too, and the task must outlive that.
            }
        }
    }

    private void report(Throwable failure) {
        // The log's own appenders create tasks before SLF4J is ready, so this logger is not static.
        Logger log = LoggerFactory.getLogger(PeriodicTask.class);
        if (failure instanceof HazelcastInstanceNotActiveException || ending.getAsBoolean()) {
            log.debug("The periodic task that {} has failed during a shutdown.", name, failure);
            return;
        }
        long count = countIfDue();
        if (count > 0) {
            log.error(
                    "The periodic task that {} has failed, and goes on. This is its failure number {}.",
                    name,
                    count,
                    failure);
        }
    }

    /** Counts a failure, and returns its number if it is to be logged, or else 0. */
    private synchronized long countIfDue() {
        long now = nanoTime.getAsLong();
        if (failures++ > 0 && now - reportedNanos < BETWEEN_REPORTS.toNanos()) {
            return 0;
        }
        reportedNanos = now;
        return failures;
    }
}
