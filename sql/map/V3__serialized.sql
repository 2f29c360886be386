-- Prepares a new table for the format any. V2__key_type.sql says which tables are new.
DO $$
BEGIN
    IF EXISTS (SELECT FROM "${schema}".flyway_schema_history WHERE script = 'R__rights.sql') THEN
        RETURN;
    END IF;
    IF EXISTS (SELECT FROM "${schema}".entries) THEN
        RETURN;
    END IF;
    IF '${key_type}' = 'bytea' THEN
        -- A serialized key begins with a hash and a type id.
        ALTER TABLE "${schema}".entries DROP CONSTRAINT IF EXISTS entries_key_check;
        ALTER TABLE "${schema}".entries ADD CONSTRAINT entries_key_check CHECK (octet_length(key) BETWEEN 8 AND 2048);
    END IF;
    -- The formats any and binary both store bytes. The domain lets a member notice that a map's format was changed.
    IF '${declared_value_type}' = 'serialized' THEN
        IF to_regtype('"${schema}".serialized') IS NULL THEN
            CREATE DOMAIN "${schema}".serialized AS bytea;
        END IF;
        ALTER TABLE "${schema}".entries ALTER COLUMN value TYPE "${schema}".serialized;
    END IF;
END
$$;
