package io.throughline.mapstore.shard;

import java.sql.SQLException;
import java.time.Duration;

/** A write was not sent, because the shard's primary is read-only. */
public final class ReadOnlyException extends SQLException {

    public static final String WHAT = "the shard's primary is read-only (default_transaction_read_only)";
    public static final String WAY_OUT =
            "Switch that setting off. If a provider has set it, the server's disk is probably full.";

    private static final long serialVersionUID = 1L;

    private final Duration age;

    ReadOnlyException(Duration age) {
        super(WHAT, "25006");
        this.age = age;
    }

    /**
     * Tells whether a write with this timeout should be refused at once. A planned switchover may begin by making the primary read-only, so
     * writes wait at first. They must not go on doing so, because a waiting write holds up the gets of its partition.
     */
    public boolean hasOutlasted(Duration timeout) {
        return age.compareTo(timeout) >= 0;
    }
}
