-- Notes in throughline.change which keys of one table a statement has updated or deleted. An insert needs no note,
-- because members do not cache absent keys. The function runs as its owner, so writers need no new rights. It prints
-- keys with format, because a cast could run a function of the table's owner.
CREATE OR REPLACE FUNCTION ${function}() RETURNS trigger LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET bytea_output = hex${settings} AS $throughline$
DECLARE
    changed_maps text[];
    changed_keys text[];
BEGIN
    -- PostgreSQL lets their owner drop these two without CASCADE, and that must not fail a write.
    IF to_regclass('throughline.change') IS NULL OR to_regclass('throughline.change_read_at') IS NULL THEN
        PERFORM pg_advisory_xact_lock_shared(${lock});
        RETURN NULL;
    END IF;
    -- Nothing is noted while no member reads the feed, so a grid that is down fills no disk. A member that starts
    -- waits for this lock, and so for every transaction that has noted nothing.
    IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - ${retention} THEN
        IF pg_try_advisory_xact_lock_shared(${lock}) THEN
            IF (SELECT last_value FROM throughline.change_read_at) < date_part('epoch', clock_timestamp()) - ${retention} THEN
                RETURN NULL;
            END IF;
        END IF;
    END IF;
    BEGIN
        IF TG_LEVEL = 'ROW' THEN
            SELECT ${maps}, array_agg(${key}) INTO changed_maps, changed_keys FROM (SELECT (OLD).*) AS row;
        ELSIF TG_OP <> 'TRUNCATE' THEN
            SELECT ${maps}, array_agg(${key}) INTO changed_maps, changed_keys
            FROM (SELECT * FROM throughline_old LIMIT ${most_keys} + 1) AS row;
            IF changed_keys IS NULL THEN
                RETURN NULL;
            ELSIF cardinality(changed_keys) > ${most_keys} THEN
                changed_maps := NULL;
                changed_keys := NULL;
            END IF;
        END IF;
    EXCEPTION WHEN OTHERS THEN
        NULL; -- The key column has been renamed or dropped. The write must succeed, and any row may have changed.
    END;
    INSERT INTO throughline.change (table_name, maps, keys) VALUES (${table}, changed_maps, changed_keys);
    RETURN NULL;
END
$throughline$;

-- Creates the triggers that are missing. A statement trigger misses writes that come through a parent, a partition or
-- a subscription, so such a table gets a row trigger, which PostgreSQL copies to its partitions.
DO $throughline$
DECLARE
    watched regclass := ${table}::regclass;
    by_row boolean := EXISTS (SELECT FROM pg_class WHERE oid = watched AND relkind = 'p')
        OR EXISTS (SELECT FROM pg_inherits WHERE inhrelid = watched)
        OR EXISTS (SELECT FROM pg_subscription_rel WHERE srrelid = watched);
    -- A member knows what its own batch writes, but not what that batch's triggers and cascades write.
    outside text := $$WHEN (current_setting('throughline.member', true) IS DISTINCT FROM 'on' OR pg_trigger_depth() > 0)$$;
    wanted record;
BEGIN
    -- Writers queue up behind a CREATE TRIGGER that waits for its lock.
    SET LOCAL lock_timeout = '${lock_wait}ms';
    FOR wanted IN
        SELECT * FROM (
            VALUES (watched, 'throughline_row', 'UPDATE OR DELETE', 'FOR EACH ROW ' || outside, by_row),
                (watched, 'throughline_update', 'UPDATE', 'REFERENCING OLD TABLE AS throughline_old ' || outside, NOT by_row),
                (watched, 'throughline_delete', 'DELETE', 'REFERENCING OLD TABLE AS throughline_old ' || outside, NOT by_row)
            UNION SELECT coalesce(part.relid, watched), 'throughline_truncate', 'TRUNCATE', '', true
                FROM (SELECT) AS one LEFT JOIN pg_partition_tree(watched) AS part ON true
                -- A partition does not inherit its parent's grants. Members also see its TRUNCATE in the catalog, a second later.
                WHERE coalesce(part.relid, watched) = watched OR (
                    SELECT has_table_privilege(oid, 'TRIGGER') AND has_schema_privilege(relnamespace, 'USAGE')
                    FROM pg_class WHERE oid = part.relid)
        ) AS all_triggers (relation, name, events, clauses, needed)
        WHERE needed AND NOT EXISTS (
            SELECT FROM pg_trigger WHERE tgrelid = relation AND tgname = name AND tgfoid = '${function}'::regproc)
    LOOP
        EXECUTE format('CREATE OR REPLACE TRIGGER %I AFTER %s ON %s %s EXECUTE FUNCTION ${function}()',
            wanted.name, wanted.events, wanted.relation, wanted.clauses);
        -- Only the table's owner can make a trigger fire for subscriptions too.
        IF (SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = wanted.relation) THEN
            EXECUTE format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I', wanted.relation, wanted.name);
        END IF;
    END LOOP;
END
$throughline$;
