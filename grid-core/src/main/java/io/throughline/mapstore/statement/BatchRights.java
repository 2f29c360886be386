package io.throughline.mapstore.statement;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * What a shard allows a member's batches to do for resilient clients. Earlier releases needed neither right, so a member works without them.
 *
 * @param writesReceipts false until the schema migration for {@link Receipts} has run
 * @param seesLocks false if an administrator has revoked {@code pg_locks} or advisory locks, with which deletes wait for a {@link Cutoff}
 */
public record BatchRights(boolean writesReceipts, boolean seesLocks) {

    public static final BatchRights ALL = new BatchRights(true, true);

    private static final String QUERY = """
            SELECT has_table_privilege(to_regclass('throughline.receipt'), 'INSERT'),
                has_table_privilege('pg_catalog.pg_locks', 'SELECT') AND has_function_privilege('pg_lock_status()', 'EXECUTE')
                    AND has_function_privilege('pg_advisory_xact_lock(bigint)', 'EXECUTE')""";

    public static BatchRights of(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(QUERY);
                ResultSet row = statement.executeQuery()) {
            row.next();
            return new BatchRights(row.getBoolean(1), row.getBoolean(2));
        }
    }
}
