-- Gives the key of a new table the type that the map's key-format names. A table is new if R__rights.sql, which Flyway runs
-- last, has never run for it. Any other table keeps its type. If that is not the configured one, the
-- member refuses to start and says so.
DO $$
BEGIN
    IF '${key_type}' = 'text' OR EXISTS (SELECT FROM "${schema}".flyway_schema_history WHERE script = 'R__rights.sql') THEN
        RETURN;
    END IF;
    -- A restore may have brought rows without their history.
    IF NOT EXISTS (SELECT FROM "${schema}".entries) THEN
        ALTER TABLE "${schema}".entries DROP CONSTRAINT IF EXISTS entries_key_check;
        ALTER TABLE "${schema}".entries ALTER COLUMN key TYPE ${key_type} USING key::${key_type};
    END IF;
END
$$;
