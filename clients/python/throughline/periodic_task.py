"""Keeps a task that repeats alive. PeriodicTask.java does the same for Java."""

import logging
import math
import time
from collections.abc import Callable
from types import TracebackType

_log = logging.getLogger("throughline")

_BETWEEN_REPORTS_SECONDS = 60


class PeriodicTask:
    """Each round runs in a `with` block of this, so that an unexpected failure is logged and ends only that round. For one thread."""

    def __init__(self, name: str, ends_with: tuple[type[Exception], ...] = (), clock: Callable[[], float] = time.monotonic):
        """The name follows the words "The periodic task that". The exceptions in ends_with are left to the caller."""
        self._name = name
        self._ends_with = ends_with
        self._clock = clock
        self._failures = 0
        self._reported = -math.inf

    def __enter__(self) -> None:
        pass

    def __exit__(self, kind: type[BaseException] | None, failure: BaseException | None, traceback: TracebackType | None) -> bool:
        if not isinstance(failure, Exception) or isinstance(failure, self._ends_with):
            return False
        self._failures += 1
        if self._clock() - self._reported >= _BETWEEN_REPORTS_SECONDS:
            self._reported = self._clock()
            _log.error(
                "The periodic task that %s has failed, and goes on. This is its failure number %d.", self._name, self._failures, exc_info=failure
            )
        return True
