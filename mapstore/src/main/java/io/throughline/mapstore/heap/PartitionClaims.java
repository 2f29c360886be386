package io.throughline.mapstore.heap;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operation that a load belongs to. Hazelcast runs one operation at a time for each map and partition, so a load belongs to
 * the one that is running when the load is submitted. Gathered writes run beside each other, and have claims of their own. Thread-safe.
 */
public final class PartitionClaims {

    private @Nullable Supplier<@Nullable String> vetoOfRunning;
    private @Nullable LoadClaim claim;

    PartitionClaims() {}

    /** @param veto returns a reason if the operation's call must load no more */
    public synchronized void operationBegins(Supplier<@Nullable String> veto) {
        vetoOfRunning = veto;
    }

    /** @return why a load of the operation was refused, or null if none was */
    public synchronized @Nullable String operationEnds() {
        LoadClaim ended = claim;
        claim = null;
        vetoOfRunning = null;
        return ended == null ? null : ended.end();
    }

    /** Null if no operation is running. Most operations load nothing, so the claim is made only when it is needed. */
    synchronized @Nullable LoadClaim current(Allowance allowance) {
        if (claim == null && vetoOfRunning != null) {
            claim = new LoadClaim(allowance, vetoOfRunning);
        }
        return claim;
    }
}
