package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an existing table from being switched to {@code semantics: plain} while members run. Their writes would be refused, and their
 * evictions would keep rows.
 */
public record TableSwitch(GridConfig config) {

    private static final String COLUMNS = """
            SELECT attname FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relname = 'entries'""";

    /** A member reports every two seconds, and fences itself when it leaves in order. */
    private static final String RUNNING = """
            SELECT string_agg(address, ', ' ORDER BY address)
            FROM throughline.writer JOIN throughline.writer_seen USING (member)
            WHERE NOT fenced AND seen_at > now() - interval '10 seconds'""";

    /** Returns the reasons for which the migration must not run. */
    public List<String> on(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>();
        for (GridMapConfig map : config.tables()) {
            if (map.isPlain()) {
                check(connection, map, reasons);
            }
        }
        return reasons;
    }

    /** Returns the plain tables whose maps are not plain. A migration does not switch them back, because that drops columns. */
    public List<String> stillPlain(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>();
        for (GridMapConfig map : config.createdTables()) {
            if (!map.isPlain()
                    && Queries.column(connection, COLUMNS, map.schema()).contains(SwitchedSetting.PLAIN.column())) {
                ExpectedTables.of(map).onFormats(connection, config).ifPresent(reasons::add);
            }
        }
        return reasons;
    }

    private void check(Connection connection, GridMapConfig map, List<String> reasons) throws SQLException {
        SwitchedSetting setting = SwitchedSetting.PLAIN;
        List<String> columns = Queries.column(connection, COLUMNS, map.schema());
        if (columns.contains(setting.column())) {
            return;
        }
        String wanted = map.setting() + " has " + setting.text() + " in " + config.file();
        String members = columns.isEmpty() ? null : running(connection);
        if (members != null) {
            reasons.add(wanted + ", but its table cannot be switched while members run without that setting (" + members
                    + "). Stop all members, and try again. A member that was killed counts for 10 more seconds ("
                    + setting.page() + ")");
        }
    }

    private static @Nullable String running(Connection connection) throws SQLException {
        return Queries.prepared(connection, RUNNING)
                .first(row -> row.getString(1))
                .orElse(null);
    }
}
