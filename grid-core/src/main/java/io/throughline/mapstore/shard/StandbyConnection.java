package io.throughline.mapstore.shard;

import java.sql.Connection;

/** A connection on loan to what was a standby when it was opened. For one thread. */
public final class StandbyConnection implements AutoCloseable {

    private final Standby standby;
    private final Connection connection;
    private boolean discarded;

    StandbyConnection(Standby standby, Connection connection) {
        this.standby = standby;
        this.connection = connection;
    }

    public Connection jdbc() {
        return connection;
    }

    /** It has answered. */
    public void upToDate() {
        standby.upToDate();
    }

    /** It has not replayed enough to answer: others are asked for a moment. */
    public void behind() {
        standby.behind();
    }

    /** It is of no use, and so are its siblings. */
    public void discard(String why) {
        discarded = true;
        standby.discard(connection, why);
    }

    @Override
    public void close() {
        if (!discarded) {
            standby.giveBack(connection);
        }
    }
}
