"""One call of the cache that is waited for only so long."""

import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import Any, Protocol

from hazelcast.future import Future as CacheFuture

from throughline.timeouts import Timeouts

type Call = Callable[[], CacheFuture[Any] | Future[Any]]


class Caller(Protocol):
    """One of the first three is called, once. None may block, or raise."""

    def answered(self, answer: Any) -> None: ...

    def failed(self, error: Exception) -> None: ...

    def given_up(self) -> None:
        """It took too long. The call may still take effect."""

    def answered_late(self, answer: Any) -> None:
        """After it was given up."""

    def failed_late(self, error: Exception) -> None:
        """After it was given up."""


class CacheTry:
    """Thread-safe."""

    def __init__(self, caller: Caller):
        self._caller: Caller | None = caller
        self._lock = threading.Lock()
        self._waiting = True

    def start(self, call: Call, timeouts: Timeouts) -> None:
        try:
            future = call()
        except Exception as error:
            self._failed(error)
            return
        is_timed = future.done() or timeouts.start(self._give_up)
        future.add_done_callback(partial(self._done, timeouts))
        if not is_timed:
            self._give_up()

    def _done(self, timeouts: Timeouts, future: Any) -> None:
        timeouts.cancel(self._give_up)
        error = future.exception()
        if error is None:
            self._answered(future.result())
        else:
            self._failed(error)
        # A failed future refers to itself through its traceback, so it would keep the value until the next garbage collection.
        self._caller = None

    def _answered(self, answer: Any) -> None:
        caller, in_time = self._end()
        if caller is not None:
            (caller.answered if in_time else caller.answered_late)(answer)

    def _failed(self, error: Exception) -> None:
        caller, in_time = self._end()
        if caller is not None:
            (caller.failed if in_time else caller.failed_late)(error)

    def _give_up(self) -> None:
        caller, in_time = self._end()
        if caller is not None and in_time:
            caller.given_up()

    def _end(self) -> tuple[Caller | None, bool]:
        with self._lock:
            in_time = self._waiting
            self._waiting = False
            return self._caller, in_time
