package io.throughline.mapstore.schema;

import static java.util.stream.Collectors.joining;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compares one table with what members expect of it. Reads the catalog alone, which every role may. */
final class TableCheck {

    private static final String COLUMNS = """
            SELECT attname, CASE WHEN typtype = 'd' THEN typname::text ELSE format_type(atttypid, atttypmod) END
            FROM pg_attribute
            JOIN pg_type ON pg_type.oid = atttypid
              JOIN pg_class ON pg_class.oid = attrelid
              JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = ? AND relname = ? AND attnum > 0 AND NOT attisdropped
            """;

    private static final String MISSING_RIGHTS = """
            SELECT 'USAGE' WHERE NOT has_schema_privilege(?, 'USAGE')
            UNION ALL
            SELECT wanted
            FROM pg_class
              JOIN pg_namespace ON pg_namespace.oid = relnamespace,
              unnest(?) AS wanted
            WHERE nspname = ? AND relname = ? AND NOT has_table_privilege(pg_class.oid, wanted)
            """;

    /** The domain that sql/map makes for value-format any. */
    private static final String SERIALIZED = "serialized";

    private final String schema;
    private final String table;
    private final Map<String, String> columnTypes;
    private final List<String> rights;
    private final Set<String> switchedColumns;

    TableCheck(String schema, String table, Map<String, String> columnTypes, List<String> rights) {
        this(schema, table, columnTypes, rights, Set.of());
    }

    /** @param switchedColumns those that a migration adds to an existing table for a {@link SwitchedSetting} */
    TableCheck(
            String schema,
            String table,
            Map<String, String> columnTypes,
            List<String> rights,
            Set<String> switchedColumns) {
        this.switchedColumns = switchedColumns;
        this.schema = schema;
        this.table = table;
        this.columnTypes = columnTypes;
        this.rights = rights;
    }

    List<String> on(Connection connection, GridConfig config) throws SQLException {
        return compare(columns(connection, table), connection, config);
    }

    /** Returns what would still be wrong after a migration, which fills a new schema and switches an existing table. */
    List<String> afterMigration(Connection connection, GridConfig config) throws SQLException {
        if (columns(connection, GridTables.HISTORY).isEmpty()) {
            return List.of();
        }
        Map<String, String> found = columns(connection, table);
        if (!found.isEmpty()) {
            switchedColumns.forEach(column -> found.putIfAbsent(column, columnTypes.get(column)));
        }
        return compare(found, connection, config);
    }

    private List<String> compare(Map<String, String> found, Connection connection, GridConfig config)
            throws SQLException {
        if (found.isEmpty()) {
            return List.of("has no table " + name()
                    + ". Run grid-member migrate, or start one member with a migration block in " + config.file()
                    + ", which makes it");
        }
        List<String> reasons = new ArrayList<>();
        Optional<String> otherSetting = settingDifference(found, config);
        columnTypes.keySet().stream()
                .filter(column -> otherSetting.isEmpty() || !switchedColumns.contains(column))
                .forEach(column -> difference(column, found, config).ifPresent(reasons::add));
        otherSetting.ifPresent(reasons::add);
        List<String> missing = missingRights(connection);
        if (!missing.isEmpty()) {
            reasons.add(rightsMissing(missing, config.database().credentials().user()));
        }
        return reasons;
    }

    /**
     * Compares what a client must agree on, if the table exists. That is the key's type, and the value's type where PostgreSQL would take
     * one kind of bytes for the other.
     */
    Optional<String> onFormats(Connection connection, GridConfig config) throws SQLException {
        Map<String, String> found = columns(connection, table);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        boolean serialized = SERIALIZED.equals(found.get("value")) || SERIALIZED.equals(columnTypes.get("value"));
        return difference("key", found, config)
                .or(() -> serialized ? difference("value", found, config) : Optional.empty())
                .or(() -> settingDifference(found, config));
    }

    /** A plain table has the columns of both settings, so that setting is compared first. */
    private Optional<String> settingDifference(Map<String, String> found, GridConfig config) {
        return Stream.of(SwitchedSetting.PLAIN, SwitchedSetting.ROW_TTL)
                .filter(setting -> found.containsKey(setting.column()) != columnTypes.containsKey(setting.column()))
                .findFirst()
                .map(setting -> found.containsKey(setting.column())
                        ? name() + " has the column " + setting.column() + ", but its map lacks " + setting.text()
                                + " in " + config.file()
                                + (keepsEntries(config)
                                        ? ", which its keep-for excludes. Remove keep-for"
                                        : ". Set that")
                                + ", or switch the table back as " + setting.page()
                                + " describes"
                        : name() + " has no column " + setting.column() + ", but its map has " + setting.text() + " in "
                                + config.file() + ". Run grid-member migrate with that file, which adds the column ("
                                + setting.page() + ")");
    }

    private boolean keepsEntries(GridConfig config) {
        return config.tables().stream()
                .anyMatch(map -> map.keepsEntries() && map.schema().equals(schema));
    }

    private Optional<String> difference(String column, Map<String, String> found, GridConfig config) {
        String type = found.getOrDefault(column, "");
        String expected = columnTypes.get(column);
        return type.equals(expected)
                ? Optional.empty()
                : Optional.of(name()
                        + (type.isEmpty() ? " has no column " + column : " has column " + column + " of type " + type)
                        + "; expected " + column + " " + expected + remedy(column, type, config));
    }

    private String name() {
        return "\"" + schema + "\"." + table;
    }

    private String remedy(String column, String type, GridConfig config) {
        boolean isKey = column.equals("key");
        if (type.isEmpty() && switchedColumns.contains(column)) {
            return ". Run grid-member migrate, which adds it";
        }
        if (!(isKey || column.equals("value")) || type.isEmpty()) {
            return ". Someone has changed the table since its migration; change it back";
        }
        return config.tables().stream()
                .filter(map -> map.schema().equals(schema))
                .map(map -> ", as " + map.setting() + " has " + column + "-format "
                        + (isKey ? map.keyFormat().name() : map.valueFormat().name()).toLowerCase(Locale.ROOT)
                        + ". Correct that, or give the map another schema, in " + config.file())
                .collect(joining());
    }

    private String rightsMissing(List<String> missing, String role) {
        List<String> grants = new ArrayList<>();
        if (missing.contains("USAGE")) {
            grants.add("GRANT USAGE ON SCHEMA \"" + schema + "\" TO \"" + role + "\";");
        }
        List<String> onTable =
                missing.stream().filter(right -> !right.equals("USAGE")).toList();
        if (!onTable.isEmpty()) {
            grants.add("GRANT " + String.join(", ", onTable) + " ON " + name() + " TO \"" + role + "\";");
        }
        return name() + ": role " + role + " lacks " + String.join(", ", missing) + ". Run as the owner: "
                + String.join(" ", grants);
    }

    private Map<String, String> columns(Connection connection, String relation) throws SQLException {
        return Queries.prepared(connection, COLUMNS, schema, relation).byName(row -> row.getString(2));
    }

    private List<String> missingRights(Connection connection) throws SQLException {
        return Queries.prepared(
                        connection,
                        MISSING_RIGHTS,
                        schema,
                        connection.createArrayOf("text", rights.toArray()),
                        schema,
                        table)
                .list(row -> row.getString(1));
    }
}
