package io.throughline.mapstore.migration;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.schema.SqlFiles;
import io.throughline.mapstore.table.Table;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Gives an existing table {@code entry-ttl: row} while members without that setting go on using it. */
final class ExpirySwitch {

    private static final String TABLE =
            "SELECT pg_class.oid FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace WHERE nspname = ? AND relname = 'entries'";

    private static final String LACKS_COLUMN = TABLE
            + " AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = pg_class.oid AND attname = 'expires_at')";

    private static final String WAITS = TABLE
            + " AND EXISTS (SELECT FROM pg_constraint WHERE conrelid = pg_class.oid AND conname = 'writer_needs_restarted_members')";

    private static final String LACKS_INDEX = TABLE
            + " AND NOT EXISTS (SELECT FROM pg_index JOIN pg_class AS index ON index.oid = indexrelid"
            + " WHERE indrelid = pg_class.oid AND index.relname = 'entries_expires_at' AND indisvalid)";

    private ExpirySwitch() {}

    /**
     * Returns the steps that the table needs after its migrations, each of which is a transaction. This must be asked before those
     * migrations, which make a new table look like an existing one.
     */
    static List<String> steps(Connection owner, Table table) throws SQLException {
        if (!table.has(Table.Trait.ROW_ENDS)) {
            return List.of();
        }
        String schema = table.config().schema();
        List<String> steps = new ArrayList<>();
        if (Queries.prepared(owner, LACKS_COLUMN, schema).hasRows() && !table.has(Table.Trait.PLAIN)) {
            steps.add(script("column.sql", table) + script("wait_for_members.sql", table));
        } else if (Queries.prepared(owner, WAITS, schema).hasRows()) {
            steps.add(script("members_have_left.sql", table));
        }
        return steps;
    }

    /** Returns the statements that build the index which column.sql leaves out on a large table. They hold up no write. */
    static List<String> index(Connection owner, Table table) throws SQLException {
        String schema = table.config().schema();
        if (!table.has(Table.Trait.ROW_ENDS)
                || !Queries.prepared(owner, LACKS_INDEX, schema).hasRows()) {
            return List.of();
        }
        // A build that was cut short has left an invalid index.
        return List.of(
                "DROP INDEX CONCURRENTLY IF EXISTS \"" + schema + "\".entries_expires_at;",
                "CREATE INDEX CONCURRENTLY entries_expires_at ON " + table.name()
                        + " (expires_at) WHERE expires_at IS NOT NULL;");
    }

    private static String script(String file, Table table) {
        return SqlFiles.script("expiry/" + file, SchemaHistory.placeholders(table));
    }
}
