package io.throughline.mapstore.schema;

import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an existing table from being switched to {@code entry-ttl: row} while members run. They were started with {@code memory}, so they
 * would drop the times to live that they are given, and would read expired rows as entries.
 */
record EntryTtlSwitch(GridConfig config) {

    private static final String LACKS_THE_COLUMN = """
            SELECT FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relname = 'entries'
                AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = pg_class.oid AND attname = 'expires_at')""";

    /** A member reports every two seconds, and fences itself when it leaves in order. */
    private static final String RUNNING = """
            SELECT string_agg(address, ', ' ORDER BY address)
            FROM throughline.writer JOIN throughline.writer_seen USING (member)
            WHERE NOT fenced AND seen_at > now() - interval '10 seconds'""";

    /** Returns the reasons for which the migration must not run. */
    List<String> on(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>();
        for (GridMapConfig map : config.tables()) {
            String running = map.rowsExpire() && lacksTheColumn(connection, map) ? running(connection) : null;
            if (running != null) {
                reasons.add(
                        map.setting() + " has entry-ttl: row in " + config.file()
                                + ", but its table cannot be switched while members run without that setting ("
                                + running
                                + "). Stop all members, and try again. A member that was killed counts for 10 more seconds (docs/guides/expiry.md)");
            }
        }
        return reasons;
    }

    private static boolean lacksTheColumn(Connection connection, GridMapConfig map) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(LACKS_THE_COLUMN)) {
            statement.setString(1, map.schema());
            try (ResultSet table = statement.executeQuery()) {
                return table.next();
            }
        }
    }

    private static @Nullable String running(Connection connection) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(RUNNING);
                ResultSet row = statement.executeQuery()) {
            return row.next() ? row.getString(1) : null;
        }
    }
}
