-- Guards the table of a map with semantics: plain against programs from before it was plain (docs/guides/drop-in.md#switching-a-map).
-- It runs after lifetimes.sql, and in the same way.
DO $$
BEGIN
    IF EXISTS (SELECT FROM pg_constraint WHERE conrelid = '"${schema}".entries'::regclass AND conname = 'writer_needs_semantics_plain') THEN
        RETURN;
    END IF;
    -- Such a program would leave the old lifetime on a new value, which could then end early.
    ALTER TABLE "${schema}".entries ADD CONSTRAINT writer_needs_semantics_plain CHECK (
        value IS NULL
        OR current_setting('throughline.plain', true) IS NOT DISTINCT FROM '"${schema}".entries'
        OR current_setting('throughline.may_write', true) IS DISTINCT FROM 'true') NOT VALID;
END
$$;
