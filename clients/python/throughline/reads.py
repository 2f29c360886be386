"""Reads that wait for their turn at a shard."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import islice

from throughline.failures import Patience
from throughline.idle_column import FoundColumn
from throughline.loop_lag import ENOUGH_ROWS, LOOP_LAG
from throughline.rows import Key


@dataclass(eq=False)
class Read:
    """Of one row.

    Attributes:
        found: takes the column, None where there is none, and for how many seconds the shard was asked.
        held_up: those that have met a locked table in this one's turn, itself among them: its next turn is theirs.
    """

    key: Key
    patience: Patience
    found: Callable[[FoundColumn | None, float], None]
    fail: Callable[[BaseException], None]
    held_up: list[Read] = field(default_factory=list)

    def is_in_time(self) -> bool:
        """Fails where it is not."""
        if self.patience.is_over():
            self.fail(self.patience.timed_out(may_be_stored=False))
            return False
        return True


# What comes meanwhile waits, and is read together; behind a connection that hangs there is another one.
_QUERIES_AT_ONCE = 2

_LONGEST_PAUSE = 0.02


def wait_for_company(keys: int, query_seconds: float) -> None:
    """Holds back the query after a small one, or a busy client would do little else. A lone caller never waits."""
    if 1 < keys < ENOUGH_ROWS:
        time.sleep(max(min(2 * query_seconds, _LONGEST_PAUSE), LOOP_LAG.pause_after(keys)))


class WaitingReads:
    """Those of one table. Thread-safe.

    Whoever is next to get a connection reads for all of them, with one query: reads pile up just when a member is lost, and the
    shard has enough to do then.

    Attributes:
        queries: to be entered for a query, before what it reads is taken from here.
    """

    def __init__(self, batch_limit: int):
        self._batch_limit = batch_limit
        self.queries = threading.Semaphore(_QUERIES_AT_ONCE)
        self._lock = threading.Lock()
        self._reads: dict[Read, Callable[[], None]] = {}

    def add(self, read: Read, turn: Callable[[], Callable[[], None]]) -> None:
        """Takes what gives it its turn, which can't come before it waits here, and returns what takes that back."""
        with self._lock:
            self._reads[read] = turn()

    def next_with(self, read: Read) -> list[Read]:
        """This one, as long as it waits, and those that have waited longest."""
        with self._lock:
            others = (each for each in self._reads if each is not read)
            reads = [read, *islice(others, self._batch_limit - 1)] if read in self._reads else []
            for each in reads:
                withdraw = self._reads.pop(each)
                withdraw()
            return reads
