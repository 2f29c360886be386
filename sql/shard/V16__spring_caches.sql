-- An application writes a row here before it changes the data behind a Spring cache, and deletes the row when it has evicted the result.
-- It postpones the time "due" while it lives. After that time, any application with the same cache evicts in its place.
CREATE TABLE IF NOT EXISTS "${schema}".eviction_intent (
    id          uuid        PRIMARY KEY,
    map_schema  text        NOT NULL,
    map         text        NOT NULL,
    key         text,                   -- null: all keys
    due         timestamptz NOT NULL
) WITH (vacuum_truncate = false);

-- When each Spring cache was last cleared. A clear leaves no tombstone for an absent key, so this rejects the results that it has outdated.
CREATE TABLE IF NOT EXISTS "${schema}".cleared_cache (
    map_schema  text        NOT NULL,
    map         text        NOT NULL,
    cleared_at  timestamptz NOT NULL,
    PRIMARY KEY (map_schema, map)
);

-- Applications use both tables through these views, which show a role only the caches that it may write to. A row policy cannot do that,
-- because our sessions switch row_security off.
CREATE OR REPLACE VIEW "${schema}".writable_schema AS
SELECT nspname::text AS map_schema FROM pg_catalog.pg_class AS class JOIN pg_catalog.pg_namespace AS schema ON schema.oid = relnamespace
WHERE relname = 'entries' AND pg_catalog.has_table_privilege(class.oid, 'UPDATE');

CREATE OR REPLACE VIEW "${schema}".own_eviction_intent WITH (security_barrier) AS
SELECT * FROM "${schema}".eviction_intent WHERE map_schema IN (TABLE "${schema}".writable_schema) WITH CHECK OPTION;

CREATE OR REPLACE VIEW "${schema}".own_cleared_cache WITH (security_barrier) AS
SELECT * FROM "${schema}".cleared_cache WHERE map_schema IN (TABLE "${schema}".writable_schema) WITH CHECK OPTION;
