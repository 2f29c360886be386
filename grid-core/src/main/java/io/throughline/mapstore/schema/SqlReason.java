package io.throughline.mapstore.schema;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

/** What PostgreSQL or its driver said, as part of a sentence. */
public final class SqlReason {

    private SqlReason() {}

    public static String of(SQLException e) {
        if (e instanceof SQLTransientConnectionException && e.getCause() instanceof SQLException cause) {
            return of(cause); // a pool says only that it had no connection in time
        }
        String message = String.valueOf(e.getMessage()).strip().replaceAll("\\.?\\s*\\n\\s*", "; ");
        return message.replaceAll("\\.$", "") + " (SQLState " + e.getSQLState() + ")";
    }
}
