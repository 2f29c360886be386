"""How late this process's event loops take their answers, which tells whether it is short of processor time.

A query costs the client about as much as several calls. Threads that send small batches back to back therefore take the GIL from the
loop that would fill those batches. They pause in proportion to the lag, so a process with time to spare loses nothing.
"""

import math
import time
from collections.abc import Callable

# A query costs about the same for one row as for this many.
ENOUGH_ROWS = 32

_IDLE_LAG = 0.002
_BUSY_LAG = 0.02
_PAUSE_PER_LAG = 4
_LONGEST_PAUSE = 0.2
_VALID_SECONDS = 1.0
_WEIGHT = 0.25


class LoopLag:
    """Threads may race, which loses only a sample."""

    def __init__(self, clock: Callable[[], float]):
        self._clock = clock
        self._average = 0.0
        self._noted = -math.inf

    def note(self, seconds: float) -> None:
        self._average += _WEIGHT * (min(seconds, _LONGEST_PAUSE) - self._average)
        self._noted = self._clock()

    @property
    def is_high(self) -> bool:
        return self._seconds() > _BUSY_LAG

    def pause_after(self, rows: int) -> float:
        """Returns the seconds for which the next batch should fill."""
        lag = self._seconds()
        return min(_PAUSE_PER_LAG * lag, _LONGEST_PAUSE) if rows < ENOUGH_ROWS and lag > _IDLE_LAG else 0.0

    def _seconds(self) -> float:
        return self._average if self._clock() - self._noted <= _VALID_SECONDS else 0.0


# There is one for the process, as there is one GIL.
LOOP_LAG = LoopLag(time.monotonic)
