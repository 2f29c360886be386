"""Keeps a client from reading a read-only primary that has been replaced. ReadOnlyWatch.java has the reasons."""

import math
import threading
import time
from contextlib import suppress

import psycopg
from psycopg.rows import TupleRow

from throughline.connection import ShardConnection
from throughline.server import Server

# The start time tells apart the servers behind one name.
_READ_ONLY_SERVER = "SELECT extract(epoch FROM pg_postmaster_start_time()) WHERE current_setting('transaction_read_only')::boolean"

# An only host is replaced by moving its name, which no search sees at once. A login for each read would gain nothing.
_ONE_HOST_SECONDS = 1


class ReadOnlyWatch:
    """Thread-safe. Callers that wait together share a search for the primary."""

    def __init__(self, primary: Server):
        self._primary = primary
        self._search_holds = _ONE_HOST_SECONDS if len(primary.hosts) == 1 else 0
        self._lock = threading.Lock()
        self._since: float | None = None
        self._searched = -math.inf
        self._found: TupleRow | None = None

    def check(self, connection: ShardConnection) -> float | None:
        """Returns the seconds for which the primary has been read-only, or None if it takes writes, which costs no round trip.

        Raises psycopg.Error if neither this connection nor what it has just read may be used.
        """
        reported = connection.info.parameter_status("default_transaction_read_only") == "on"
        server = connection.execute(_READ_ONLY_SERVER).fetchone() if reported else None
        if server is None:
            self._since = None
            return None
        now = time.monotonic()
        if server != self._search(now):
            raise psycopg.OperationalError("the connection leads to a read-only server that may have been replaced")
        self._since = since = self._since or now
        return now - since

    def _search(self, asked: float) -> TupleRow | None:
        with self._lock:
            if asked - self._searched >= self._search_holds:
                self._searched = time.monotonic()
                self._found = None
                # The Server remembers a failure to connect, for the caller's error.
                with suppress(psycopg.Error), ShardConnection.connect(server=self._primary) as fresh:
                    self._found = fresh.execute(_READ_ONLY_SERVER).fetchone()
            return self._found
