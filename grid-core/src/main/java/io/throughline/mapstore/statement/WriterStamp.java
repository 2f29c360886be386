package io.throughline.mapstore.statement;

import java.util.UUID;

/** By what right a statement is sent: it applies only while the writer isn't fenced and its epoch is still this one. */
public record WriterStamp(UUID member, long epoch) {

    /** The function first_epoch of sql/routes/routes.sql has the same number. */
    private static final long EPOCHS_OF_A_VERSION = 1_000_000_000;

    /** Returns the version that the shard's routes have for as long as this stamp is valid. */
    public long routesVersion() {
        return epoch / EPOCHS_OF_A_VERSION;
    }

    /** Tells whether the writer's epoch has been raised since. A change of the routes does not count, because a failover can undo it. */
    boolean isOutdatedBy(long present) {
        return present % EPOCHS_OF_A_VERSION > epoch % EPOCHS_OF_A_VERSION;
    }
}
