-- The attempts that rows have accepted within the last minute (docs/internals/write-path.md). A row itself remembers only four.
-- The tables are unlogged, so they write no WAL, and no publication includes them. A crash or a failover empties both.
CREATE UNLOGGED TABLE IF NOT EXISTS "${schema}".receipt (
    taken_at  bigint   NOT NULL,  -- milliseconds since 1970
    ids       bigint[] NOT NULL   -- the attempts of one batch
);
CREATE INDEX IF NOT EXISTS receipt_taken_at ON "${schema}".receipt (taken_at);

-- The members that write a receipt for every attempt. Members of 0.4.0 and earlier write none.
CREATE UNLOGGED TABLE IF NOT EXISTS "${schema}".receipt_writer (
    member     uuid   PRIMARY KEY,
    listed_at  bigint NOT NULL  -- the receipts have not been emptied since then
);

-- Returns those of the wanted attempts that a row has accepted, or null if a receipt could be missing.
-- No wanted attempt may have been sent before sent_at. Clients can ask only for ids that they know.
CREATE OR REPLACE FUNCTION "${schema}".taken_attempts(wanted bigint[], sent_at bigint) RETURNS bigint[] LANGUAGE sql STABLE
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT ARRAY(SELECT unnest(wanted) INTERSECT SELECT unnest(ids) FROM "${schema}".receipt WHERE taken_at >= sent_at - 1000)
    WHERE sent_at > extract(epoch FROM clock_timestamp()) * 1000 - 59000
      AND EXISTS (SELECT FROM "${schema}".receipt_writer WHERE listed_at < sent_at)
      -- A writer without an address has never written here.
      AND NOT EXISTS (SELECT FROM "${schema}".writer
                      WHERE address <> '' AND (NOT fenced OR fenced_at >= to_timestamp(sent_at / 1000.0))
                        AND member NOT IN (SELECT member FROM "${schema}".receipt_writer))
$$;
REVOKE ALL ON FUNCTION "${schema}".taken_attempts FROM PUBLIC;
