package io.throughline.admin.setup;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.schema.Pause;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Brings what ALTER SYSTEM has written into force. */
final class SettingsReload {

    /** Whether this session, and so the server before it, has read the settings again. */
    private static final String IN_FORCE = "SELECT pg_conf_load_time() > ?::timestamptz";

    private static final String LOG_LEVEL_OF_ALTER_SYSTEM = """
            SELECT setting FROM pg_file_settings
            WHERE name = 'log_min_messages' AND sourcefile LIKE '%postgresql.auto.conf'
            ORDER BY seqno DESC""";

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final int PAUSES = 500;

    private SettingsReload() {}

    static void run(Connection connection) throws SQLException {
        String before = Queries.one(connection, "SELECT pg_conf_load_time()");
        Queries.execute(connection, "SELECT pg_reload_conf()");
        for (int pause = 0; pause < PAUSES && !Queries.holds(connection, IN_FORCE, before); pause++) {
            if (!Pause.of(PAUSE)) {
                return;
            }
        }
    }

    /** Runs an ALTER SYSTEM whose value may hold a password, and reloads. For that moment the server logs only fatal errors. */
    static void unlogged(Connection superuser, String alterSystem) throws SQLException {
        List<String> level = Queries.column(superuser, LOG_LEVEL_OF_ALTER_SYSTEM);
        Queries.execute(superuser, "ALTER SYSTEM SET log_min_messages = fatal");
        try {
            run(superuser);
            Queries.execute(superuser, alterSystem);
            run(superuser);
        } finally {
            Queries.execute(
                    superuser,
                    "ALTER SYSTEM SET log_min_messages = "
                            + (level.isEmpty() ? "DEFAULT" : ServerPreparation.literal(level.get(0))));
            run(superuser);
        }
    }
}
