package io.throughline.admin.inspection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Between a server's clock and this machine's. */
final class ServerClock {

    private static final String NOW = "SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint";

    private ServerClock() {}

    /** Off by half of the time that the answer takes, at most. */
    static long aheadMillis(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            long asked = System.currentTimeMillis();
            try (ResultSet row = statement.executeQuery(NOW)) {
                long answered = System.currentTimeMillis();
                row.next();
                return row.getLong(1) - (asked + answered) / 2;
            }
        }
    }
}
