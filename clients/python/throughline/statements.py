"""The SQL of a client. The texts for a user's own table are in table_statements.py.

A write takes one round trip (write_statements.py): BEGIN, the commit guard, the guarded writes, a seal for each row that an earlier copy
may still reach, what the rows say now, the cutoff, COMMIT, and a look at the replication that the commit was released by. The row is the
guard: a later deadline refuses every copy with an earlier one. The Java client sends the same statements on a map's rows, and
clients/vectors/statements.json holds both clients to them.

Text between << and >> is kept only for the table of a pattern, whose primary key is the map's name and the key. Text between
[[ and ]] is kept only for a map with entry-ttl: row, and text between <[ and ]> only for one with semantics: plain.
Text between <| and |> is kept only for a cache map with entry-ttl: row.
"""

import re
from dataclasses import dataclass
from enum import Enum
from functools import cache
from typing import Any

from psycopg import sql

from throughline.commit_guard import Obstacle
from throughline.rows import Column, Key, KeyType, ValueType
from throughline.settings import MapSettings
from throughline.table_shape import TableShape
from throughline.table_statements import NOW as _NOW
from throughline.table_statements import TableStatements, none_forgotten

LOCK_LIMIT_MILLIS = 100

# As the members' sessions have it (ShardDataSource.java): a server notices within ten seconds that this client is gone, and ends
# what it left open, which may hold a row. What is stricter stays. And what waits for a lock keeps others waiting: lock_timeout
# bounds that wait alone, and aborts the statement before its commit.
# "shards enable" finds this session by the advisory lock (CLIENT_LOCK in RoutesTable.java).
SESSION = f"""
SELECT set_config(name, least(nullif(greatest(current_setting(name)::int, 0), 0), own)::text, false)
FROM (VALUES ('tcp_keepalives_idle', 5), ('tcp_keepalives_interval', 1), ('tcp_keepalives_count', 5),
             ('tcp_user_timeout', 10000)) AS session (name, own)
UNION ALL SELECT pg_advisory_lock_shared(1953002095, 1668050548)::text
UNION ALL SELECT set_config('lock_timeout', '{LOCK_LIMIT_MILLIS}ms', false)"""

# libpq's target_session_attrs would believe the parameter in_hot_standby, of which PgBouncer reports the value from before a failover.
ROLE = "SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean"

_CURRENT_TIMELINE = "('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::int"

TIMELINE = f"SELECT {_CURRENT_TIMELINE}"

# HostHistory.java explains it.
HISTORY = f"""
SELECT (pg_control_system()).system_identifier,
       CASE WHEN pg_is_in_recovery()
            THEN greatest((pg_control_checkpoint()).timeline_id, (pg_control_recovery()).min_recovery_end_timeline, received_tli)
            ELSE {_CURRENT_TIMELINE} END,
       CASE WHEN pg_is_in_recovery() THEN receiver.pid IS NOT NULL
            ELSE EXISTS (SELECT FROM pg_stat_replication AS sender JOIN pg_stat_activity AS session USING (pid)
                         WHERE session.datid IS NULL AND (sender.state IS NULL OR sender.replay_lsn IS NOT NULL)) END,
       coalesce(received_tli, 0),
       pg_is_in_recovery()
FROM (SELECT) AS one LEFT JOIN pg_stat_wal_receiver AS receiver ON coalesce(status, 'streaming') = 'streaming'"""

WHOSE_SHARD_AND_CLOCK = f"SELECT shard, {_NOW} FROM throughline.grid"

SHARD_MAP = "SELECT shard, partitions FROM throughline.shard_map"

# A condition that holds if the map has interceptors (docs/guides/interceptors.md).
IS_MARKED = "EXISTS (SELECT FROM throughline.intercepted_map WHERE map = %(map)s)"

# It reads the catalog alone, which needs no rights on the tables and waits for no lock on them.
COLUMN_TYPES = """
SELECT nspname, attname, CASE typtype WHEN 'd' THEN typname::text ELSE format_type(atttypid, NULL) END
FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid JOIN pg_namespace ON pg_namespace.oid = relnamespace
    JOIN pg_type ON pg_type.oid = atttypid
WHERE nspname = ANY (%(schemas)s) AND relname = 'entries' AND attname IN ('map', 'key', 'value', 'expires_at', 'max_idle_ms')"""

COMPACT_SCHEMA = "SELECT type_name, field_names, field_kinds FROM throughline.compact_schema WHERE id = %(id)s"

