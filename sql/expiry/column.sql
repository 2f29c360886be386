-- Prepares the table of a map with entry-ttl: row (docs/guides/expiry.md). It runs after the migrations
-- of such a map and leaves no trace in the history. So an existing map can be switched, and other maps need no migration.
DO $$
BEGIN
    -- Each statement below would lock the table even if it had nothing to do.
    IF EXISTS (SELECT FROM pg_attribute WHERE attrelid = '"${schema}".entries'::regclass AND attname = 'expires_at') THEN
        RETURN;
    END IF;
    -- Reads and writes queue up behind a statement that waits for its lock.
    SET LOCAL lock_timeout = '2s';
    ALTER TABLE "${schema}".entries
        ADD COLUMN expires_at timestamptz, -- null: the entry is permanent
        -- A member or client that runs with entry-ttl: memory would leave the old end on a new value, which would then be lost.
        -- Every write of Throughline sets may_write, and only those that know the column set entry_ttl. Other sessions set neither.
        ADD CONSTRAINT writer_needs_entry_ttl_row CHECK (
            expires_at IS NULL
            OR current_setting('throughline.may_write', true) IS DISTINCT FROM 'true'
            OR current_setting('throughline.entry_ttl', true) IS NOT DISTINCT FROM '"${schema}".entries') NOT VALID;
    -- The purge finds expired rows here. Permanent rows are not in the index.
    -- A large table must not stay locked while it is read, so the migration builds its index afterwards.
    IF pg_relation_size('"${schema}".entries') <= 1024 * 1024 THEN
        CREATE INDEX entries_expires_at ON "${schema}".entries (expires_at) WHERE expires_at IS NOT NULL;
    END IF;
END
$$;
