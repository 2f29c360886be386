-- Tells whether a restore has undone writes (docker/pgbackrest/restored.sql), and no member has served the shard since. Until then,
-- nobody has compared its routes with those of the other shards. Resilient clients learn this one bit, and nothing else about the writers.
CREATE OR REPLACE FUNCTION "${schema}".is_unserved_since_restore() RETURNS boolean LANGUAGE sql STABLE
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT EXISTS (
        SELECT FROM "${schema}".writer AS mark WHERE member = 'ffffffff-ffff-ffff-ffff-ffffffffffff'
        AND NOT EXISTS (SELECT FROM "${schema}".writer WHERE NOT fenced OR fenced_at > mark.fenced_at))
$$;
REVOKE ALL ON FUNCTION "${schema}".is_unserved_since_restore FROM PUBLIC;

-- An old snapshot, such as a dump's, keeps a dead row in committed_batch for each commit. The vacuum empties the table and its index
-- afterwards, but shrinks neither, and reads the whole index each time. This rewrites both, and tells whether it has.
-- Unlike TRUNCATE, CLUSTER keeps what any snapshot can see, and sends nothing to logical subscribers. Free random reads make it follow
-- the index, so batches wait only while the few rows are copied, however large the file is.
CREATE OR REPLACE FUNCTION "${schema}".shrink_committed_batch() RETURNS boolean LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET random_page_cost = 0 AS $$
DECLARE
    list regclass := '"${schema}".committed_batch';
BEGIN
    -- The counts of rows mean nothing before the first vacuum, because a crash or a failover resets them.
    IF coalesce(pg_stat_get_last_autovacuum_time(list), pg_stat_get_last_vacuum_time(list)) IS NULL
        OR pg_stat_get_live_tuples(list) + pg_stat_get_dead_tuples(list) > 30000
    THEN
        RETURN false;
    END IF;
    -- Batches would queue behind a request that waits, for as long as a dump holds the table. So this looks for a gap between them.
    FOR try IN 1..100 LOOP
        BEGIN
            -- Asking for the size takes no lasting lock. Another member may have been faster.
            EXIT WHEN pg_total_relation_size(list) < 32 * 1024 * 1024;
            LOCK "${schema}".committed_batch NOWAIT;
            CLUSTER "${schema}".committed_batch USING committed_batch_pkey;
            -- The lock lasts until the commit has returned, and a failover may lose the rewrite without harm.
            SET LOCAL synchronous_commit = local;
            RETURN true;
        EXCEPTION WHEN lock_not_available THEN
            PERFORM pg_sleep(0.001);
        END;
    END LOOP;
    RETURN false;
END
$$;
REVOKE ALL ON FUNCTION "${schema}".shrink_committed_batch FROM PUBLIC;