# It returns those of the attempts that a row has accepted, or null if the shard cannot tell (Receipts.java).
TAKEN_ATTEMPTS = "SELECT throughline.taken_attempts(%(ids)s::bigint[], %(sent_at)s::bigint)"


class Kind(Enum):
    """When a row takes a write."""

    PUT = "put"
    REMOVE = "remove"
    PUT_IF_ABSENT = "put_if_absent"
    REPLACE = "replace"

    @property
    def conditional(self) -> bool:
        return self in (Kind.PUT_IF_ABSENT, Kind.REPLACE)


@dataclass(frozen=True)
class Reply:
    """What a direct write brings back, also where it wrote nothing.

    Attributes:
        taken: whether the row has taken this operation, now or when it was sent before.
        not_before: the row's; 0 where there is none.
        column: the row's value now; None where there is none.
        attempts: the operations that the row remembers, the newest first: each one's id, and when it was taken.
        now: milliseconds since 1970, on the shard's clock.
        obstacle: why the row would not be durable.
        intercepted: whether the table has a trigger or a rule that can skip or change a write.
        durable: whether the commit is as durable as promised.
        left_to_members: whether the map has interceptors, so that this copy was not allowed to write.
    """

    taken: bool
    not_before: int
    column: Column | None
    attempts: tuple[int, ...]
    now: int
    obstacle: Obstacle
    intercepted: bool
    durable: bool
    left_to_members: bool = False


# With the time of the transaction's start, all statements of a write agree on whether the row has expired.
_LIVE = "value IS NOT NULL[[ AND (expires_at IS NULL OR expires_at > now())]]"
_ROW_IS_LIVE = "row.value IS NOT NULL AND (row.expires_at IS NULL OR row.expires_at > now())"

_EXPIRES_AT = "clock_timestamp() + nullif(given.ttl, 0) * interval '1 millisecond'"

# The columns that say when a row ends. A client does not know the times of a plain map, so it leaves nulls for a member to fill in.
_END_COLUMNS = "[[, expires_at]]<[, ttl_ms, max_idle_ms, ttl_start]>"
_END_VALUES = f"[[, {_EXPIRES_AT}]]<[, nullif(given.ttl, 0), NULL::bigint, clock_timestamp()]>"
_SET_END = (
    f"[[, expires_at = {_EXPIRES_AT}]]<[, ttl_ms = nullif(given.ttl, 0), max_idle_ms = NULL::bigint, ttl_start = clock_timestamp()]>"
)
_NEW_END = (
    "[[, expires_at = excluded.expires_at]]"
    "<[, ttl_ms = excluded.ttl_ms, max_idle_ms = excluded.max_idle_ms, ttl_start = excluded.ttl_start]>"
)

# Without these settings, the table's constraints refuse a write that could leave an old end or lifetime in its row (sql/expiry).
_KNOWS_EXPIRY = (
    "[[ AND (SELECT set_config('throughline.entry_ttl', {table_text}, true)) IS NOT NULL]]"
    "<[ AND (SELECT set_config('throughline.plain', {table_text}, true)) IS NOT NULL]>"
)

# These three make sure that the shard serves the rows. A shard understands them only after "shards enable".
HOLD = sql.Composed([sql.SQL("SELECT throughline.hold_partition(%(partition)s::integer)")])
REQUIRE = sql.Composed([sql.SQL("SELECT throughline.require_partitions(%(partitions)s::integer[])")])
_REQUIRE = " UNION ALL SELECT NULL, NULL<|, NULL|> WHERE NOT throughline.require_partitions(%(partitions)s::integer[])"

# On a map with interceptors, a client may not write a value, but must still keep its earlier copies out.
_MAY_SEAL = "current_setting('throughline.may_write', true) IN ('true', 'seal')"

# A millisecond below the deadline, so that the write itself still passes. Locks the row, or makes a tombstone.
_SEAL = f"""
INSERT INTO {{table}} AS row (<<map, >>key, partition, not_before, written_at)
SELECT <<given.map, >>given.key, given.partition, given.deadline - 1, clock_timestamp()
FROM {{given}} AS given (<<map, >>key, partition, deadline)
WHERE given.deadline <= {_NOW} + %(max_skew)s AND {_MAY_SEAL}{_KNOWS_EXPIRY}
ON CONFLICT (<<map, >>key) DO UPDATE SET not_before = excluded.not_before, written_at = clock_timestamp()
WHERE row.not_before < excluded.not_before"""

SEAL_ONE = _SEAL.replace("{given}", "(VALUES (<<%(map)s::text, >>%(key)s::{key_type}, %(partition)s::smallint, %(deadline)s::bigint))")

