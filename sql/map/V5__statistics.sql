-- Under load, autovacuum analyzes this table every minute, and reads 300 rows for each unit of its columns' largest statistics target.
-- With the default of 100, that takes the processor for long enough to make resilient clients fall back. Rows are found by their keys,
-- so small samples are enough. A target that somebody has chosen stays. So does that of a pattern's column map, which gives its maps' sizes.
DO $$
DECLARE
    name name;
BEGIN
    FOR name IN
        SELECT attname FROM pg_attribute
        WHERE attrelid = '"${schema}".entries'::regclass AND coalesce(attstattarget, -1) < 0
          AND attname IN ('key', 'partition', 'value', 'not_before', 'attempts', 'written_at')
    LOOP
        EXECUTE format('ALTER TABLE "${schema}".entries ALTER %I SET STATISTICS 5', name);
    END LOOP;
END
$$;
