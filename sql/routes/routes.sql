-- Lets the partitions of a grid move between shards (docs/internals/moves.md). Only "shards enable" and "shards add" run this
-- script, so it leaves no trace in the history.

-- Where the partitions are, as far as this shard knows. The table has one row, and the shard serves what that row says.
CREATE TABLE IF NOT EXISTS throughline.routes (
    version     bigint     PRIMARY KEY,
    id          uuid       NOT NULL,  -- tells the tries for one version apart
    decided_by  text       NOT NULL,  -- the shard that commits this version first; empty for version 1
    shards      text[]     NOT NULL,
    hosts       text[]     NOT NULL,  -- for each shard, separated by commas
    changed_in  bigint[]   NOT NULL,  -- for each shard, the version that last gave or took partitions, or 0
    removed     text[]     NOT NULL,  -- the names of former shards
    -- Element p + 1 of the following arrays belongs to partition p.
    owners      smallint[] NOT NULL,  -- the position of its shard in shards
    leaders     smallint[] NOT NULL,  -- the lowest partition that shared its shard when the grid was made
    served      boolean[]  NOT NULL   -- whether it is on this shard
);

-- The version that the mover has prepared here. On a move's receiver, the row also proves that all rows have arrived.
CREATE TABLE IF NOT EXISTS throughline.next_routes (LIKE throughline.routes INCLUDING INDEXES);

-- An epoch tells the version of the routes, so a member cannot learn one without the other.
CREATE OR REPLACE FUNCTION throughline.first_epoch() RETURNS bigint LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RETURN (SELECT coalesce(max(version), 0) * 1000000000 FROM throughline.routes);
END
$$;

-- Makes the prepared version this shard's own, and tells whether the shard has that version now. Nothing else changes the routes.
-- The first lock waits for all batches in flight. An update of the epochs alone would miss a member that is registering.
CREATE OR REPLACE FUNCTION throughline.adopt_routes(wanted uuid) RETURNS boolean LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET lock_timeout = '2s' AS $$
DECLARE
    adopted throughline.next_routes;
BEGIN
    IF EXISTS (SELECT FROM throughline.next_routes WHERE id = wanted) THEN
        LOCK throughline.writer IN EXCLUSIVE MODE;
        DELETE FROM throughline.next_routes
        WHERE id = wanted AND version > ALL (SELECT version FROM throughline.routes) RETURNING * INTO adopted;
        IF FOUND THEN
            -- Only a source waits for hold_partition. Nobody would serve the moved partitions while their receiver waited.
            IF EXISTS (SELECT FROM throughline.routes, unnest(served, adopted.served) AS partition (was, stays) WHERE was AND NOT stays) THEN
                LOCK throughline.routes IN EXCLUSIVE MODE;
            END IF;
            DELETE FROM throughline.routes;
            INSERT INTO throughline.routes SELECT adopted.*;
            -- The count is kept, or an adoption that is repeated after a failover would bring back an epoch that was raised since.
            UPDATE throughline.writer SET epoch = throughline.first_epoch() + epoch % 1000000000 WHERE NOT fenced;
            DELETE FROM throughline.shard_map WHERE shard = ANY (adopted.shards || adopted.removed);
            INSERT INTO throughline.shard_map (shard, partition_count, partitions)
            SELECT name, cardinality(adopted.owners),
                ARRAY(SELECT unnest(array_positions(adopted.owners, place::smallint)) - 1)
            FROM unnest(adopted.shards) WITH ORDINALITY AS listed (name, place);
        END IF;
    END IF;
    RETURN EXISTS (SELECT FROM throughline.routes WHERE id = wanted);
END
$$;

-- The partitions whose rows a restored shard lacks, which missing.sql sets. Unlike a table, this becomes a constant in its callers'
-- plans, and logical subscribers need no copy of it.
CREATE OR REPLACE FUNCTION throughline.missing_partitions() RETURNS integer[] LANGUAGE sql STABLE
AS $$ SELECT '{}'::integer[] $$;

-- Fails unless this shard serves all these partitions. A stable function sees the snapshot of the query that calls it.
CREATE OR REPLACE FUNCTION throughline.require_partitions(wanted integer[]) RETURNS boolean LANGUAGE plpgsql STABLE
SET search_path = pg_catalog, pg_temp AS $$
DECLARE
    here boolean[] := (SELECT served FROM throughline.routes);
    partition integer;
BEGIN
    FOREACH partition IN ARRAY wanted LOOP
        IF here[partition + 1] IS NOT TRUE THEN
            RAISE EXCEPTION USING ERRCODE = '55TL1', MESSAGE = format('partition %s is not on this shard', partition),
                HINT = 'The table throughline.shard_map names its shard.';
        ELSIF partition = ANY (throughline.missing_partitions()) THEN
            -- Clients show only an error's first line, so the way out is not a hint.
            RAISE EXCEPTION USING ERRCODE = 'TL001', MESSAGE = format(
                'the rows of partition %s are missing since a restore. Import them or accept their loss, and then run '
                '''grid-member migrate --reopen %s'' (docs/operations/backup.md)',
                partition, (SELECT shards[owners[partition + 1]] FROM throughline.routes));
        END IF;
    END LOOP;
    RETURN true;
END
$$;

-- As require_partitions, and keeps the partition here until the transaction ends. It is for writes that have no writer's row.
CREATE OR REPLACE FUNCTION throughline.hold_partition(wanted integer) RETURNS boolean LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    LOCK throughline.routes IN ROW SHARE MODE;
    IF current_setting('transaction_isolation') <> 'read committed' THEN
        -- This fails if the routes have changed since the transaction's snapshot. The exception releases the row's lock.
        BEGIN
            PERFORM FROM throughline.routes FOR SHARE;
            RAISE raise_exception;
        EXCEPTION WHEN raise_exception THEN
            NULL;
        END;
    END IF;
    RETURN throughline.require_partitions(ARRAY[wanted]);
END
$$;

-- Whoever may use the schema may read the routes. Members may also finish a change that has been decided.
GRANT SELECT ON throughline.routes, throughline.next_routes TO PUBLIC;
GRANT EXECUTE ON FUNCTION throughline.first_epoch, throughline.missing_partitions, throughline.require_partitions, throughline.hold_partition TO PUBLIC;
REVOKE ALL ON FUNCTION throughline.adopt_routes FROM PUBLIC;
GRANT EXECUTE ON FUNCTION throughline.adopt_routes TO "${member_role}";

-- Every read and write of the members waits behind this statement.
SET LOCAL lock_timeout = '500ms';
ALTER TABLE throughline.writer ALTER epoch SET DEFAULT throughline.first_epoch();
