package io.throughline.mapstore.table;

import io.throughline.mapstore.common.Queries;
import io.throughline.mapstore.config.GridMapConfig;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * What the catalog says about a watched table. Triggers miss what DDL does to rows, and they can be switched off, so members compare this
 * once a second.
 *
 * @param fingerprint changes with the table's files, columns, types, partitions and triggers, also if a trigger is disabled and
 *     enabled again
 * @param watched whether every update and delete fires a trigger of ours
 */
public record TableCatalog(String fingerprint, boolean watched) {

    /**
     * Takes no lock on the table, as pg_partition_tree would. In tgtype, 1 is FOR EACH ROW, 8 is DELETE and 16 is UPDATE. A subscription fires
     * only row triggers that are enabled ALWAYS.
     *
     * <p>Altering an enum or a composite type changes keys and values without a write. That type may lie at any depth of domains,
     * arrays, composite types and ranges.
     */
    private static final String QUERY = """
            WITH RECURSIVE tree (relation) AS (
                SELECT to_regclass(?)::oid
                UNION SELECT inhrelid FROM pg_inherits JOIN tree ON inhparent = relation AND NOT inhdetachpending
            ), used (type) AS (
                SELECT reltype FROM pg_class WHERE oid = to_regclass(?)
                UNION SELECT unnest((
                    SELECT ARRAY[typelem, typbasetype]
                        || ARRAY(SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid AND attnum > 0)
                        || ARRAY(SELECT rngsubtype FROM pg_range WHERE type IN (rngtypid, rngmultitypid))
                    FROM pg_type WHERE oid = type)) FROM used
            ), noting AS (SELECT oid, prosrc FROM pg_proc WHERE oid = to_regproc(?))
            SELECT md5(concat_ws('/', (SELECT prosrc FROM noting), pg_relation_filenode('throughline.change'),
                    ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = ANY (ARRAY(SELECT type FROM used)) ORDER BY oid),
                    ARRAY(SELECT (attname, atttypid) FROM pg_attribute WHERE attnum > 0 AND attrelid = ANY (ARRAY(
                        SELECT typrelid FROM pg_type WHERE oid = ANY (ARRAY(SELECT type FROM used)))) ORDER BY attrelid, attnum),
                    string_agg(concat_ws(',', class.oid, relfilenode, triggers.versions, columns.types), ';' ORDER BY class.oid))),
                coalesce(bool_and(coalesce(triggers.events, 0) & 24 = 24), false)
            FROM tree JOIN pg_class AS class ON class.oid = relation,
            LATERAL (
                SELECT string_agg(xmin::text, ' ' ORDER BY oid) AS versions, bit_or(tgtype) FILTER (WHERE CASE
                    WHEN EXISTS (SELECT FROM pg_subscription_rel WHERE srrelid = relation
                            OR srrelid IN (SELECT relid FROM pg_partition_ancestors(relation))) THEN tgtype & 1 = 1 AND tgenabled = 'A'
                    WHEN EXISTS (SELECT FROM pg_inherits WHERE inhrelid = relation) THEN tgtype & 1 = 1 AND tgenabled IN ('O', 'A')
                    ELSE tgenabled IN ('O', 'A') END) AS events
                FROM pg_trigger WHERE tgrelid = relation AND tgfoid = (SELECT oid FROM noting)) AS triggers,
            LATERAL (
                SELECT string_agg(concat_ws(' ', attname, atttypid, atttypmod,
                    (SELECT oid FROM pg_attrdef WHERE adrelid = relation AND adnum = attnum)),
                    ' ' ORDER BY attnum) AS types
                FROM pg_attribute WHERE attrelid = relation AND attnum > 0) AS columns""";

    public static TableCatalog read(Connection connection, GridMapConfig map) throws SQLException {
        try {
            return Queries.prepared(connection, QUERY, map.table(), map.table(), ChangeNotes.function(map))
                    .one(row -> new TableCatalog(row.getString(1), row.getBoolean(2)));
        } catch (SQLException failure) {
            // A schema that is closed to the members must not stop the feed of the other tables.
            if ("42501".equals(failure.getSQLState())) {
                return new TableCatalog("", false);
            }
            throw failure;
        }
    }
}
