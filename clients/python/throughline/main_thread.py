"""Keeps the client's work off the main thread, which a signal handler's exception can interrupt between any two steps.

Such an exception would leave a lock taken or a count raised for good, here or in Hazelcast's client, and an `except` could swallow it. So
the main thread only hands its work to a *stand-in*, and waits for the outcome. Both are single calls of a SimpleQueue, which is written in
C. An exception ends only the wait, and the work goes on.

The stand-in does the work in the order in which it was handed over, so it must not block. Python runs signal handlers on no other
thread, so all others do their work themselves. The main thread serializes its own values, which takes no lock of ours (serialization.py).
"""

import _thread
import os
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from queue import Empty, SimpleQueue
from types import FrameType
from typing import Any

from throughline.futures import started, succeeded


class NoOutcome(Exception):
    """The work has not ended in the given time."""


class _StandIn:
    def __init__(self) -> None:
        self.ident: int | None = None
        self._work: SimpleQueue[Callable[[], object]] = SimpleQueue()
        self._serving = _thread.allocate_lock()

    def take(self, work: Callable[[], object]) -> None:
        # threading.Thread.start has several steps. If two threads start here, the second one ends at once.
        if not self._serving.locked():
            _thread.start_new_thread(self._serve, ())
        self._work.put(work)

    def _serve(self) -> None:
        if self._serving.acquire(blocking=False):
            self.ident = threading.get_ident()
            # Hazelcast's client sends this number with each call. A write must not wait for an IMap lock that the main thread holds.
            threading.current_thread()._ident = threading.main_thread().ident  # type: ignore[attr-defined]
            while True:
                started(partial(_done, self._work.get()))


# By the process, because a forked one inherits this without its threads. Each lives as long as its process.
_stand_ins: dict[int, _StandIn] = {}
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_stand_ins.clear)  # A later descendant can get an ancestor's id.


def _done[R](work: Callable[[], R]) -> Future[R]:
    return succeeded(work())


def is_current() -> bool:
    """No other thread runs any more once the interpreter is being finalized."""
    return threading.get_ident() == threading.main_thread().ident and not sys.is_finalizing()


def is_importing() -> bool:
    """Whether this thread runs a module's import. Pickle imports the module of each class, so on other threads it waits for that one."""
    frame: FrameType | None = sys._getframe()
    while frame and frame.f_code.co_filename != "<frozen importlib._bootstrap>":
        frame = frame.f_back
    return frame is not None


def interruption_in(error: BaseException | None, earlier: BaseException | None) -> BaseException | None:
    """Finds a signal handler's exception that other code has wrapped. The chain ends with `earlier`, which the caller was handling."""
    while error is not None and error is not earlier:
        if not isinstance(error, Exception) or _has_passed_a_handler(error):
            return error
        error = error.__context__
    return None


def _has_passed_a_handler(error: Exception) -> bool:
    """Python calls a signal handler with the frame that it interrupts."""
    step = error.__traceback__
    while step and step.tb_next:
        for local in step.tb_next.tb_frame.f_locals.values():
            if any(each is step.tb_frame for each in (local if type(local) is tuple else [local])):
                return True
        step = step.tb_next
    return False


def caller() -> threading.Thread:
    """Returns the thread whose work is being done."""
    stand_in = _stand_ins.get(os.getpid())
    return threading.main_thread() if stand_in and stand_in.ident == threading.get_ident() else threading.current_thread()


def hand_over(work: Callable[[], object]) -> None:
    """Takes work that neither blocks nor raises."""
    if is_current():
        (_stand_ins.get(os.getpid()) or _stand_ins.setdefault(os.getpid(), _StandIn())).take(work)
    else:
        work()


def result_of[R](begin: Callable[[], Future[R]]) -> R:
    """Begins an operation, and waits for its result."""
    if not is_current():
        return begin().result()
    answer: Answer[R] = Answer()
    hand_over(lambda: started(begin).add_done_callback(answer.give))
    return answer.take()


def computed[R](work: Callable[[], R]) -> R:
    """Returns the result of work that does not block, and may pickle."""
    return result_of(partial(_done, work)) if is_current() and not is_importing() else work()


def blocking[R](work: Callable[[], R]) -> R:
    """Returns the result of work that may block."""
    return aside(work).take() if is_current() else work()


def aside[R](work: Callable[[], R]) -> Answer[R]:
    """Begins work on a thread of its own, for any caller that may stop waiting. The process does not wait for it when it exits."""
    answer: Answer[R] = Answer()

    def run() -> None:
        answer.give(started(partial(_done, work)))

    def start() -> None:
        try:
            threading.Thread(target=run, name="throughline-call", daemon=True).start()
        except RuntimeError:  # The process is at its limit of threads.
            run()

    hand_over(run if sys.is_finalizing() else start)
    return answer


def catch_up() -> None:
    """Waits until all that the main thread has handed over has begun."""
    stand_in = _stand_ins.get(os.getpid())
    if stand_in and stand_in.ident != threading.get_ident() and not sys.is_finalizing():
        answer: Answer[None] = Answer()
        stand_in.take(lambda: answer.give(succeeded(None)))
        answer.take()


# This runs before Python waits for its threads, and so before any function of the module atexit.
with suppress(RuntimeError):
    threading._register_atexit(catch_up)  # type: ignore[attr-defined]


class Answer[R]:
    """Carries one outcome to a waiting thread. Unlike a Future, it has no lock that an interrupted waiter could keep."""

    def __init__(self) -> None:
        self._outcomes: SimpleQueue[tuple[Any, BaseException | None]] = SimpleQueue()

    def give(self, ended: Future[R]) -> None:
        error = ended.exception()
        self._outcomes.put((ended.result() if error is None else None, error))

    def take(self, seconds: float | None = None) -> R:
        """Raises NoOutcome after so many seconds, and may be called again then."""
        try:
            result, error = self._outcomes.get(timeout=seconds)
        except Empty:
            raise NoOutcome from None
        if error is not None:
            raise error
        return result  # type: ignore[no-any-return]
