"""Lets asyncio's tasks wait for operations that end on other threads."""

import asyncio
import threading
import time
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from typing import Any

from throughline.loop_lag import LOOP_LAG


class Wakeups:
    """Wakes a loop once for all the operations that end before its next turn. Thread-safe.

    asyncio.wrap_future writes to the loop's socket for each of them. Every write gives up the GIL, and a busy loop keeps that for 5 ms.
    It also holds each operation until the loop's turn, so the further a loop is behind, the more of its time goes to the garbage collector.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._due: dict[asyncio.AbstractEventLoop, list[tuple[asyncio.Future[Any], Any, BaseException | None]]] = {}

    def pass_on[T](self, operation: Future[T], waiter: asyncio.Future[T]) -> None:
        """Other tasks get a turn even if the operation has ended already. Cancelling the waiter leaves the operation alone."""
        operation.add_done_callback(partial(self._ended, waiter))

    def _ended[T](self, waiter: asyncio.Future[T], operation: Future[T]) -> None:
        loop, error = waiter.get_loop(), operation.exception()
        outcome = waiter, operation.result() if error is None else None, error
        with self._lock:
            if loop in self._due:
                self._due[loop].append(outcome)
                return
            # A loop may be closed before its next turn.
            self._due = {other: outcomes for other, outcomes in self._due.items() if not other.is_closed()}
            self._due[loop] = [outcome]
        with suppress(RuntimeError):  # The loop has been closed, so nobody waits any more.
            loop.call_soon_threadsafe(self._wake, loop, time.monotonic())

    def _wake(self, loop: asyncio.AbstractEventLoop, asked: float) -> None:
        LOOP_LAG.note(time.monotonic() - asked)
        with self._lock:
            outcomes = self._due.pop(loop)
        for waiter, result, error in outcomes:
            if waiter.cancelled():
                continue
            if error is None:
                waiter.set_result(result)
            else:
                waiter.set_exception(error)
