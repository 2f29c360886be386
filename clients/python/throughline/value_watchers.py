"""Whether anything in the database must see each value that is written to a map's table. ValueWatchers.java explains the query."""

import math
import time

import psycopg

from throughline.connection import ShardConnection
from throughline.settings import MapSettings

NONE = """
SELECT count(*) FROM pg_class AS entries
WHERE oid = (SELECT to_regclass(%(table)s)) AND relkind = 'r' AND NOT (relispartition OR relhasrules OR relrowsecurity)
  AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = entries.oid AND tgfoid IS DISTINCT FROM to_regproc('throughline.watch_move'))
  AND NOT EXISTS (
    SELECT FROM pg_index WHERE indrelid = entries.oid AND NOT indisprimary
      AND (SELECT relname FROM pg_class WHERE oid = indexrelid) NOT IN ('entries_expires_at', 'entries_without_lifetime'))
  AND NOT EXISTS (
    SELECT FROM pg_constraint WHERE conrelid = entries.oid AND contype = 'c' AND (conkey <@ ARRAY(
      SELECT attnum FROM pg_attribute WHERE attrelid = entries.oid AND attname IN ('map', 'key', 'partition'))) IS NOT TRUE
      AND conname NOT IN ('writer_needs_entry_ttl_row', 'writer_needs_semantics_plain', 'writer_needs_restarted_members'))
  AND NOT EXISTS (
    SELECT FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
    WHERE attrelid = entries.oid AND (attgenerated <> '' OR attname = 'value' AND (
      attnotnull OR typnotnull OR EXISTS (SELECT FROM pg_constraint WHERE contypid = atttypid)
      OR coalesce(nullif(typbasetype, 0), atttypid) NOT IN ('text'::regtype, 'bytea'::regtype, 'json'::regtype))))
  AND current_setting('wal_level') <> 'logical'"""

_ASK_AGAIN_SECONDS = 1


class ValueWatchers:
    """Of one map on one shard. Thread-safe."""

    def __init__(self, map: MapSettings):
        self._map = map
        self._refused = -math.inf

    def allow_skipping(self, connection: ShardConnection) -> bool:
        """Call it after the values have arrived, so that no write that begins after a CREATE TRIGGER escapes the trigger.

        Only a refusal is remembered. A put to a user's table may write only some columns, so a later one does not overwrite it.
        """
        if self._map.shape or time.monotonic() - self._refused < _ASK_AGAIN_SECONDS:
            return False
        try:
            if connection.execute(NONE, {"table": f'"{self._map.schema}".entries'}).fetchone() == (1,):
                return True
        except psycopg.Error:
            if connection.closed:
                raise
        self._refused = time.monotonic()
        return False
