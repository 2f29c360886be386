package io.throughline.mapstore.table;

import io.throughline.mapstore.common.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/** One shard's record that its grid requires logins (sql/shard/V14__secured.sql). Stateless. */
public final class SecuredMark {

    public static final String TABLE = "throughline.secured";

    private SecuredMark() {}

    public static boolean isOn(Connection connection) throws SQLException {
        return Queries.plain(connection, "SELECT FROM " + TABLE).hasRows();
    }

    /** An existing row is written again, because only a commit that writes waits for a standby. */
    public static Sql set(boolean marked) {
        return Sql.of(
                marked
                        ? "INSERT INTO " + TABLE + " SELECT true WHERE " + SqlTerms.MAY_WRITE
                                + " ON CONFLICT (required) DO UPDATE SET required = true"
                        : "DELETE FROM " + TABLE + " WHERE " + SqlTerms.MAY_WRITE);
    }
}
