"""The time after which a shard rejects a direct transaction. Cutoff.java explains why an unknown write then overwrites no later one."""

import heapq
import threading
import time
from collections.abc import Callable
from itertools import count

import psycopg

from throughline.periodic_task import PeriodicTask
from throughline.table_statements import NOW

_MISSED = "throughline: this write has missed its cutoff"

# It follows the transaction's writes. The unknown setting raises the error, and members' deletes wait for the lock.
CHECK = f"""
SELECT current_setting(CASE WHEN {NOW} > %(cutoff)s THEN '{_MISSED}' ELSE 'work_mem' END)
FROM pg_advisory_xact_lock_shared((({{table_name}}::regclass::oid::bigint & 262143 | 262144) << 44) + %(cutoff)s)"""

# The socket's timeout does not count the time for sending, so large values get more time.
_BYTES_A_MILLISECOND = 1000


def cutoff_of(now: int, socket_timeout: float, size: int) -> int:
    """Takes and returns milliseconds on the shard's clock."""
    return now + round(socket_timeout * 1000) + size // _BYTES_A_MILLISECOND


def was_missed(failure: psycopg.Error) -> bool:
    return failure.sqlstate == "42704" and _MISSED in str(failure)


class HeldFailures:
    """Reports each failure when no copy of its write can arrive any more. It has a thread only while it holds any. Thread-safe."""

    def __init__(self) -> None:
        self._held: list[tuple[float, int, Callable[[], None]]] = []
        self._numbers = count()
        self._changed = threading.Condition()
        self._running = False

    def report_at(self, moment: float, report: Callable[[], None]) -> None:
        """Takes a moment of time.monotonic. The callback must not block."""
        with self._changed:
            heapq.heappush(self._held, (moment, next(self._numbers), report))
            self._changed.notify_all()
            if not self._running:
                threading.Thread(target=self._run, name="throughline-failures", daemon=True).start()
                self._running = True

    def _run(self) -> None:
        task = PeriodicTask("reports failed writes")
        while True:
            with self._changed:
                while self._held and (left := self._held[0][0] - time.monotonic()) > 0:
                    self._changed.wait(left)
                if not self._held:
                    self._running = False
                    self._changed.notify_all()
                    return
                *_, report = heapq.heappop(self._held)
            with task:
                report()

    def await_all(self, seconds: float) -> None:
        with self._changed:
            self._changed.wait_for(lambda: not self._running, seconds)
