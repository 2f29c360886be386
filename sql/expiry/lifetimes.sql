-- Prepares the table of a map with semantics: plain (docs/guides/drop-in.md). It runs after column.sql, and in the same way.
DO $$
BEGIN
    IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = '"${schema}".entries'::regclass AND attname = 'max_idle_ms') THEN
        RETURN;
    END IF;
    -- Only expires_at says whether an entry has ended. These columns say how far a read moves that end.
    -- A time of 0 means none. Null means the time that the map is configured with, which a member then fills in.
    ALTER TABLE "${schema}".entries
        ADD COLUMN ttl_ms bigint DEFAULT 0,
        ADD COLUMN max_idle_ms bigint DEFAULT 0,
        ADD COLUMN ttl_start timestamptz NOT NULL DEFAULT now(),
        -- A key that is too long for the index. The column key then has its digest (docs/guides/sql.md).
        ADD COLUMN long_key bytea;
    -- The defaults were for existing rows, which keep their ends.
    ALTER TABLE "${schema}".entries ALTER COLUMN ttl_ms DROP DEFAULT, ALTER COLUMN max_idle_ms DROP DEFAULT;
    -- The entries of a cache map keep the times that own_lifetime.sql describes.
    IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = '"${schema}".entries'::regclass AND attname = 'lifetime') THEN
        UPDATE "${schema}".entries SET ttl_ms = lifetime[2], max_idle_ms = lifetime[3], ttl_start = to_timestamp(lifetime[4] / 1e6::float8)
        WHERE lifetime[3] > 0 AND lifetime[1] = round(date_part('epoch', expires_at) * 1e6::float8);
        ALTER TABLE "${schema}".entries DROP COLUMN lifetime;
    END IF;
    CREATE INDEX entries_without_lifetime ON "${schema}".entries (partition) WHERE max_idle_ms IS NULL;
END
$$;
