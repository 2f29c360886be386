-- Keeps the commands of release 0.2.0 and earlier from reading a map's table after "shards enable". They read the shards that their
-- file names and check nothing, so an export would be short without a word. They have the members' role, so no right can stop them.
-- It also stops a resilient client of 0.1.0 or 0.2.0 whose session "shards enable" could not tell from those of other programs.
SELECT set_config('lock_timeout', '10s', true);

-- The function is not really immutable. The label makes the planner call it, and no plan depends on its result.
CREATE OR REPLACE FUNCTION ${schema}.upgrade_this_program() RETURNS boolean LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    application text := current_setting('application_name');
    earlier boolean;
BEGIN
    IF current_setting('throughline.follows_routes', true) = 'on' THEN
        RETURN true;
    ELSIF application NOT LIKE 'throughline %'
        AND current_setting('lock_timeout') = '100ms' AND current_setting('client_min_messages') = 'warning'
    THEN
        -- A client makes these six settings in every session, and each of its writes reads the row before it commits.
        -- The following four read as 0 behind a Unix socket, so only their source counts.
        earlier := bool_and(source = 'session') FROM pg_settings
            WHERE name IN ('tcp_keepalives_idle', 'tcp_keepalives_interval', 'tcp_keepalives_count', 'tcp_user_timeout');
    END IF;
    -- PgBouncer can append to a command's name. Another proxy may replace it, so the two queries of an export count as well.
    IF earlier OR split_part(application, ' - ', 1) = 'throughline grid'
        OR current_query() LIKE 'SELECT key FROM %.entries TABLESAMPLE SYSTEM (%) ORDER BY key'
        OR current_query() LIKE 'COPY (SELECT key, value% ORDER BY key) TO STDOUT (FORMAT binary)'
            AND current_setting('row_security') = 'off'
    THEN
        RAISE insufficient_privilege USING MESSAGE =
            'upgrade this program to Throughline 0.3.0 or later, because the rows of this grid can move between shards';
    END IF;
    RETURN true;
END
$$;
GRANT EXECUTE ON FUNCTION ${schema}.upgrade_this_program TO PUBLIC;

-- PostgreSQL has no trigger for a SELECT, and a row policy would stop the members too, because they switch row_security off. But
-- whenever it plans a query on a table, it folds the constants in that table's statistics (get_relation_statistics in plancat.c).
-- That costs nothing for each row, nor for a prepared plan. These statements hold up no reads or writes, and ANALYZE collects nothing.
CREATE STATISTICS ${schema}.upgrade_this_program ON (${schema}.upgrade_this_program()) FROM ${schema}.entries;
ALTER STATISTICS ${schema}.upgrade_this_program SET STATISTICS 0;
