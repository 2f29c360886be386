"""Threads that still take work after the main thread has returned.

A ThreadPoolExecutor refuses all work from that moment on, although the application's other threads may run for days.
"""

import atexit
import os
import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial

from throughline import main_thread


class WorkersClosed(Exception):
    """The workers take no more work."""


class Workers:
    """A pool of daemon threads that grows on demand. The process waits for unfinished work when it exits. Thread-safe."""

    def __init__(self, limit: int, name: str):
        self._limit = limit
        self._name = name
        lock = threading.Lock()
        self._has_work = threading.Condition(lock)
        self._is_idle = threading.Condition(lock)
        self._queue: deque[Callable[[], None]] = deque()
        self._unfinished = 0
        self._threads = 0
        self._closed = False
        self._process = os.getpid()
        # One thread starts now, so that submit can rely on it when the process is at its limit of threads.
        self._add_thread()
        # Python calls this after the last thread that is not a daemon has ended.
        atexit.register(self._wait_until_idle)

    def submit[T](self, work: Callable[[], T]) -> Future[T]:
        """Queues the work. Cancelling the future withdraws it, unless it has started. Raises WorkersClosed."""
        future: Future[T] = Future()
        with self._has_work:
            if self._closed:
                raise WorkersClosed
            self._queue.append(partial(_complete, future, work))
            self._unfinished += 1
            self._has_work.notify()
            if self._threads < min(self._unfinished, self._limit):
                # If no thread can start, the existing ones do the work.
                with suppress(RuntimeError):
                    self._add_thread()
        return future

    def close(self) -> None:
        """Refuses new work, and waits for the work that was submitted before."""
        with self._has_work:
            self._closed = True
            self._has_work.notify_all()
        self._wait_until_idle()
        atexit.unregister(self._wait_until_idle)

    def _add_thread(self) -> None:
        threading.Thread(target=self._serve, name=f"{self._name}_{self._threads}", daemon=True).start()
        self._threads += 1

    def _serve(self) -> None:
        while self._run_next():
            with self._is_idle:
                self._unfinished -= 1
                if self._unfinished == 0:
                    self._is_idle.notify_all()

    def _run_next(self) -> bool:
        with self._has_work:
            self._has_work.wait_for(lambda: self._queue or self._closed)
            if not self._queue:
                return False
            work = self._queue.popleft()
        work()
        return True

    def _wait_until_idle(self) -> None:
        # A forked process inherits the count of unfinished work, but not the threads that would finish it.
        if os.getpid() == self._process:
            with self._is_idle:
                self._is_idle.wait_for(lambda: self._unfinished == 0)


def on_new_thread[T](work: Callable[[], T], name: str) -> Future[T]:
    """Runs the work on a thread of its own, or on the caller's if Python can start no thread."""
    future: Future[T] = Future()
    try:
        threading.Thread(target=_complete, args=(future, work), name=name, daemon=main_thread.caller().daemon).start()
    except RuntimeError:
        _complete(future, work)
    return future


def _complete[T](future: Future[T], work: Callable[[], T]) -> None:
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(work())
        except BaseException as error:  # noqa: BLE001 - The future carries it to the caller.
            future.set_exception(error)
