"""Whether a direct write has been sent, so that one which the cache has done meanwhile can still be called off."""

import threading


class Sending:
    """Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._begun = False
        self._called_off = False
        # The time.monotonic until which the shard would accept an unanswered copy.
        self.last_arrival = 0.0
        # It is false only if the write was applied, and it is certain that its row had no entry just before.
        self.had_entry = True

    def may_arrive_until(self, moment: float) -> None:
        self.last_arrival = max(self.last_arrival, moment)

    def was_sealed(self) -> None:
        """Notes that the row now rejects all copies that were sent."""
        self.last_arrival = 0.0

    @property
    def is_called_off(self) -> bool:
        return self._called_off

    @property
    def has_begun(self) -> bool:
        return self._begun

    def call_off(self) -> bool:
        """True where nothing of it has been sent; then nothing will be."""
        with self._lock:
            self._called_off = self._called_off or not self._begun
            return self._called_off

    def begin(self) -> bool:
        """Whether it may be sent."""
        with self._lock:
            self._begun = self._begun or not self._called_off
            return not self._called_off
