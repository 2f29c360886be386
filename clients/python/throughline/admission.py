"""Begins an event loop's calls only as fast as the client ends them, and refuses calls if their backlog goes on growing.

The client's threads share the GIL with the loop. A loop that begins every call at once starves them, so attempts time out at healthy
members, and each call is done twice. The backlog then grows inside the loop, where nothing can bound it. Here a waiting call costs
almost nothing. Blocking calls need none of this, because their threads bound them.
"""

import asyncio
import math
import threading
import time
from collections import deque
from collections.abc import Callable

# The client is behind if none of so many latest calls has ended, and the first of them began so many seconds ago.
_UNANSWERED_CALLS = 64
_BEHIND_SECONDS = 0.1

# If nothing ends for so long, the calls wait for a server and not for the processor. They must not hold up the others.
_STALLED_SECONDS = 0.3

_TICK_SECONDS = 0.005

# The loop's other tasks get a turn after this time.
_SLICE_SECONDS = 0.02

# Once a call has waited for so long, the backlog may grow only by fallback.queue-limit. So a burst is accepted whatever its size,
# and so is any number of tasks that each wait for their answer.
_STANDING_SECONDS = 0.5


class Progress:
    """Of a loop's reads, or of its writes. A call that a later one has overtaken waits for its own row or server, and does not count."""

    def __init__(self) -> None:
        self._unanswered: deque[float] = deque()
        self._advanced = 0.0

    def begun(self, now: float) -> None:
        self._unanswered.append(now)

    def ended(self, begun: float, now: float) -> None:
        while self._unanswered and self._unanswered[0] <= begun:
            self._unanswered.popleft()
            self._advanced = now

    def is_behind(self, now: float) -> bool:
        return len(self._unanswered) >= _UNANSWERED_CALLS and now - self._unanswered[0] > _BEHIND_SECONDS

    def holds_calls(self, now: float) -> bool:
        return self.is_behind(now) and now - max(self._unanswered[0], self._advanced) < _STALLED_SECONDS


class Admission(threading.local):
    """Each thread has a state of its own, which all maps of a client share. Calls begin in the order in which they were made."""

    def __init__(self, room: int, clock: Callable[[], float] = time.monotonic):
        self.reads = Progress()
        self.writes = Progress()
        self.clock = clock
        self.unfinished = 0
        self._room = room
        self._limit = math.inf
        self._waiting: deque[tuple[float, Progress, Callable[[], None]]] = deque()
        self._ticking: asyncio.AbstractEventLoop | None = None

    def refuses(self) -> bool:
        """A refusal shows that the backlog is no burst. It must then shrink, or it would delay every call until long after the overload."""
        if self.unfinished < self._limit:
            return False
        self._limit = self._room
        return True

    def must_wait(self, progress: Progress) -> bool:
        return bool(self._waiting) or progress.is_behind(self.clock())

    def add(self, progress: Progress, begin: Callable[[], None]) -> None:
        """`begin` must not raise."""
        self._waiting.append((self.clock(), progress, begin))
        self._plan_tick(_TICK_SECONDS)

    def begin_next(self) -> None:
        _, _, begin = self._waiting.popleft()
        if not self._waiting:
            self._limit = math.inf
        begin()

    def begin_all(self) -> None:
        """For a thread that is about to block, so that its loop cannot begin them."""
        while self._waiting:
            self.begin_next()

    def _plan_tick(self, seconds: float) -> None:
        loop = asyncio.get_running_loop()
        if self._ticking is not loop:
            # In this order, an exception from a signal handler can cost no tick.
            loop.call_later(seconds, self._tick)
            self._ticking = loop

    def _tick(self) -> None:
        self._ticking = None
        until = self.clock() + _SLICE_SECONDS
        while self._waiting:
            now, (called, progress, _) = self.clock(), self._waiting[0]
            if now - called > _STANDING_SECONDS and self._limit == math.inf:
                self._limit = self.unfinished + self._room
            if now > until or progress.holds_calls(now):
                self._plan_tick(0 if now > until else _TICK_SECONDS)
                return
            self.begin_next()
