"""The direct reads or the direct writes of one client on one shard: so many at a time, so many waiting, and no more.

What meets a locked row goes on beside them, with others of its kind.
"""

import atexit
import os
import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial

from throughline.failures import RowLocked, RunAgain
from throughline.settings import Settings
from throughline.workers import Workers


class LaneFull(Exception):
    """As many operations wait as fallback.queue-limit allows."""


class LaneClosed(Exception):
    """The client was closed."""


class RowMoved(RunAgain):
    """The write belongs in another shard's lane now, where a failing receiver does not hold up the source's calls."""

    def __init__(self, lane: Lane):
        super().__init__()
        self.lane = lane


class Lane:
    """An operation holds a place from its admission to its end, whichever threads work on it. Thread-safe."""

    def __init__(self, shard: str, name: str, threads: int, queue_limit: int, which: str = ""):
        self._executor = Workers(threads, f"throughline-{name}-{shard}")
        self._locked = Workers(threads, f"throughline-locked-{name}-{shard}")
        self._full = f"{queue_limit} {which or name} of this client wait for {shard} already, which is fallback.queue-limit"
        self._lock = threading.Lock()
        self._is_empty = threading.Condition(self._lock)
        self._threads = threads
        self._queue_limit = queue_limit
        self._taken = 0
        self._closed = False
        self._process = os.getpid()
        # Work moves between pools of threads, so it is not enough that each pool waits for its own.
        atexit.register(self._wait_until_empty)

    @property
    def waiting(self) -> int:
        """Operations beyond those that the lane's threads could run at once."""
        return max(0, self._taken - self._threads)

    @property
    def is_full(self) -> bool:
        return self.waiting >= self._queue_limit

    @property
    def overflows(self) -> bool:
        """Whether operations that had begun elsewhere have filled the lane beyond its limit."""
        return self.waiting > self._queue_limit

    def enter(self, begun: bool = False) -> None:
        """Takes a place, or raises LaneFull or LaneClosed.

        An operation that has begun elsewhere may exceed the limit up to twice, because its rejection would leave its outcome unknown.
        """
        with self._lock:
            if self._closed:
                raise LaneClosed("this client has been closed")
            if self.waiting >= self._queue_limit * (2 if begun else 1):
                raise LaneFull(self._full)
            self._taken += 1

    def leave(self, places: int = 1) -> None:
        with self._lock:
            self._taken -= places
            if self._taken == 0:
                self._is_empty.notify_all()

    def run(self, work: Callable[[], None], begun: bool = False) -> Callable[[], None]:
        """Takes work that raises nothing but RunAgain. Raises LaneFull or LaneClosed.

        What it returns takes the work back, unless it runs already.
        """
        self.enter(begun)
        return self.run_in_place(work)

    def run_in_place(self, work: Callable[[], None]) -> Callable[[], None]:
        """As run, for an operation that has a place. It leaves that place when the work ends."""
        future = self._executor.submit(partial(self._run, work))
        return lambda: self._withdraw(future)

    def _withdraw(self, future: Future[None]) -> None:
        if future.cancel():
            self.leave()

    def _run(self, work: Callable[[], None]) -> None:
        try:
            work()
        except RowLocked:
            self._locked.submit(partial(self._run, work))
            return
        except RowMoved as moved:
            try:
                moved.lane.run(work, begun=True)
            except (LaneFull, LaneClosed):
                # It was let in once, so it is not refused now.
                self._run(work)
                return
        except BaseException:
            self.leave()
            raise
        self.leave()

    def _wait_until_empty(self) -> None:
        # A forked process inherits the places, but not the threads that would free them.
        if os.getpid() == self._process:
            with self._lock:
                self._is_empty.wait_for(lambda: self._taken == 0)

    def close(self) -> None:
        """Ends what has been taken on first."""
        with self._lock:
            self._closed = True
        self._wait_until_empty()
        atexit.unregister(self._wait_until_empty)
        self._executor.close()
        self._locked.close()


def connections_for_writes(settings: Settings) -> int:
    """Writes leave one connection to the reads, unless there is only one."""
    return max(1, settings.connections - 1)


class Lanes:
    """The queues and threads of one shard. Reads have their own, so they never wait behind writes.

    Attributes:
        batches: the threads that send each map's batches, whose writes have their places in `writes`.
        parts: the threads that send the parts of batches that have failed.
        aside: the puts and removes of keys that have made a batch fail. They have a queue limit of their own, so they harm no others.
    """

    def __init__(self, shard: str, settings: Settings):
        writers = connections_for_writes(settings)
        # Python runs exit handlers in reverse order, so each is waited for after those that can give it work.
        self.batches = Workers(settings.connections, f"throughline-batches-{shard}")
        self.parts = Workers(writers, f"throughline-parts-{shard}")
        self.aside = Lane(shard, "aside", max(1, writers - 1), settings.queue_limit, "writes to locked or slow rows")
        self.reads = Lane(shard, "reads", settings.connections, settings.queue_limit)
        self.writes = Lane(shard, "writes", writers, settings.queue_limit)

    def close(self) -> None:
        """Ends what has been taken on first."""
        self.reads.close()
        self.writes.close()
        self.aside.close()
        self.parts.close()
        self.batches.close()
