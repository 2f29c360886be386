"""A shard's clock as this client knows it."""

import time
from typing import NamedTuple

# What a shard says within this of what is expected changes nothing.
_TOLERANCE_MILLIS = 20

# How far this client may be off with a moment on the shard's clock.
MARGIN_MILLIS = 50


class ClockSpread(NamedTuple):
    """How many milliseconds the clocks that may have stamped a row's operations are behind and ahead of its present shard's clock."""

    behind: int = 0
    ahead: int = 0

    def including(self, offset: int, since_move: int) -> ClockSpread:
        """The stamps of a shard from which the row may have come mislead nobody once the move is longer ago than the clocks are apart."""
        return self if since_move > abs(offset) else ClockSpread(max(self.behind, -offset), max(self.ahead, offset))


NO_SPREAD = ClockSpread()


class ShardClock:
    """What the shard said last that was a surprise, and monotonic time since; until it is asked, this machine's own clock.

    A deadline that is off costs time only; when a copy was sent is judged with a margin (copies.py). Thread-safe.
    """

    def __init__(self) -> None:
        self._origin = time.time() * 1000 - time.monotonic() * 1000
        # The true origin is not below this, however long the shard's answers took.
        self._lowest_origin = self._origin

    def set(self, millis: int, asked: float, answered: float) -> None:
        """Takes what the shard said between these two moments for the time in their middle."""
        self._origin = millis - (asked + answered) * 500
        self._lowest_origin = millis - answered * 1000

    def correct(self, millis: int, asked: float, answered: float) -> None:
        """As set, where it is off: after a failover to a machine with another clock, or when the shard's was set."""
        if not self.at(asked) - _TOLERANCE_MILLIS <= millis <= self.at(answered) + _TOLERANCE_MILLIS:
            self.set(millis, asked, answered)
        else:
            self._lowest_origin = max(self._lowest_origin, millis - answered * 1000)

    def moment_after(self, millis: int) -> float:
        """Returns the time.monotonic at which the shard's clock has certainly passed a time."""
        return (millis + MARGIN_MILLIS - self._lowest_origin) / 1000

    def now(self) -> int:
        """Milliseconds since 1970."""
        return self.at(time.monotonic())

    def ahead_of(self, other: ShardClock) -> int:
        return round(self._origin - other._origin)

    def at(self, moment: float) -> int:
        return int(self._origin + moment * 1000)
