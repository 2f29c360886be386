-- Gives a map the view "living", which has the entries that a get would find (docs/guides/sql.md). It runs after the migrations of a map
-- that lacks the view, and leaves no trace in the history.
--
-- The view reaches the table through a function, which PostgreSQL inlines whenever it plans a query. So the view follows the table's
-- present columns, and keeps nobody from changing them. The function runs with the reader's rights, so granting the view gives nothing away.

-- Element p + 1 is false if this shard's rows of partition p are only copies. A stable function sees the snapshot of the query that calls it.
-- It runs as its owner, so that readers need no right on the schema throughline.
CREATE OR REPLACE FUNCTION "${schema}".served_partitions() RETURNS boolean[] LANGUAGE plpgsql STABLE PARALLEL SAFE
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    IF to_regclass('throughline.routes') IS NULL THEN
        RETURN '{}';
    END IF;
    -- This fails while a restored shard lacks rows. Routes from before 0.5.0 have no such list until a restore adds it.
    IF to_regproc('throughline.missing_partitions') IS NOT NULL THEN
        PERFORM throughline.require_partitions(ARRAY[missing])
        FROM throughline.routes, unnest(throughline.missing_partitions()) AS missing WHERE served[missing + 1];
    END IF;
    RETURN coalesce((SELECT served FROM throughline.routes), '{}');
END
$$;

DO $$
DECLARE
    names text;
    columns text;
BEGIN
    -- Without the table's collations, no query on the view could use its indexes.
    SELECT string_agg(name, ', ' ORDER BY place), string_agg(name || ' ' || type, ', ' ORDER BY place) INTO names, columns
    FROM (SELECT attname::text, array_position('{map,key,value,partition,written_at}', attname::text),
              format_type(atttypid, NULL) || coalesce(' COLLATE ' || nullif(attcollation, 0)::regcollation, '')
          FROM pg_attribute WHERE attrelid = to_regclass('"${schema}".entries') AND attname IN ('map', 'key', 'value', 'partition', 'written_at')
          UNION ALL
          SELECT 'expires_at', 6, 'timestamptz'
          UNION ALL
          SELECT 'long_key', 7, 'bytea' WHERE '${key_type}' = 'bytea') AS listed (name, place, type)
    HAVING count(*) FILTER (WHERE name IN ('key', 'value', 'partition', 'written_at')) = 4;
    -- A member's start says what is wrong with such a table.
    IF NOT FOUND THEN
        RETURN;
    END IF;
    -- A column that the table lacks is found in the outer query. The last condition is tested once, even if no row matches.
    EXECUTE format($function$
        CREATE OR REPLACE FUNCTION "${schema}".living_rows() RETURNS SETOF record LANGUAGE sql STABLE PARALLEL SAFE AS $body$
            SELECT entry.* FROM (SELECT NULL::timestamptz AS expires_at, NULL::bytea AS long_key) AS absent, LATERAL (
                SELECT %s FROM "${schema}".entries
                WHERE value IS NOT NULL AND (expires_at IS NULL OR expires_at > now())
                  AND (SELECT "${schema}".served_partitions())[partition + 1] IS NOT FALSE
                  AND (SELECT "${schema}".served_partitions()) IS NOT NULL) AS entry
        $body$ $function$, names);
    GRANT EXECUTE ON FUNCTION "${schema}".living_rows(), "${schema}".served_partitions() TO PUBLIC;
    IF to_regclass('"${schema}".living') IS NULL THEN
        EXECUTE format('CREATE VIEW "${schema}".living WITH (security_invoker) AS SELECT * FROM "${schema}".living_rows() AS entry (%s)', columns);
        GRANT SELECT ON "${schema}".living TO PUBLIC;
    END IF;
END
$$;
