-- Lets the rows of a cache map keep their entries' own times. It runs after column.sql, and in the same way.
-- The columns of lifetimes.sql cannot serve, because programs of 0.6.0 take a table that has them for a plain map's.
DO $$
BEGIN
    IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = '"${schema}".entries'::regclass AND attname = 'lifetime') THEN
        RETURN;
    END IF;
    SET LOCAL lock_timeout = '2s';
    -- The array has the row's end, the time to live, the max-idle time, and the start of the time to live. The two moments are in
    -- microseconds since 1970, and the two times in milliseconds. It counts only while its end is that of expires_at, so a writer that
    -- sets expires_at alone leaves no old max-idle time on its value.
    ALTER TABLE "${schema}".entries ADD COLUMN lifetime bigint[];
END
$$;
