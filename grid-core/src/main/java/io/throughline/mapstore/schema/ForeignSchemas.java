package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds schemas that hold someone else's tables, before anything is put beside them. */
public final class ForeignSchemas {

    private static final String TABLES = """
            SELECT string_agg(relname, ', ' ORDER BY relname)
            FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relkind IN ('r', 'p', 'v', 'm', 'f')
            HAVING NOT bool_or(relname = ?)
            """;

    private final GridConfig config;

    public ForeignSchemas(GridConfig config) {
        this.config = config;
    }

    public List<String> on(Connection connection) throws SQLException {
        List<String> reasons = new ArrayList<>();
        String grid = foreignTables(connection, GridTables.SCHEMA);
        if (!grid.isEmpty()) {
            reasons.add("schema throughline holds tables that Throughline didn't make (" + grid
                    + "). Give the grid a database of its own (database.name in " + config.file() + ")");
        }
        for (GridMapConfig map : config.createdTables()) {
            String tables = foreignTables(connection, map.schema());
            if (!tables.isEmpty()) {
                reasons.add("schema " + map.schema() + " holds tables that Throughline didn't make (" + tables
                        + "). Give " + map.setting() + " another schema in " + config.file());
            }
        }
        return reasons;
    }

    private static String foreignTables(Connection connection, String schema) throws SQLException {
        return Queries.prepared(connection, TABLES, schema, GridTables.HISTORY)
                .result(row -> row.next() ? row.getString(1) : "");
    }
}
