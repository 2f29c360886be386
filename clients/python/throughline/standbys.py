"""The standbys of one shard, for reads that can go to the primary as well."""

import itertools
import threading
import time
from collections import deque
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import psycopg
from psycopg.rows import dict_row

from throughline import statements
from throughline.connection import ShardConnection
from throughline.failures import is_not_served
from throughline.idle_column import FoundColumn, by_key
from throughline.periodic_task import PeriodicTask
from throughline.rows import Key
from throughline.server import Server
from throughline.settings import MapSettings, ReadFrom, Settings

# Each look logs in to the primary, too, to find that it is none.
_BETWEEN_LOOKS = 5

# Who reads here has the primary to go to.
_SOCKET_TIMEOUT = 1

# Of the pauses, which double from two milliseconds on: a commit takes a moment to arrive, also where all is well.
_LONGEST_PAUSE = 10


@dataclass
class _Standby:
    """For one thread at a time."""

    server: Server
    connection: ShardConnection
    refusals: int = 0
    pauses_until: float = 0

    def answered(self, fresh: bool) -> None:
        self.refusals = 0 if fresh else min(self.refusals + 1, _LONGEST_PAUSE)
        self.pauses_until = 0 if fresh else time.monotonic() + 0.001 * 2**self.refusals


class Standbys:
    """Nobody waits for them: connections are opened in the background, one to each, and a standby that fails or is behind is left
    out for a while. Thread-safe."""

    def __init__(self, settings: Settings, shard: str):
        hosts = settings.shards[shard]
        self._places = len(hosts)
        self._turns = itertools.count()
        self._unconnected = deque(Server(settings, shard, [host], "standby", _SOCKET_TIMEOUT) for host in hosts)
        self._ready: deque[_Standby] = deque()
        self._closed = threading.Event()
        self._lock = threading.Lock()
        self.keys_read = 0
        """Looked up by standbys so far."""
        self.refusals = 0
        """Queries that they left to the primary, as they had not replayed enough."""
        if settings.reads_from_standbys:
            threading.Thread(target=self._connect, name=f"throughline-{shard}-standbys", daemon=True).start()

    def read(self, primary: ShardConnection, map: MapSettings, keys: list[Key], partitions: Sequence[int] = ()) -> dict[Key, FoundColumn] | None:
        """The column of each key that a standby has, as the primary has it now; None where that has to read all of them.

        The shard must serve the given partitions. Raises psycopg.Error if the primary fails.
        """
        if map.read_from is ReadFrom.PRIMARY:
            return None
        if map.read_from is ReadFrom.ANY and next(self._turns) % self._places == 0:
            return None
        standby = self._next()
        if standby is None:
            return None
        try:
            position = _position(primary)
            if position is None:
                standby.connection.close()  # until the next look for standbys
                return None
            columns, fresh = _ask(standby, map, {**position, **statements.read_parameters(map, keys), "partitions": list(partitions)})
        finally:
            if standby.connection.closed:
                self._unconnected.append(standby.server)
            else:
                self._ready.append(standby)
        with self._lock:
            self.keys_read += 0 if columns is None else len(keys)
            self.refusals += not fresh
        return columns

    def close(self) -> None:
        """When nobody reads any more."""
        self._closed.set()

    def _next(self) -> _Standby | None:
        for _ in range(self._places):
            try:
                standby = self._ready.popleft()
            except IndexError:
                return None
            if time.monotonic() >= standby.pauses_until:
                return standby
            self._ready.append(standby)
        return None

    def _connect(self) -> None:
        task = PeriodicTask("connects to standbys")
        while True:
            for server in [self._unconnected.popleft() for _ in range(len(self._unconnected))]:
                with task, suppress(psycopg.Error):
                    self._ready.append(_Standby(server, ShardConnection.connect(server=server)))
                    continue
                self._unconnected.append(server)
            if self._closed.wait(_BETWEEN_LOOKS):
                break
        for standby in self._ready:
            standby.connection.close()


def _position(primary: ShardConnection) -> dict[str, Any] | None:
    """None if the server does not tell. Amazon Aurora, for one, raises errors in PostgreSQL's WAL functions."""
    try:
        return primary.cursor(row_factory=dict_row).execute(statements.POSITION).fetchone()
    except psycopg.Error:
        if primary.closed:
            raise
        return None


def _ask(
    standby: _Standby, map: MapSettings, parameters: dict[str, Any]
) -> tuple[dict[Key, FoundColumn] | None, bool]:
    """Its answer, and whether it had replayed enough, which one that is lost doesn't tell."""
    try:
        queries = statements.read_on_standby(map, bool(parameters["partitions"]))
        look, found = standby.connection.in_one_round_trip([(query, parameters) for query in queries])
        is_standby, fresh = look.fetchone() or (False, False)
        rows = found.fetchall()
    except psycopg.Error as failure:
        # A standby that has not replayed "shards enable" lacks the function.
        is_standby, fresh = is_not_served(failure) or isinstance(failure, psycopg.errors.UndefinedFunction), False
    if not is_standby:
        standby.connection.close()
        return None, True
    standby.answered(fresh)
    return by_key(rows) if fresh else None, fresh