_ADDRESSES = "<<%(maps)s::text[], >>%(keys)s::{key_type}[], %(partitions)s::smallint[]"

SEAL_MANY = _SEAL.replace("{given}", f"unnest({_ADDRESSES}, %(deadlines)s::bigint[])")

# Gives a long key a row with its bytes, and locks it. The other statements know only its digest (EntriesLongKeys.java).
_RESERVE = f"""
INSERT INTO {{table}} AS row (<<map, >>key, partition, long_key, written_at)
SELECT *, clock_timestamp() FROM unnest(<<%(maps)s::text[], >>%(keys)s::bytea[], %(partitions)s::smallint[], %(long_keys)s::bytea[])
WHERE {{condition}}{_KNOWS_EXPIRY}
ON CONFLICT (<<map, >>key) DO UPDATE SET long_key = excluded.long_key WHERE row.long_key IS NULL"""

_GIVEN = """(VALUES (<<%(map)s::text, >>%(key)s::{key_type}, %(partition)s::smallint, %(value)s::{type}, %(deadline)s::bigint,
        %(id)s::bigint[[, %(ttl)s::bigint]]))
    AS given (<<map, >>key, partition, value, deadline, id[[, ttl]])"""

_GUARD_ALLOWS = "current_setting('throughline.may_write', true) = 'true'"

RESERVE_TO_WRITE = _RESERVE.replace("{condition}", _GUARD_ALLOWS)
RESERVE_TO_SEAL = _RESERVE.replace("{condition}", _MAY_SEAL)

_MAY_WRITE = f"""given.deadline <= {_NOW} + %(max_skew)s
    AND {_GUARD_ALLOWS}{_KNOWS_EXPIRY}"""

# An id and a time for each of the last four operations. Where the oldest of them was taken after an earlier copy was sent,
# the row may have taken that copy and forgotten it.
_NOT_FORGOTTEN = "coalesce(row.attempts[8], 0) < %(forgotten_from)s"

# The new time is odd, and becomes even if the row had an entry (RowGuard.java). An expired entry counts only for a remove.
_HAD_ENTRY = f"[[(]]row.value IS NOT NULL[[ AND excluded.value IS NULL) OR ({_ROW_IS_LIVE})]]"
_REMEMBER = f"(ARRAY[excluded.attempts[1], excluded.attempts[2] - ({_HAD_ENTRY})::integer] || row.attempts)[1:8]"

_UPSERT = f"""
INSERT INTO {{table}} AS row (<<map, >>key, partition, value, not_before, attempts, written_at{_END_COLUMNS})
SELECT <<given.map, >>given.key, given.partition, {{value}}, given.deadline, ARRAY[given.id, {_NOW} | 1],
    clock_timestamp(){_END_VALUES}
FROM {{given}}
WHERE {_MAY_WRITE}
ON CONFLICT (<<map, >>key) DO UPDATE
SET partition = excluded.partition, value = excluded.value, written_at = clock_timestamp(),
    not_before = excluded.not_before, attempts = {_REMEMBER}{_NEW_END}
WHERE row.not_before < excluded.not_before
    AND (row.attempts IS NULL OR excluded.attempts[1] <> ALL (row.attempts))
    AND """

_UPSERT_ONE = _UPSERT.replace("{value}", "given.value").replace("{given}", _GIVEN) + _NOT_FORGOTTEN

_MANY_GIVEN = f"""unnest({_ADDRESSES}, %(values)s::{{parameter_type}}[], %(deadlines)s::bigint[], %(ids)s::bigint[][[, %(ttls)s::bigint[] ]])
    AS given (<<map, >>key, partition, value, deadline, id[[, ttl]])"""

UPSERT_MANY = _UPSERT.replace("{value}", "given.value{from_parameter}").replace("{given}", _MANY_GIVEN) + none_forgotten("excluded.attempts[1]")

# A client can go on running while its table gains the column expires_at. Until then, that name finds the null of the outer query.
_EXPIRED_SINCE_SWITCH = "(SELECT (SELECT expires_at <= now() FROM (SELECT {}.*) AS own) FROM (SELECT NULL::timestamptz AS expires_at) AS absent)"

_IF_ABSENT = f" AND (row.value IS NULL OR {_EXPIRED_SINCE_SWITCH.format('row')})"
_IF_ABSENT_OR_EXPIRED = f" AND NOT ({_ROW_IS_LIVE})"

