package io.throughline.mapstore.statement;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * What a shard allows a member's batches to do for resilient clients. A member works without that right.
 *
 * @param seesLocks false if an administrator has revoked {@code pg_locks} or advisory locks, with which deletes wait for a {@link Cutoff}
 */
public record BatchRights(boolean seesLocks) {

    public static final BatchRights ALL = new BatchRights(true);

    private static final String QUERY = """
            SELECT has_table_privilege('pg_catalog.pg_locks', 'SELECT') AND has_function_privilege('pg_lock_status()', 'EXECUTE')
                AND has_function_privilege('pg_advisory_xact_lock(bigint)', 'EXECUTE')""";

    public static BatchRights of(Connection connection) throws SQLException {
        return new BatchRights(Queries.holds(connection, QUERY));
    }
}
