package io.throughline.mapstore.heap;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows that were loaded for one operation. They count against the heap until that operation ends. Thread-safe. */
public final class LoadClaim {

    private final Allowance allowance;
    private final Supplier<@Nullable String> veto;
    private long bytes;
    private boolean ended;
    private @Nullable String refusal;

    /** @param veto returns a reason if the operation's call must load no more */
    LoadClaim(Allowance allowance, Supplier<@Nullable String> veto) {
        this.allowance = allowance;
        this.veto = veto;
    }

    synchronized void add(long loaded) {
        if (!ended) {
            bytes += loaded;
            allowance.take(loaded);
        }
    }

    synchronized long bytes() {
        return bytes;
    }

    /** The operation fails with its first refused load, so its other loads are refused too. */
    synchronized void refuse(String reason) {
        refusal = reason;
    }

    /** Why this operation loads no more, or null if it may go on. */
    synchronized @Nullable String refusal() {
        if (refusal == null && !ended) {
            refusal = veto.get();
        }
        return refusal;
    }

    /** @return why a load of the operation was refused, or null if none was */
    public synchronized @Nullable String end() {
        ended = true;
        allowance.giveBack(bytes, refusal == null && bytes > HeapLimits.SMALL_BYTES);
        bytes = 0;
        return refusal;
    }
}
