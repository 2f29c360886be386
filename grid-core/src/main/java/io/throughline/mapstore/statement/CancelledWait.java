package io.throughline.mapstore.statement;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/**
 * The warning that a commit's wait for its standbys was cancelled, which PostgreSQL reports as a success. A trigger's notices
 * say nothing of the kind.
 */
final class CancelledWait {

    /**
     * Where PostgreSQL waits. Its text is in the language of lc_messages, and its SQLState, 01000, that of any RAISE WARNING.
     */
    private static final String SOURCE = "syncrep.c";

    private CancelledWait() {}

    /** Of what was executed last. */
    static boolean warnedOf(Statement statement) throws SQLException {
        for (@Nullable SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
            if (!(each instanceof PSQLWarning warning) || isOne(warning.getServerErrorMessage())) {
                return true;
            }
        }
        return false;
    }

    /** One that doesn't say where it is from may be. */
    private static boolean isOne(ServerErrorMessage message) {
        @Nullable String file = message.getFile();
        return file == null || file.endsWith(SOURCE);
    }
}
