-- Stops the members and movers of release 0.4.0 and earlier, which do not ask for missing partitions. The triggers do nothing once
-- the partitions are reopened. They stay, because dropping them would hold up every read and write of the shard.
CREATE OR REPLACE FUNCTION throughline.refuse_while_missing() RETURNS trigger LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp AS $$
BEGIN
    RAISE EXCEPTION USING ERRCODE = 'TL001', MESSAGE =
        'this shard lacks the rows of some partitions since a restore. Upgrade this program to Throughline 0.5.0 or later';
END
$$;

CREATE OR REPLACE TRIGGER refuse_while_missing BEFORE INSERT ON throughline.writer FOR EACH ROW
WHEN (NEW.address <> '' AND throughline.missing_partitions() <> '{}'
    AND current_setting('throughline.refuses_missing', true) IS DISTINCT FROM 'on')
EXECUTE FUNCTION throughline.refuse_while_missing();

CREATE OR REPLACE TRIGGER refuse_while_missing BEFORE INSERT ON throughline.move FOR EACH ROW
WHEN (NEW.partitions && throughline.missing_partitions())
EXECUTE FUNCTION throughline.refuse_while_missing();
