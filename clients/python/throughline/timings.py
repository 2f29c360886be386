"""How often operations ended in what, after how long, and in how many commits."""

import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from functools import wraps
from typing import Any, cast

from throughline.errors import RefusedError
from throughline.outcomes import ServedBy


class Timings:
    """Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._ended: dict[tuple[str, str, str], tuple[int, float]] = {}

    def add(self, operation: str, seconds: float, served: str, outcome: str) -> None:
        with self._lock:
            count, total = self._ended.get((operation, served, outcome), (0, 0.0))
            self._ended[operation, served, outcome] = count + 1, total + seconds

    def all(self) -> dict[tuple[str, str, str], tuple[int, float]]:
        """Count and seconds of each operation, by which way it was served and by its outcome."""
        with self._lock:
            return dict(self._ended)

    @property
    def from_shards(self) -> int:
        """How many a shard answered."""
        return sum(count for (_, served, _), (count, _) in self.all().items() if served == ServedBy.SHARD.value)


class Commits:
    """Those of a client's direct writes on one shard. Thread-safe.

    Attributes:
        total: how many commits have stored something, and how many rows they have stored.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self.total = 0, 0

    def add(self, rows: int) -> None:
        if rows:
            with self._lock:
                self.total = self.total[0] + 1, self.total[1] + rows


def timed_as[F: Callable[..., Any]](operation: str) -> Callable[[F], F]:
    return lambda method: timed(method, operation)


def timed[F: Callable[..., Any]](method: F, operation: str = "") -> F:
    """For a method of an object with ``timings``, which returns an operation's future."""

    @wraps(method)
    def timed(self: Any, *arguments: Any) -> Any:
        begun = time.monotonic()

        def add(served: str, outcome: str) -> None:
            self.timings.add(operation or method.__name__, time.monotonic() - begun, served, outcome)

        try:
            future = method(self, *arguments)
        except RefusedError:
            add("none", "refused")
            raise
        future.add_done_callback(lambda ended: add(*_end(ended)))
        return future

    return cast(F, timed)


def _end(operation: Future[Any]) -> tuple[str, str]:
    error = operation.exception()
    if error is not None:
        return "none", "refused" if isinstance(error, RefusedError) else "unknown"
    result = operation.result()
    return (result if isinstance(result, ServedBy) else result.served_by).value, "done"
