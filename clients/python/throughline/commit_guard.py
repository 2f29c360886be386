"""Checks that a commit is as durable as throughline.yaml promises. CommitGuard.java explains each check; members make the same ones."""

import time
from dataclasses import dataclass, replace
from enum import Enum
from typing import Any

import psycopg

from throughline.settings import Durability


class Obstacle(Enum):
    """Why a write would not be durable. Each value is what happened, and the way out."""

    NONE = ("", "")
    NO_REPLICATION = (
        "the shard's synchronous replication is off, so an acknowledged write would be on one machine only",
        (
            "Set synchronous_standby_names again, and synchronous_commit to on. If the shard is not meant to have standbys,"
            " set durability to provider or single."
        ),
    )
    NO_FLUSH = (
        "the shard would acknowledge the commit before it is on disk",
        "Set synchronous_commit to on, also for the role and the database, and set fsync to on.",
    )
    NO_STANDBY = (
        "only an archiver, a base backup or a logical subscriber would confirm the commit, and none of them can take over",
        "Start a physical standby, and list only physical standbys in synchronous_standby_names.",
    )
    UNLOGGED = (
        "the map's table is unlogged, so a crash or a failover would empty it",
        "Make it a logged table. doctor prints the statement for that.",
    )


_WAITS = "current_setting('synchronous_commit') IN ('on', 'remote_apply')"

_FLUSHED = (
    f"({_WAITS} OR (current_setting('synchronous_commit') <> 'off' AND current_setting('synchronous_standby_names') = ''))"
)

_IN_FORCE = {
    Durability.STANDBYS: (
        f"current_setting('synchronous_standby_names') <> '' AND {_WAITS} AND current_setting('max_wal_senders') <> '0'"
    ),
    Durability.PROVIDER: _FLUSHED,
    Durability.SINGLE: f"{_FLUSHED} AND current_setting('fsync') = 'on'",
}

# The receivers that may acknowledge a commit, and whether one is a physical standby (Receivers.java).
_QUORUM = "FROM pg_stat_get_wal_senders() AS sender WHERE sender.sync_priority > 0"
_IS_STANDBY = """(sender.replay_lsn IS NOT NULL AND NOT EXISTS (
    SELECT FROM pg_get_replication_slots() AS slot WHERE slot.active_pid = sender.pid AND slot.slot_type = 'logical'))"""

# Notes in the session the position that a standby must pass to have acknowledged this commit. If another receiver is in the
# quorum, it notes a position that nobody passes.
_QUORUM_BEFORE = f""", (
    SELECT bool_or(standby) AS has_standby, set_config('throughline.flushed',
        CASE WHEN NOT bool_and(standby) THEN 'FFFFFFFF/FFFFFFFF' ELSE coalesce(max(flush_lsn), '0/0')::text END, false)
    FROM (SELECT {_IS_STANDBY} AS standby, flush_lsn {_QUORUM} OFFSET 0) AS receiver) AS quorum"""

_BLIND = "NOT pg_has_role('pg_read_all_stats', 'usage')"

_IS_USER = f"""SELECT true FROM pg_proc WHERE proname = 'wal_senders' AND pronamespace = to_regnamespace('throughline')
    AND has_function_privilege(oid, 'EXECUTE') AND pg_has_role(proowner, 'pg_read_all_stats', 'usage') AND {_BLIND}"""

_ONLY_STANDBYS = f"""(
    SELECT coalesce(bool_and({_IS_STANDBY}) AND max(flush_lsn) > current_setting('throughline.flushed')::pg_lsn,
        {_BLIND}) {_QUORUM})"""

# Null if no physical standby is in the quorum.
_ON_A_STANDBY = f"SELECT bool_or(sender.flush_lsn >= %s::pg_lsn) {_QUORUM} AND {_IS_STANDBY}"

_FIRST_PAUSE, _LONGEST_PAUSE = 0.0002, 0.02
_PATIENCE_IF_NOT_ENFORCED = 0.05


@dataclass(frozen=True)
class CommitGuard:
    """Attributes:
    enforced: False if a write that can be lost is acknowledged (write.on-degraded: warn).
    as_user: whether the role sees the receivers only through the function throughline.wal_senders.
    """

    durability: Durability
    enforced: bool
    as_user: bool = False

    def for_role_of(self, connection: psycopg.Connection[Any]) -> CommitGuard:
        if self.durability is not Durability.STANDBYS:
            return self
        return replace(self, as_user=connection.execute(_IS_USER).fetchone() is not None)

    def _for_role(self, query: str) -> str:
        return query.replace("pg_stat_get_wal_senders()", "throughline.wal_senders()").replace(_BLIND, "false") if self.as_user else query

    def before(self, marked: str) -> str:
        """The first statement of the transaction, with a placeholder {table_name}.

        It returns the name of an Obstacle, whether a trigger or a rule can skip or change the write, and the given condition,
        which forbids the write. It sets throughline.may_write for the statements that follow.
        """
        standbys = self.durability is Durability.STANDBYS
        settings = "'NO_REPLICATION' WHEN NOT has_standby THEN 'NO_STANDBY'" if standbys else "'NO_FLUSH'"
        allows = "obstacle = 'NONE'" if self.enforced else "true"
        return f"""
SELECT obstacle, intercepted, marked,
    set_config('throughline.may_write', CASE WHEN ({allows}) IS NOT TRUE THEN 'false' WHEN marked THEN 'seal' ELSE 'true' END, true)
FROM (
    SELECT CASE WHEN NOT ({_IN_FORCE[self.durability]}) THEN {settings}
            WHEN relpersistence <> 'p' OR (relkind = 'p' AND EXISTS (
                SELECT FROM pg_partition_tree(class.oid) AS part
                WHERE (SELECT relpersistence FROM pg_class WHERE oid = part.relid) <> 'p')) THEN 'UNLOGGED'
            ELSE 'NONE' END AS obstacle,
        relkind <> 'r' OR relhasrules OR (relhastriggers AND EXISTS (
            SELECT FROM pg_trigger WHERE tgrelid = class.oid AND tgtype & 3 = 3 AND tgenabled <> 'D')) AS intercepted,
        {marked} AS marked
    FROM pg_class AS class{self._for_role(_QUORUM_BEFORE) if standbys else ""}
    WHERE class.oid = {{table_name}}::regclass OFFSET 0) AS guard"""

    def after(self) -> str:
        """The statement after the COMMIT. It returns whether the settings still hold, and whether a standby released the commit."""
        only_standbys = self._for_role(_ONLY_STANDBYS) if self.durability is Durability.STANDBYS else "true"
        return f"SELECT {_IN_FORCE[self.durability]}, {only_standbys}"

    def reaches_a_standby(self, connection: psycopg.Connection[Any], seconds: float) -> bool:
        """Waits until a physical standby in the quorum has flushed everything that the primary has flushed by now."""
        end = time.monotonic() + (seconds if self.enforced else _PATIENCE_IF_NOT_ENFORCED)
        position = connection.execute("SELECT pg_current_wal_flush_lsn()::text").fetchone()
        pause = _FIRST_PAUSE
        while True:
            (there,) = connection.execute(self._for_role(_ON_A_STANDBY), position).fetchone() or (None,)
            if there is not False or time.monotonic() >= end:
                return bool(there)
            time.sleep(pause)
            pause = min(2 * pause, _LONGEST_PAUSE)
