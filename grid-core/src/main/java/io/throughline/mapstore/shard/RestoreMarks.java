package io.throughline.mapstore.shard;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/** Reads what a restore has left in a shard's database (docker/pgbackrest/restored.sql). Stateless. */
public final class RestoreMarks {

    /** The SQLState with which restored locks and counters refuse calls. */
    public static final String COUNTERS_REFUSED = "TL002";

    /** Describes that state and the way out, without a full stop. */
    public static final String RAISE_COUNTERS = "a restore has set counters and fences back, so they refuse calls."
            + " Run 'grid-member migrate --raise-counters N' (docs/guides/locks.md)";

    /** Unlike to_regproc, this needs no right on the schema. */
    private static final String COUNTERS_WAIT =
            "SELECT FROM pg_proc WHERE proname = 'refuse_restored_counters' AND pronamespace = to_regnamespace('throughline')";

    private static final String IS_UNSERVED = "SELECT WHERE throughline.is_unserved_since_restore()";

    private RestoreMarks() {}

    public static boolean countersWait(Connection connection) throws SQLException {
        return Queries.plain(connection, COUNTERS_WAIT).hasRows();
    }

    /** Tells whether a restore has undone writes, and no member has served the shard since. */
    public static boolean isUnserved(Connection connection) throws SQLException {
        return Queries.plain(connection, IS_UNSERVED).hasRows();
    }
}
