-- The change feed of a shard (docs/guides/sql.md). It is created only where a map has outside-writes: seen-at-once.
-- The table is unlogged, because members forget what they hold whenever they connect anew, as they do after a
-- crash or a failover. So the notes write no WAL, and no publication includes them.
DO $$
BEGIN
    -- CREATE INDEX would lock the table even if it had nothing to do.
    IF to_regclass('throughline.change') IS NULL THEN
        CREATE UNLOGGED TABLE throughline.change (
            xid         xid8 NOT NULL DEFAULT pg_current_xact_id(),
            table_name  text NOT NULL,
            maps        text[],  -- the map of each key, if the maps of a pattern share the table
            keys        text[]   -- null: any row may have changed
        );
        -- Compressing the keys of a large statement would take longer than the statement.
        ALTER TABLE throughline.change ALTER maps SET STORAGE EXTERNAL, ALTER keys SET STORAGE EXTERNAL;
        CREATE INDEX change_xid ON throughline.change (xid);
    END IF;
    -- The second at which a member last said that it reads the feed. It is a sequence, because every transaction
    -- sees a sequence's new value at once, whatever its isolation level. It is logged, because a standby that is
    -- promoted soon after an unlogged sequence was created has an empty page in its place (seen on PostgreSQL 18).
    IF to_regclass('throughline.change_read_at') IS NULL THEN
        CREATE SEQUENCE throughline.change_read_at;
    ELSIF NOT EXISTS (SELECT FROM throughline.change_read_at) THEN
        -- Version 0.2.0 created it unlogged, and such a failover has emptied it. Writers queue up behind the DROP.
        SET LOCAL lock_timeout = '2s';
        DROP SEQUENCE throughline.change_read_at;
        CREATE SEQUENCE throughline.change_read_at;
    END IF;
END
$$;
GRANT SELECT, DELETE ON throughline.change TO ${member_role};
GRANT SELECT, UPDATE ON SEQUENCE throughline.change_read_at TO ${member_role};
