-- What is known about the copies that a member holds as a backup (docs/internals/writers.md). Either owners may answer puts without this
-- member, or it has been promoted and keeps its copies. Neither claim can replace the other before that has ended.
CREATE TABLE IF NOT EXISTS "${schema}".backup_claim (
    member   uuid        PRIMARY KEY,  -- the backup, as in the table writer
    excused  boolean     NOT NULL,
    ends_at  timestamptz NOT NULL
);
