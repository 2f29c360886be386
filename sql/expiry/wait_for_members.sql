-- Runs in one transaction with column.sql when an existing table gets entry-ttl: row (docs/guides/expiry.md#switching-a-map).
-- The members that run now lack that setting, and would serve expired rows. So no row takes an end until all of them have left.
-- No further member can start without the setting, because it finds the column.
CREATE OR REPLACE FUNCTION throughline.require_departure(members uuid[]) RETURNS boolean LANGUAGE plpgsql STABLE
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    running text := (SELECT string_agg(address, ', ' ORDER BY address) FROM throughline.writer WHERE member = ANY (members) AND NOT fenced);
BEGIN
    IF running IS NOT NULL THEN
        RAISE 'no entry of this map can expire yet, because members still run without entry-ttl: row (%)', running USING ERRCODE = 'TL004';
    END IF;
    RETURN true;
END
$$;
-- Whoever writes to the table needs this right, even for a row without an end.
GRANT EXECUTE ON FUNCTION throughline.require_departure TO PUBLIC;

DO $$
DECLARE
    members uuid[] := ARRAY(SELECT member FROM throughline.writer WHERE NOT fenced);
BEGIN
    IF cardinality(members) > 0 THEN
        EXECUTE format('ALTER TABLE "${schema}".entries ADD CONSTRAINT writer_needs_restarted_members'
            ' CHECK (expires_at IS NULL OR throughline.require_departure(%L)) NOT VALID', members);
    END IF;
END
$$;