# json is compared as it was written, byte for byte.
_REPLACE = f"""
UPDATE {{table}} AS row
SET partition = given.partition, value = given.value, written_at = clock_timestamp(),
    not_before = given.deadline, attempts = (ARRAY[given.id, {_NOW}] || row.attempts)[1:8]{_SET_END}
FROM {_GIVEN}
WHERE <<row.map = given.map AND >>row.key = given.key AND {_MAY_WRITE}
    AND row.not_before < given.deadline
    AND (row.attempts IS NULL OR given.id <> ALL (row.attempts))
    AND {_NOT_FORGOTTEN}
    AND row.value{{as_written}} = %(expected)s[[ AND {_ROW_IS_LIVE}]]"""

_OUTCOME = f"""
SELECT given.id = ANY (coalesce(row.attempts, '{{{{}}}}')), coalesce(row.not_before, 0),
    [[CASE WHEN {_ROW_IS_LIVE} THEN ]]row.value{{as_written}}[[ END]], row.attempts, {_NOW}"""

OUTCOME_OF_ONE = f"""{_OUTCOME}
FROM (VALUES (<<%(map)s::text, >>%(key)s::{{key_type}}, %(id)s::bigint)) AS given (<<map, >>key, id)
LEFT JOIN {{table}} AS row ON <<row.map = given.map AND >>row.key = given.key"""

OUTCOME_OF_MANY = f"""{_OUTCOME}
FROM unnest(<<%(maps)s::text[], >>%(keys)s::{{key_type}}[], %(ids)s::bigint[]) WITH ORDINALITY AS given (<<map, >>key, id, number)
LEFT JOIN LATERAL (SELECT * FROM {{table}} AS row WHERE <<row.map = given.map AND >>row.key = given.key OFFSET 0) AS row ON true
ORDER BY given.number"""

LIMIT_TIME = "SELECT set_config('statement_timeout', %(time_limit)s, true), set_config('lock_timeout', %(lock_limit)s, true)"

# Deferred constraints run while the transaction is open: their error in the COMMIT could not be told from one behind it.
# The time limit is lifted before the COMMIT, whose cancelled wait for the standbys would be reported as a success.
COMMIT = ("SET CONSTRAINTS ALL IMMEDIATE", "SET LOCAL statement_timeout = 0", "COMMIT")

_READ = "SELECT key, value{as_written}<|, lifetime[3] > 0|> FROM {table} AS entry WHERE key = ANY (%(keys)s::{key_type}[]) AND " + _LIVE

# OFFSET 0 gives each key its own index search. A plan made while the table was small would read the whole index.
_READ_SHARED = f"""
SELECT key, value{{as_written}}<|, lifetime[3] > 0|>
FROM unnest(%(maps)s::text[], %(keys)s::{{key_type}}[]) AS wanted (wanted_map, wanted_key),
    LATERAL (SELECT xmin, key, value{_END_COLUMNS}<|, lifetime|> FROM {{table}} AS entry WHERE map = wanted_map AND key = wanted_key OFFSET 0) AS entry
WHERE {_LIVE}"""

# What a primary shows at one moment, for a standby to show the same; no table is read for it. That its standbys answer nothing
# outdated is explained in PrimaryPosition.java, StandbyLoadStatement.java and Table.java.
POSITION = """
SELECT CASE current_setting('synchronous_commit')
        WHEN 'off' THEN pg_current_wal_insert_lsn() ELSE pg_current_wal_flush_lsn() END::text AS log,
    ('x' || left(pg_walfile_name(pg_current_wal_flush_lsn()), 8))::bit(32)::int AS timeline,
    pg_snapshot_xmin(pg_current_snapshot())::xid::text AS oldest"""

# Whether a standby has replayed as much. In a message before the one that reads: in a single one the snapshot would be older
# than the position that is looked at.
_LOOK = """
SELECT pg_is_in_recovery(), set_config('throughline.fresh', coalesce(
    pg_is_in_recovery() AND pg_last_wal_replay_lsn() >= %(log)s::pg_lsn
    AND greatest((SELECT min_recovery_end_timeline FROM pg_control_recovery()),
                 (SELECT received_tli FROM pg_stat_wal_receiver)) = %(timeline)s, false)::text, true)::boolean"""

# None where it hasn't. Rows are left out that may be later than what the primary showed.
_ON_STANDBY = " AND age({row}.xmin) > age(%(oldest)s::xid) AND current_setting('throughline.fresh', true)::boolean"

# A standby's clock may be behind the primary's, so the primary decides on a row that is about to expire.
_NOT_EXPIRING = "[[ AND (expires_at IS NULL OR expires_at > now() + interval '1 minute')]]"

# The transaction that has locked the row, if it is one alone; else a number that no running one has, or none.
_LOCKER = "SELECT xmax::text FROM {table} WHERE <<map = %(map)s AND >>key = %(key)s"

