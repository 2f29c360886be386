-- Gives the columns of the other scripts here the small sample of sql/map/V5__statistics.sql, because the largest target of all columns
-- sizes the sample. It runs after those scripts, and in the same way. A target that somebody has chosen stays.
DO $$
DECLARE
    name name;
BEGIN
    FOR name IN
        SELECT attname FROM pg_attribute
        WHERE attrelid = '"${schema}".entries'::regclass AND coalesce(attstattarget, -1) < 0
          AND attname IN ('expires_at', 'lifetime', 'ttl_ms', 'max_idle_ms', 'ttl_start', 'long_key')
    LOOP
        EXECUTE format('ALTER TABLE "${schema}".entries ALTER %I SET STATISTICS 5', name);
    END LOOP;
END
$$;
