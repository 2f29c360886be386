"""Calls back when a time has passed that is the same for all who ask, so that a queue will do."""

import threading
import time
from collections import OrderedDict
from collections.abc import Callable

from throughline.periodic_task import PeriodicTask


class Timeouts:
    """Thread-safe. Calls back on a thread of its own, where nothing may block."""

    def __init__(self, seconds: float):
        self.seconds = seconds
        self.passed = 0
        self._due: OrderedDict[Callable[[], None], float] = OrderedDict()
        self._is_idle = False
        self._changed = threading.Condition()
        self._closed = False
        self._thread = threading.Thread(target=self._run, name="throughline-timeouts", daemon=True)
        self._thread.start()

    def start(self, callback: Callable[[], None]) -> bool:
        """False where this is closed: then it is not called back. An equal callback must not be waiting already."""
        with self._changed:
            if self._closed:
                return False
            self._due[callback] = time.monotonic() + self.seconds
            if self._is_idle:
                self._changed.notify()
        return True

    def cancel(self, callback: Callable[[], None]) -> None:
        """Spares the thread a wake-up, for which it would take the GIL from the application. The callback may be running already."""
        with self._changed:
            self._due.pop(callback, None)

    def close(self) -> None:
        """What waits is called back at once: an outcome must not get lost."""
        with self._changed:
            self._closed = True
            self._changed.notify()
        self._thread.join()

    def _run(self) -> None:
        task = PeriodicTask("acts on timeouts")
        while True:
            with self._changed:
                while not self._closed and not self._due:
                    self._is_idle = True
                    self._changed.wait()
                    self._is_idle = False
                if not self._due:
                    return
                callback, due = next(iter(self._due.items()))
                left = due - time.monotonic()
                if left > 0 and not self._closed:
                    self._changed.wait(left)
                    continue
                del self._due[callback]
                self.passed += 1
            with task:
                callback()
