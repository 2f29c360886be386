-- Prepares a grid's database that has just been restored, before any member uses it (docs/operations/backup.md). It suits the tables of
-- every release. The setting throughline.went_back is off if the restore has undone no write.
-- deploy/kubernetes/backups and docker/pgbackrest have the same file, because each folder is used without the other.
DO $restored$
DECLARE
    candidate regclass;
    has_locks boolean;
BEGIN
    -- The restored table admits every member that was alive at that moment, even one that has been fenced since.
    UPDATE throughline.writer SET fenced = true, fenced_by = member, fenced_at = now() WHERE NOT fenced;
    IF current_setting('throughline.went_back', true) = 'off' THEN
        RETURN;
    END IF;

    -- While this is the newest row, no member has compared the shard's routes with those of the other shards.
    INSERT INTO throughline.writer (member, fenced, fenced_at) VALUES ('ffffffff-ffff-ffff-ffff-ffffffffffff', true, now())
    ON CONFLICT (member) DO UPDATE SET fenced_at = now();

    -- The map of locks may have another schema than its default. Its rows reveal it then. A key's text begins at its 13th byte.
    FOR candidate, has_locks IN
        SELECT oid, relnamespace::regnamespace::text = '__throughline_locks' FROM pg_class AS class
        WHERE relname = 'entries' AND relkind = 'r' AND pg_has_role(relowner, 'USAGE') AND 2 = (
            SELECT count(*) FROM pg_attribute
            WHERE attrelid = class.oid AND (attname, atttypid) IN (('key', 'bytea'::regtype), ('value', 'text'::regtype)))
    LOOP
        IF NOT has_locks THEN
            EXECUTE format($$
                SELECT bool_or(encode(substring(key FROM 13), 'escape') ~ '^(counter|lock):' AND value ~ '^1 \S+ \w+:\d+:\d+')
                FROM (SELECT key, value FROM %s WHERE value <> '1' LIMIT 1000) AS sample$$, candidate) INTO has_locks;
        END IF;
        CONTINUE WHEN has_locks IS NOT TRUE;
        CREATE OR REPLACE FUNCTION throughline.refuse_restored_counters() RETURNS trigger LANGUAGE plpgsql
        SET search_path = pg_catalog, pg_temp AS $$
        BEGIN
            RAISE EXCEPTION USING ERRCODE = 'TL002', MESSAGE = 'a restore has set counters and fences back, so numbers could repeat. '
                'Run ''grid-member migrate --raise-counters N'' (docs/guides/locks.md)';
        END
        $$;
        -- Every call ends with an update that lists its caller. An operator's put lists none, and so can still raise one counter.
        EXECUTE format($$
            CREATE OR REPLACE TRIGGER refuse_restored_counters AFTER UPDATE ON %s FOR EACH ROW WHEN (NEW.value ~ '^1 \S* ')
            EXECUTE FUNCTION throughline.refuse_restored_counters()$$, candidate);
    END LOOP;
END
$restored$;
