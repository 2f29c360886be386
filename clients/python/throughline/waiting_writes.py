"""Bounds the single writes that wait for an earlier write of their key."""

import threading
from collections import Counter

from throughline.operation import Operation


class WaitingWrites:
    """Thread-safe."""

    def __init__(self, limit: int):
        self._limit = limit
        self._changed = threading.Condition()
        self._of_shard: Counter[str] = Counter()

    def enter(self, operation: Operation) -> None:
        """Raises RefusedError."""
        with self._changed:
            if self._of_shard[operation.shard] >= self._limit:
                what = f"{self._limit} writes of this client wait for earlier writes of their keys already, which is write.queue-limit"
                raise operation.refused("OVERLOADED", what, "Slow down and try again.")
            self._of_shard[operation.shard] += 1

    def leave(self, operation: Operation) -> None:
        with self._changed:
            self._of_shard[operation.shard] -= 1
            self._changed.notify_all()

    def wait_until_ended(self, seconds: float) -> None:
        with self._changed:
            self._changed.wait_for(lambda: not any(self._of_shard.values()), seconds)
