package io.throughline.mapstore.schema;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.TableShape;
import io.throughline.mapstore.config.TableShape.BaseType;
import io.throughline.mapstore.config.TableShape.Kind;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What PostgreSQL's catalog says about one of the user's tables. Every role may read the catalog.
 *
 * @param uniqueIndexes the columns of each index that keeps them unique in all rows and at all times
 */
public record UserTableCatalog(Relation relation, List<Attribute> attributes, List<List<String>> uniqueIndexes) {

    /** @param kind as {@code pg_class.relkind} */
    public record Relation(
            long oid,
            String schema,
            String table,
            String kind,
            boolean unlogged,
            boolean rowSecurity,
            boolean rules,
            boolean inherited,
            boolean ownGuardsOnly) {

        public String name() {
            return TableShape.quoted(schema) + "." + TableShape.quoted(table);
        }

        public boolean isView() {
            return kind.equals("v") || kind.equals("m");
        }
    }

    /**
     * @param declared the type as the table declares it
     * @param length the most characters of a varchar or char(n), the digits after the second of a timestamp, or 0
     * @param computed whether PostgreSQL refuses a value for the column
     * @param primary the column's place in the primary key, counted from 1, or 0
     * @param canCollide whether the column is part of a unique index or of an exclusion constraint
     */
    record Attribute(
            String name,
            String declared,
            Kind kind,
            boolean array,
            int length,
            boolean notNull,
            boolean computed,
            boolean fromSequence,
            boolean deterministic,
            int primary,
            boolean canCollide,
            BaseType type) {}

    private static final String RELATION = """
            SELECT class.oid, nspname, relname, relkind, relpersistence <> 'p', relrowsecurity,
                EXISTS (SELECT FROM pg_rewrite WHERE ev_class = class.oid),
                relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = class.oid),
                ARRAY(SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace('throughline')
                    AND relname IN ('row_guard', 'own_row_guard') AND has_table_privilege(oid, 'INSERT')) = '{own_row_guard}'
            FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace,
                (VALUES (?::text[], ?::text[])) AS given (schemas, tables)
            WHERE nspname = ANY (schemas) AND relname = ANY (tables) AND relkind IN ('r', 'p', 'v', 'm', 'f')
            ORDER BY array_position(schemas, nspname::text), array_position(tables, relname::text) LIMIT 1""";

    public static final String SEQUENCES = """
            pg_attrdef AS fallback JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = fallback.oid
            JOIN pg_class AS sequence ON refclassid = 'pg_class'::regclass AND sequence.oid = refobjid AND sequence.relkind = 'S'""";

    /** The recursion leads from a column's type through its domains and at most one array to a base type. */
    private static final String ATTRIBUTES = """
            WITH RECURSIVE own AS (SELECT * FROM pg_attribute WHERE attrelid = ?::oid AND attnum > 0 AND NOT attisdropped),
            step (number, type, modifier, in_array, depth) AS (
                SELECT attnum, atttypid, atttypmod, false, 0 FROM own
                UNION ALL
                SELECT number, CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, greatest(modifier, typtypmod),
                    in_array OR typtype <> 'd', depth + 1
                FROM step JOIN pg_type ON oid = type
                WHERE typtype = 'd' OR (typcategory = 'A' AND typstorage <> 'p' AND NOT in_array))
            SELECT DISTINCT ON (attnum) attname, format_type(atttypid, atttypmod),
                CASE WHEN typnamespace = 'pg_catalog'::regnamespace THEN typname ELSE '' END, in_array,
                CASE WHEN typname IN ('varchar', 'bpchar') THEN greatest(modifier - 4, 0)
                     WHEN typname IN ('timestamp', 'timestamptz') THEN coalesce(nullif(modifier, -1), 6) END,
                attnotnull, attgenerated <> '' OR attidentity = 'a',
                attidentity <> '' OR EXISTS (SELECT FROM %s WHERE adrelid = attrelid AND adnum = attnum),
                coalesce((SELECT collisdeterministic FROM pg_collation WHERE oid = attcollation), true),
                (SELECT array_position(conkey, attnum) FROM pg_constraint WHERE conrelid = attrelid AND contype = 'p'),
                EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND (indisunique OR indisexclusion) AND attnum = ANY (indkey)),
                (SELECT nspname FROM pg_namespace WHERE oid = typnamespace), typname, typtype = 'e',
                typnamespace <> 'pg_catalog'::regnamespace AND EXISTS (SELECT FROM pg_operator
                    WHERE oprname = '=' AND oprleft = type AND oprright = type AND oprnamespace = typnamespace)
            FROM own JOIN step ON number = attnum JOIN pg_type ON pg_type.oid = type
            ORDER BY attnum, depth DESC""".formatted(SEQUENCES);

    /**
     * An expression has no attribute, so its index fails the count. So does an index of several columns with other collations than theirs,
     * which no lookup would use. ON CONFLICT refuses an index with a deferrable twin, whatever columns either has under INCLUDE
     * ({@code infer_arbiter_indexes} in plancat.c). Released versions accept both for one column, and for a primary key.
     */
    private static final String UNIQUE_INDEXES = """
            SELECT array_agg(attname::text ORDER BY place) FROM pg_index AS own, generate_series(0, indnkeyatts - 1) AS place, pg_attribute
            WHERE indrelid = ?::oid AND indisunique AND indisvalid AND indimmediate AND indpred IS NULL
                AND attrelid = indrelid AND attnum = indkey[place] AND (indnkeyatts = 1 OR indisprimary OR (attcollation = indcollation[place]
                    AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = own.indrelid AND indisunique AND NOT indimmediate
                        AND indkey[0:indnkeyatts - 1] @> own.indkey[0:indnkeyatts - 1] AND indnkeyatts = own.indnkeyatts)))
            GROUP BY indexrelid, indnkeyatts HAVING count(*) = indnkeyatts ORDER BY bool_and(attnotnull) DESC, indexrelid""";

