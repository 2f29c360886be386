-- Sets the partitions whose rows a restored shard lacks (docs/internals/moves.md#missing-partitions). An empty list reopens them.
CREATE OR REPLACE FUNCTION throughline.missing_partitions() RETURNS integer[] LANGUAGE sql STABLE
AS $$ SELECT '{${partitions}}'::integer[] $$;
