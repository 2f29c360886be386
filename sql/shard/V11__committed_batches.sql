-- Each batch of a member commits a row here, so that the member can look it up after a lost answer (docs/internals/write-path.md).
-- The table is logged, because the answer must survive a failover. Its rows are never updated: beside a user's long transaction, each
-- update of one row would have to pass all earlier versions. A vacuum that truncates would lock every batch out for a moment.
CREATE TABLE IF NOT EXISTS "${schema}".committed_batch (
    member      uuid   NOT NULL,  -- as in the table writer
    number      bigint NOT NULL,
    left_alone  text   NOT NULL,  -- the positions of the writes that did not apply
    PRIMARY KEY (member, number)
) WITH (vacuum_truncate = false);
