package io.throughline.cli.shards;

import io.throughline.admin.Inspection;
import io.throughline.cli.terminal.CommandFailed;
import io.throughline.cli.terminal.ExitCode;
import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridConfig;
import io.throughline.mapstore.config.GridMapConfig;
import io.throughline.mapstore.config.ShardConfig;
import io.throughline.mapstore.config.UserTableConfig;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Reads the types of a table's columns from PostgreSQL's catalog, down to their innermost parts. Stateless. */
public final class TypeCatalog {

    private static final int ANSWER_SECONDS = 10;
    private static final Duration FAILOVER = Duration.ofSeconds(10);

    private static final String FIELDS = """
            SELECT attname, atttypid, atttypmod FROM pg_attribute
            WHERE attrelid = regclassin(?::text::cstring) AND attnum > 0 AND NOT attisdropped ORDER BY attnum""";

    /** An array gets the sort 'a'. The vectors of the catalog, whose storage is plain, have another syntax. */
    private static final String TYPE = """
            SELECT CASE WHEN typtype = 'b' AND typcategory = 'A' AND typstorage <> 'p' THEN 'a' ELSE typtype::text END AS sort,
                coalesce(rngsubtype, nullif(typbasetype, 0), typelem) AS part, typtypmod, typrelid,
                CASE WHEN typnamespace = 'pg_catalog'::regnamespace THEN typname ELSE '' END AS name,
                format_type(oid, ?) ~ '^numeric[(][0-9]+,([012]|-[0-9]+)[)]' AS short_numeric,
                1234567::money::text AS money_sample, scale(1::money::numeric) AS money_scale
            FROM pg_type LEFT JOIN pg_range ON oid IN (rngtypid, rngmultitypid) WHERE oid = ?::oid""";

    private TypeCatalog() {}

    /**
     * Returns the types of a map's table by the columns' names, or none if the map is not on a user's table.
     *
     * @throws CommandFailed if the table's shard cannot be read
     */
    public static Map<String, SqlType> columnsOf(GridConfig config, GridMapConfig map) {
        UserTableConfig table = map.userTable();
        if (table == null) {
            return Map.of();
        }
        ShardConfig shard = config.shardsOf(map).get(0);
        try (Connection connection = NodeConnections.of(config).primary(shard, ANSWER_SECONDS, FAILOVER)) {
            return columnsOf(connection, table.knownShape().name());
        } catch (SQLException e) {
            throw new CommandFailed(ExitCode.FAILED, shard.name() + " can't be read: " + ServerErrors.explain(e), e);
        }
    }

    /** @param relation the name or the oid of a table or of a composite type's relation */
    public static Map<String, SqlType> columnsOf(Connection connection, String relation) throws SQLException {
        return Queries.prepared(connection, FIELDS, relation)
                .byName(row -> type(connection, row.getLong(2), row.getInt(3)));
    }

    private static SqlType type(Connection connection, long oid, int modifier) throws SQLException {
        return Queries.prepared(connection, TYPE, modifier, oid).one(row -> {
            long part = row.getLong("part");
            return switch (row.getString("sort")) {
                case "d" -> type(connection, part, row.getInt("typtypmod"));
                case "a" -> new SqlType.ArrayOf(type(connection, part, modifier));
                case "r" -> new SqlType.RangeOf(type(connection, part, -1), false);
                case "m" -> new SqlType.RangeOf(type(connection, part, -1), true);
                case "c" -> new SqlType.Composite(columnsOf(connection, row.getString("typrelid")));
                default -> row.getBoolean("short_numeric") ? SqlType.Special.SHORT_NUMERIC : baseType(row);
            };
        });
    }

    private static SqlType baseType(ResultSet row) throws SQLException {
        String name = row.getString("name");
        return switch (name) {
            case "money" -> new SqlType.Money(row.getString("money_sample"), row.getInt("money_scale"));
            case "timetz" -> SqlType.Special.TIMETZ;
            case "interval" -> SqlType.Special.INTERVAL;
            default -> new SqlType.Plain(Inspection.kindOf(name));
        };
    }
}
