-- The schemas of Compact objects. A row of the format any holds only its schema's id, and cannot be read without the schema.
-- Every shard has the schemas of the whole grid.
CREATE TABLE IF NOT EXISTS "${schema}".compact_schema (
    id           bigint PRIMARY KEY,  -- Hazelcast's fingerprint of the other columns
    type_name    text   NOT NULL,
    field_names  text[] NOT NULL,
    field_kinds  text[] NOT NULL
);
