"""Many operations in one call: so many at a time, each on its own way."""

import threading
import time
from collections import deque
from collections.abc import Callable, Hashable
from concurrent.futures import Future
from dataclasses import dataclass, field
from functools import partial

from throughline.errors import RefusedError, ThroughlineError, UnknownOutcomeError
from throughline.futures import failed, started
from throughline.operation import Operation, shown
from throughline.outcomes import Outcome

_LISTED_KEYS = 100


@dataclass(frozen=True)
class Call[R]:
    """One of many.

    Attributes:
        operation: None where it can't be sent.
        withdraw: gives the call up, or returns False if it has begun out of turn.
    """

    operation: Operation | None
    begin: Callable[[], Future[R]]
    withdraw: Callable[[], bool] = field(default=lambda: True)


@dataclass(frozen=True)
class Pace:
    """How the calls of one shard follow each other.

    Attributes:
        at_once: more would wait for each other longer than the cache is waited for, and then fill the shard's lane.
        patience: in seconds. A shard that gives no sign of life for so long gets none of the others, as each would wait for
            as long again.
    """

    at_once: int
    patience: float


def side_by_side[K: Hashable, R, T](calls: dict[K, Call[R]], pace: Pace, end: Callable[[dict[K, Future[R]]], T]) -> Future[T]:
    """Ends when all have, with what is made of them then, in the order of the calls."""
    return _SideBySide(calls, pace, end).start()


def answers[K: Hashable, R](ended: dict[K, Future[R]]) -> dict[K, R]:
    """Raises the first of the errors, in the order of the calls."""
    return {key: future.result() for key, future in ended.items()}


def all_written[K: Hashable, R](ended: dict[K, Future[R]]) -> dict[K, R]:
    """As answers, for writes. The call is refused only if none of them was stored."""
    errors = {key: error for key, future in ended.items() if (error := future.exception()) is not None}
    refused = [key for key, error in errors.items() if isinstance(error, RefusedError)]
    if not errors or len(ended) in (1, len(refused)):
        return answers(ended)
    unknown = [key for key, error in errors.items() if not isinstance(error, RefusedError)]
    cause = errors[(unknown or refused)[0]]
    if not isinstance(cause, ThroughlineError):
        raise cause
    raise UnknownOutcomeError(
        cause.code if unknown or cause.code == "OVERLOADED" else "CALL_INCOMPLETE",
        f"put_all is incomplete. Stored: {_listed([key for key in ended if key not in errors])}."
        f" Not stored: {_listed(refused)}. Unknown: {_listed(unknown)}. What is stored stays stored."
        " Read the unknown keys, and then complete or undo the change."
        f" The cause: {cause.code}, {cause.story.replace(' Nothing was stored.', '')}",
    ) from cause


def _listed[K: Hashable](keys: list[K]) -> str:
    more = f" and {len(keys) - _LISTED_KEYS} more" if len(keys) > _LISTED_KEYS else ""
    return ", ".join(map(shown, keys[:_LISTED_KEYS])) + more if keys else "none"


def outcomes[K: Hashable, R](ended: dict[K, Future[R]]) -> dict[K, Outcome[R]]:
    return {key: _outcome(future) for key, future in ended.items()}


def _outcome[R](future: Future[R]) -> Outcome[R]:
    error = future.exception()
    return Outcome(None, error) if isinstance(error, ThroughlineError) else Outcome(future.result(), None)


class _SideBySide[K: Hashable, R, T]:
    def __init__(self, calls: dict[K, Call[R]], pace: Pace, end: Callable[[dict[K, Future[R]]], T]):
        self._ended: dict[K, Future[R] | None] = dict.fromkeys(calls)
        self._left = len(calls)
        self._lock = threading.Lock()
        self._end = end
        self._all: Future[T] = Future()
        self._rows: dict[str, _Row[K, R]] = {}
        for key, call in calls.items():
            shard = call.operation.shard if call.operation else ""
            self._rows.setdefault(shard, _Row(pace, self._done)).add(key, call)

    def start(self) -> Future[T]:
        self._all.set_running_or_notify_cancel()
        if self._left == 0:
            self._all.set_result(self._end({}))
        for row in self._rows.values():
            row.start()
        return self._all

    def _done(self, key: K, future: Future[R]) -> None:
        with self._lock:
            self._ended[key] = future
            self._left -= 1
            if self._left:
                return
        try:
            self._all.set_result(self._end({key: future for key, future in self._ended.items() if future is not None}))
        except Exception as error:
            self._all.set_exception(error)


class _Row[K: Hashable, R]:
    """The calls of one shard."""

    def __init__(self, pace: Pace, done: Callable[[K, Future[R]], None]):
        self._pace = pace
        self._done = done
        self._waiting: deque[tuple[K, Call[R]]] = deque()
        self._lock = threading.Lock()
        self._free = pace.at_once
        self._starting = False
        self._sign_of_life = 0.0

    def add(self, key: K, call: Call[R]) -> None:
        self._waiting.append((key, call))

    def start(self) -> None:
        self._sign_of_life = time.monotonic()
        self._start_more()

    def _start_more(self) -> None:
        """By one thread at a time, in a loop: calls that end at once must not pile up on the stack."""
        with self._lock:
            if self._starting:
                return
            self._starting = True
        while True:
            with self._lock:
                if not (self._free and self._waiting):
                    self._starting = False
                    return
                self._free -= 1
                key, call = self._waiting.popleft()
            self._start(key, call)

    def _start(self, key: K, call: Call[R]) -> None:
        begun = time.monotonic()
        if call.operation and begun - self._sign_of_life >= self._pace.patience and call.withdraw():
            self._leave(key, failed(self._silent(call.operation)))
            return
        started(call.begin).add_done_callback(partial(self._ended, key, begun))

    def _silent(self, operation: Operation) -> ThroughlineError:
        return operation.refused(
            "SHARD_UNAVAILABLE",
            "not sent, as the shard has answered nothing else of this call for"
            f" {self._pace.patience * 1000:.0f} ms (fallback.direct-timeout)",
            "Try again when the shard has a primary and a quorum.",
        )

    def _ended(self, key: K, begun: float, future: Future[R]) -> None:
        now = time.monotonic()
        if future.exception() is None or now - begun < self._pace.patience:
            self._sign_of_life = now
        self._leave(key, future)
        self._start_more()

    def _leave(self, key: K, future: Future[R]) -> None:
        with self._lock:
            self._free += 1
        self._done(key, future)
