package io.throughline.admin.inspection;

import io.throughline.mapstore.config.Durability;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Settings without which a server forgets what it has committed, or no standby can follow it. */
public final class DiskSettings {

    private static final String WRONG = """
            SELECT name, setting, pending_restart
            FROM pg_settings
            WHERE name IN ('fsync', 'full_page_writes') AND setting = 'off' OR name = 'wal_level' AND setting = 'minimal'""";

    private DiskSettings() {}

    /**
     * A provider's storage decides for itself what these settings must be, and a single server needs no WAL for standbys.
     *
     * @return what is wrong, what follows, and the way out
     */
    public static List<String> faults(Connection connection, Durability durability) throws SQLException {
        if (durability == Durability.PROVIDER) {
            return List.of();
        }
        List<String> faults = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(WRONG)) {
            while (row.next()) {
                String name = row.getString(1);
                boolean level = name.equals("wal_level");
                if (level && durability == Durability.SINGLE) {
                    continue;
                }
                faults.add(name + " is " + row.getString(2)
                        + (level ? ": no standby can follow it. " : ": a power cut can take what was acknowledged. ")
                        + (row.getBoolean(3)
                                ? ""
                                : "ALTER SYSTEM SET " + name + " = " + (level ? "replica" : "on") + ", and ")
                        + (level ? "restart it" : "SELECT pg_reload_conf()"));
            }
        }
        return faults;
    }
}
