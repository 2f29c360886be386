"""The puts and removes that wait for a shard, and the choice of those that share the next commit. No I/O."""

from collections.abc import Iterable
from concurrent.futures import Future
from dataclasses import dataclass, field
from typing import Any, Protocol
from uuid import UUID

from throughline.copies import Copies, DirectWrite
from throughline.failures import Patience
from throughline.rows import Key
from throughline.sending import Sending

# Text counts by its characters. The first row of a batch may be of any size.
MOST_BYTES = 1 << 20


class Writer(Protocol):
    """One of these is called, once, unless the write is called off. Neither may block or raise."""

    awaits_eviction: bool

    def written(self, round_trip: float, told: Future[None]) -> None:
        """Takes the seconds of the longest round trip that the write has waited for, and the eviction of its key."""

    def not_written(self, error: BaseException) -> None:
        """The key has been evicted in this case too, because the outcome may be unknown."""


@dataclass(eq=False)
class PendingWrite:
    """For one thread at a time.

    Attributes:
        round_trip: the seconds of the longest round trip that it has waited for, its own or that of a batch ahead of it.
        setbacks: how often its batch has lost its answer or met a move.
    """

    write: DirectWrite
    copies: Copies
    sending: Sending
    patience: Patience
    writer: Writer
    round_trip: float = 0.0
    setbacks: int = 0

    @property
    def key(self) -> Key:
        return self.write.operation.key

    @property
    def size(self) -> int:
        return len(self.write.value or "") + len(getattr(self.key, "whole", b""))

    def waited_for(self, round_trip: float) -> None:
        self.round_trip = max(self.round_trip, round_trip)


@dataclass(eq=False)
class BatchRow:
    """The write that is sent for a key, and the older ones that count as overwritten by it."""

    sent: PendingWrite
    skipped: list[PendingWrite] = field(default_factory=list)

    @property
    def writes(self) -> list[PendingWrite]:
        return [*self.skipped, self.sent]


def next_batch(waiting: Iterable[PendingWrite], most_rows: int, may_skip: bool) -> list[BatchRow]:
    """Takes the writes in the order of their arrival. Returns one row for each of the first keys, sorted by key."""
    rows: dict[Key, BatchRow] = {}
    size = 0
    for write in waiting:
        row = rows.get(write.key)
        if (len(rows) == most_rows) if row is None else not may_skip:
            continue
        size += max(0, write.size - (row.sent.size if row else 0))
        if size > MOST_BYTES and rows:
            break
        if row is None:
            rows[write.key] = BatchRow(write)
        else:
            older, row.sent = sorted((row.sent, write), key=lambda each: each.write.number)
            row.skipped.append(older)
    return [rows[key] for key in sorted(rows, key=_lock_order)]


def _lock_order(key: Key) -> Any:
    """Members and Java clients lock rows in this order too, so no two batches deadlock. Java compares a UUID as two signed numbers."""
    if isinstance(key, str):
        return key.encode("utf-16-be")
    return key.int ^ (1 << 127 | 1 << 63) if isinstance(key, UUID) else key