    /** The role may not exist yet. An identity column needs no right on its sequence, and a serial column does. */
    private static final String GRANTS = """
            WITH given (name, role, relation, rights) AS (VALUES (?, to_regrole(quote_ident(?))::oid, ?::oid, ?::text[]))
            SELECT format('GRANT %%s ON %%s TO %%I', lacking, object, name) FROM given, LATERAL (
                SELECT 'USAGE', 'SCHEMA ' || relnamespace::regnamespace FROM pg_class
                WHERE oid = relation AND has_schema_privilege(CASE WHEN role IS NULL THEN 'public' ELSE name END::name, relnamespace, 'USAGE') IS NOT TRUE
                UNION ALL
                SELECT string_agg(wanted, ', '), ? FROM unnest(rights) AS wanted
                WHERE has_table_privilege(role, relation, wanted) IS NOT TRUE HAVING count(*) > 0
                UNION ALL
                SELECT DISTINCT 'USAGE', format('SEQUENCE %%s.%%I', sequence.relnamespace::regnamespace, sequence.relname) FROM %s
                WHERE adrelid = relation AND 'INSERT' = ANY (rights)
                  AND CASE WHEN sequence.relkind = 'S' THEN has_sequence_privilege(role, sequence.oid, 'USAGE') END IS NOT TRUE
            ) AS missing (lacking, object)""".formatted(SEQUENCES);

    private static final Map<String, Kind> KINDS = Map.ofEntries(
            Map.entry("bool", Kind.BOOLEAN),
            Map.entry("int2", Kind.SMALLINT),
            Map.entry("int4", Kind.INTEGER),
            Map.entry("int8", Kind.BIGINT),
            Map.entry("float4", Kind.REAL),
            Map.entry("float8", Kind.DOUBLE),
            Map.entry("numeric", Kind.NUMERIC),
            Map.entry("text", Kind.TEXT),
            Map.entry("varchar", Kind.TEXT),
            Map.entry("uuid", Kind.UUID),
            Map.entry("bytea", Kind.BYTEA),
            Map.entry("json", Kind.JSON),
            Map.entry("jsonb", Kind.JSON),
            Map.entry("date", Kind.DATE),
            Map.entry("time", Kind.TIME),
            Map.entry("timestamp", Kind.TIMESTAMP),
            Map.entry("timestamptz", Kind.TIMESTAMPTZ));

    static Kind kindOf(String type) {
        return KINDS.getOrDefault(type, Kind.OTHER);
    }

    public static Optional<UserTableCatalog> read(Connection connection, TableName name) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(RELATION)) {
            statement.setArray(
                    1,
                    connection.createArrayOf("text", name.schema().spellings().toArray()));
            statement.setArray(
                    2, connection.createArrayOf("text", name.table().spellings().toArray()));
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                Relation relation = new Relation(
                        row.getLong(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        row.getBoolean(7),
                        row.getBoolean(8),
                        row.getBoolean(9));
                List<List<String>> indexes = Queries.prepared(connection, UNIQUE_INDEXES, relation.oid())
                        .list(index -> List.of((String[]) index.getArray(1).getArray()));
                return Optional.of(new UserTableCatalog(relation, attributes(connection, relation), indexes));
            }
        }
    }

    private static List<Attribute> attributes(Connection connection, Relation relation) throws SQLException {
        return Queries.prepared(connection, ATTRIBUTES, relation.oid()).list(row -> {
            Kind kind = kindOf(row.getString(3));
            // In JSON, the arrays inside an array of documents could not be told from its own dimensions.
            boolean asText = kind == Kind.JSON && row.getBoolean(4);
            return new Attribute(
                    row.getString(1),
                    row.getString(2),
                    asText ? Kind.OTHER : kind,
                    !asText && row.getBoolean(4),
                    row.getInt(5),
                    row.getBoolean(6),
                    row.getBoolean(7),
                    row.getBoolean(8),
                    row.getBoolean(9),
                    row.getInt(10),
                    row.getBoolean(11),
                    new BaseType(
                            row.getString(12),
                            (asText ? "_" : "") + row.getString(13),
                            row.getBoolean(14),
                            row.getBoolean(15)));
        });
    }

    /** Returns the tables whose names differ from this one only in their schema or their capitals. */
    static List<String> similarTo(Connection connection, TableName name) throws SQLException {
        return Queries.column(connection, """
                SELECT format('%s.%I', relnamespace::regnamespace, relname) FROM pg_class
                WHERE lower(relname) = lower(?) AND relkind IN ('r', 'p', 'v', 'm') ORDER BY 1 LIMIT 5""", name.table().spellings().get(0));
    }

    /** Returns the statements that give a role the rights that it lacks. */
    List<String> missingGrants(Connection connection, String role, boolean readOnly) throws SQLException {
        return Queries.column(
                connection,
                GRANTS,
                role,
                role,
                Long.toString(relation.oid()),
                readOnly || relation.isView() ? "{SELECT}" : "{SELECT,INSERT,UPDATE,DELETE}",
                relation.name());
    }
}
