-- Keeps the members and resilient clients of 0.2.0 and earlier away from the shard. They know nothing of moves, and such a client's
-- evictions would delete the rows of plain maps. Every later release sets throughline.follows_routes in each of its sessions.

-- The function is not really immutable. The label makes the planner call it, and no plan depends on its result.
CREATE OR REPLACE FUNCTION "${schema}".check_version() RETURNS boolean LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    -- PgBouncer can append the client's address to the name.
    IF current_setting('application_name') ~ '^throughline (start|client|migration)( - |$)'
        AND current_setting('throughline.follows_routes', true) IS DISTINCT FROM 'on'
    THEN
        RAISE EXCEPTION USING ERRCODE = 'TL003', MESSAGE = 'Throughline 0.2.0 or earlier cannot use this grid. '
            'Stop everything, migrate, and start the new version (CHANGELOG.md, "Upgrading from 0.5.0 or earlier")';
    END IF;
    RETURN true;
END
$$;
GRANT EXECUTE ON FUNCTION "${schema}".check_version TO PUBLIC;

-- Each of those programs reads shard_map when it starts. PostgreSQL has no trigger for a SELECT, but whenever it plans a query on a
-- table, it folds the constants in that table's statistics (get_relation_statistics in plancat.c). ANALYZE collects nothing for these.
CREATE STATISTICS IF NOT EXISTS "${schema}".check_version ON ("${schema}".check_version()) FROM "${schema}".shard_map;
ALTER STATISTICS "${schema}".check_version SET STATISTICS 0;

-- One that runs already would never read that table again. Its member's row has no fenced_by, and is refreshed every two seconds.
DO $$
DECLARE
    running text := (
        SELECT string_agg(DISTINCT program, ', ') FROM (
            SELECT 'a resilient client at ' || coalesce(host(client_addr), 'backend ' || pid) FROM pg_stat_activity
            WHERE datname = current_database() AND application_name ~ '^throughline client( - |$)'
            UNION ALL
            SELECT 'the member ' || address FROM "${schema}".writer JOIN "${schema}".writer_seen USING (member)
            WHERE NOT fenced AND address <> '' AND fenced_by IS NULL AND seen_at > now() - interval '10 seconds') AS old (program));
BEGIN
    IF running IS NOT NULL THEN
        RAISE EXCEPTION USING ERRCODE = 'TL003', MESSAGE = format('Throughline 0.2.0 or earlier still uses this shard (%s). '
            'Stop everything, migrate, and start the new version (CHANGELOG.md, "Upgrading from 0.5.0 or earlier")', running);
    END IF;
END
$$;
