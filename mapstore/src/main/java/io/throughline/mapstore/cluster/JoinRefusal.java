package io.throughline.mapstore.cluster;

import com.hazelcast.core.HazelcastInstance;
import io.throughline.mapstore.StartRefusedException;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why a cluster refused this member. Hazelcast 5.7 writes the reason only to its log ({@code BeforeJoinCheckFailureOp} and
 * {@code ConfigMismatchOp}), and then throws an {@link IllegalStateException} without it. Thread-safe.
 */
public final class JoinRefusal {

    private static final String REASON_OF_REFUSAL = "Reason of failure for node join: ";
    private static final Pattern MISMATCH =
            Pattern.compile("A Configuration mismatch was detected: (.*) Node is going to shutdown");

    private volatile @Nullable String reason;

    /** Must be called before the member tries to join. */
    public void watchLogOf(HazelcastInstance member) {
        member.getLoggingService().addLogListener(Level.SEVERE, event -> read(event.getLogRecord()));
    }

    /**
     * Starts the member.
     *
     * @throws StartRefusedException with the logged reason, if a cluster refused the member
     */
    public HazelcastInstance explain(Supplier<HazelcastInstance> start) {
        try {
            return start.get();
        } catch (IllegalStateException e) {
            String logged = reason;
            throw logged == null ? e : new StartRefusedException(logged, e);
        }
    }

    private void read(LogRecord line) {
        String text = String.valueOf(line.getMessage());
        int refusal = text.indexOf(REASON_OF_REFUSAL);
        Matcher mismatch = MISMATCH.matcher(text);
        if (refusal >= 0) {
            reason = text.substring(refusal + REASON_OF_REFUSAL.length());
        } else if (mismatch.find()) {
            reason = "the cluster that this member found has other settings (expected: its own, found: this member's): "
                    + mismatch.group(1)
                    + ". Give hazelcast.yaml the same, or correct join in it; a cluster-name of its own keeps a grid apart from"
                    + " its neighbours";
        }
    }
}