# Who has locked the table against writers, or waits to: they queue behind that. Who has locked the row. And who else
# has locked anything of the table, for longer than the row has been waited for.
_LOCK_HOLDERS = """
SELECT of_table, of_row, session.pid, usename, application_name, host(client_addr) AS address, state,
    extract(epoch FROM clock_timestamp() - xact_start)::bigint AS seconds,
    coalesce(wait_event = 'SyncRep', false) AS commits
FROM (
    SELECT pid, bool_or(relation IS NOT NULL) AS on_table,
        bool_or(relation IS NOT NULL AND mode NOT IN ('RowShareLock', 'RowExclusiveLock')) AS of_table,
        bool_or(transactionid::text = %(locker)s) AS of_row
    FROM pg_locks
    WHERE (locktype = 'transactionid' AND granted)
        OR (locktype = 'relation' AND relation = {table_name}::regclass
            AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
            AND (mode IN ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
                OR (mode IN ('RowShareLock', 'RowExclusiveLock') AND granted)))
    GROUP BY pid) AS lock
JOIN pg_stat_activity AS session ON session.pid = lock.pid
WHERE on_table AND session.pid <> pg_backend_pid() AND (of_table OR of_row OR xact_start IS NULL
    OR xact_start < clock_timestamp() - %(waited)s * interval '1 second')
ORDER BY xact_start"""


def conditional(map: MapSettings, kind: Kind) -> str:
    if kind is Kind.REPLACE:
        return _REPLACE
    return _UPSERT_ONE + (_IF_ABSENT_OR_EXPIRED if map.rows_expire else _IF_ABSENT)


@cache
def read(map: MapSettings, checked: bool = False) -> sql.Composed:
    if checked:
        return read(map) + composed(map, _REQUIRE)
    return verbatim(of_table(map, map.shape).read()) if map.shape else composed(map, _read(map))


def _read(map: MapSettings) -> str:
    unexpired = "" if map.rows_expire else f" AND {_EXPIRED_SINCE_SWITCH.format('entry')} IS NOT TRUE"
    return _READ_SHARED.replace(" OFFSET 0", unexpired + " OFFSET 0") if map.shares_table else _READ + unexpired


def read_parameters(map: MapSettings, keys: list[Key]) -> dict[str, Any]:
    return {"maps": [map.name] * len(keys), "keys": keys}


@cache
def read_on_standby(map: MapSettings, checked: bool = False) -> list[sql.Composed]:
    further = composed(map, _NOT_EXPIRING + _ON_STANDBY)
    rows = verbatim(of_table(map, map.shape).read(further.as_string(None))) if map.shape else read(map) + further
    return [composed(map, _LOOK), rows + composed(map, _REQUIRE) if checked else rows]


@cache
def locker(map: MapSettings) -> sql.Composed:
    return verbatim(of_table(map, map.shape).locker()) if map.shape else composed(map, _LOCKER)


@cache
def lock_holders(map: MapSettings) -> sql.Composed:
    return composed(map, _LOCK_HOLDERS)


def of_table(map: MapSettings, shape: TableShape) -> TableStatements:
    return TableStatements(shape, KeyType.of(map).column_type)


def verbatim(text: str) -> sql.Composed:
    """A user's names may contain braces and the marks that composed looks for."""
    return sql.Composed([sql.SQL(text)])


def composed(map: MapSettings, text: str) -> sql.Composed:
    values = ValueType.of(map)
    text = re.sub("<<(.*?)>>", r"\1" if map.shares_table else "", text)
    text = re.sub(r"\[\[(.*?)]]", r"\1" if map.rows_expire else "", text)
    text = re.sub(r"<\[(.*?)]>", r"\1" if map.plain else "", text)
    text = re.sub(r"<\|(.*?)\|>", r"\1" if map.rows_expire and not map.plain else "", text)
    table = sql.Identifier(map.schema, "entries")
    return sql.SQL(text).format(
        table=table,
        table_name=sql.SQL(of_table(map, map.shape).name_literal) if map.shape else sql.Literal(table.as_string(None)),
        row=sql.SQL("target" if map.shape else "entry"),
        table_text=sql.Literal(f'"{map.schema}".entries'),
        key_type=sql.SQL(KeyType.of(map).column_type),
        type=sql.SQL(values.column_type),
        parameter_type=sql.SQL("text" if values.as_written else values.column_type),
        from_parameter=sql.SQL(f"::{values.column_type}" if values.as_written else ""),
        as_written=sql.SQL(values.as_written),
    )
