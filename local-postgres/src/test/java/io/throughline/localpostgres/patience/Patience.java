package io.throughline.localpostgres.patience;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** Waits for something that must happen eventually. The bound only ends a test that hangs. Thread-safe. */
public final class Patience {

    /** The system property {@code tests.patience} sets it, in seconds. */
    public static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("tests.patience", 180));

    /** For a timeout of the product that must not fire during a wait, because the test would then pass without its mechanism. */
    public static final Duration BEYOND_PATIENCE = PATIENCE.multipliedBy(2);

    private Patience() {}

    public static ConditionFactory await() {
        return patiently(Awaitility.await());
    }

    public static ConditionFactory await(String description) {
        return patiently(Awaitility.await(description));
    }

    public static <T extends @Nullable Object> T resultOf(Future<T> future)
            throws InterruptedException, ExecutionException, TimeoutException {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** By default Awaitility first checks after 100 ms, but most conditions hold much sooner. */
    private static ConditionFactory patiently(ConditionFactory wait) {
        return wait.atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval((polls, before) -> Duration.ofMillis(Math.min(10L * polls, 100)));
    }
}
