-- The maps of a pattern share one table, so that a map's first use needs no DDL. V2__key_type.sql says which tables are new.
DO $$
BEGIN
    IF NOT ${shared} OR EXISTS (SELECT FROM "${schema}".flyway_schema_history WHERE script = 'R__rights.sql') THEN
        RETURN;
    END IF;
    IF NOT EXISTS (SELECT FROM "${schema}".entries) THEN
        ALTER TABLE "${schema}".entries
            ADD COLUMN IF NOT EXISTS map text COLLATE "C" NOT NULL CHECK (octet_length(map) BETWEEN 1 AND 512),
            DROP CONSTRAINT entries_pkey,
            ADD PRIMARY KEY (map, key);
    END IF;
END
$$;
