"""Tells the owners what direct writes have done, so that listeners hear it. NoticeMessage.java describes the bytes."""

import struct
import threading
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from enum import IntEnum
from functools import partial
from itertools import islice
from typing import NamedTuple
from uuid import UUID

from hazelcast.future import Future as CacheFuture
from hazelcast.serialization.data import Data

from throughline.copies import DirectWrite
from throughline.evictor import Evictor
from throughline.member_answer import MemberAnswer
from throughline.partition_evictions import CLOSED, DENIED
from throughline.rows import Column, Key
from throughline.statements import Kind

# Further changes are held without their values, and listeners get the row's. At twice this size, changes are dropped.
_MOST_BYTES = 16 << 20

_OVERHEAD_BYTES = 200
_CHANGES_OF_A_NOTICE = 256
_BYTES_OF_A_NOTICE = 1 << 20


class Happened(IntEnum):
    ADDED = 0
    UPDATED = 1
    REMOVED = 2
    UNKNOWN = 3
    """The write may have taken effect, or may be about to commit."""


class Change(NamedTuple):
    """What a direct write has done to its row. The owner publishes each id only once."""

    key: Key
    id: int
    happened: Happened
    value: Column | None = None
    old_value: Column | None = None

    @property
    def size(self) -> int:
        return _OVERHEAD_BYTES + len(self.value or "") + len(self.old_value or "")


def applied(write: DirectWrite, had_entry: bool) -> list[Change]:
    """The remove of a key without an entry has changed nothing."""
    key = write.operation.key
    if write.kind is Kind.REMOVE:
        return [Change(key, write.id, Happened.REMOVED)] if had_entry else []
    updates = write.kind is Kind.REPLACE or (write.kind is Kind.PUT and had_entry)
    change = Change(key, write.id, Happened.UPDATED if updates else Happened.ADDED)
    # The events of a user's table show its rows, so they need no values.
    return [change if write.map.shape else change._replace(value=write.value, old_value=write.expected)]


def unknown(write: DirectWrite) -> list[Change]:
    return [Change(write.operation.key, write.id, Happened.UNKNOWN)]


def body(changes: Sequence[tuple[Data, Change]]) -> bytes:
    return b"".join(
        _sized(bytes(key.buffer)) + struct.pack(">qb", change.id, change.happened) + _sized(change.value) + _sized(change.old_value)
        for key, change in changes
    )


def _sized(column: Column | None) -> bytes:
    if column is None:
        return struct.pack(">i", -1)
    raw = column.encode() if isinstance(column, str) else column
    return struct.pack(">i", len(raw)) + raw


class _Waiting(NamedTuple):
    key: Data
    change: Change
    on_end: Callable[[], None] | None


@dataclass(eq=False)
class _Call:
    partition: int
    owner: UUID
    changes: list[tuple[Data, Change]]


@dataclass
class _Queue:
    waiting: deque[_Waiting] = field(default_factory=deque)
    under_way: _Call | None = None
    has_failed: bool = False


class Notices:
    """Of one map. It gets a change only if the eviction's answer says that the map has listeners, or if there is no answer. Thread-safe.

    Each partition has one notice under way, so changes arrive in their order. A notice is repeated until it is answered.
    """

    def __init__(self, evictor: Evictor, report_loss: Callable[[str], None]):
        self._evictor = evictor
        self._report_loss = report_loss
        self._lock = threading.Lock()
        self._queues: dict[int, _Queue] = {}
        self._count = 0
        self._held_bytes = 0
        self._is_heard = False

    def __len__(self) -> int:
        return self._count

    def hold(self, change: Change, changes: list[Change]) -> None:
        """Adds as much of a change to a list as memory allows. The list must later go to `add` or `release`."""
        with self._lock:
            if self._held_bytes < 2 * _MOST_BYTES:
                changes.append(change if self._held_bytes < _MOST_BYTES else change._replace(value=None, old_value=None))
                self._held_bytes += changes[-1].size
            elif self._is_heard or self._count:
                self._report_loss("too many writes were waiting to be reported")

    def release(self, changes: list[Change]) -> None:
        with self._lock:
            self._held_bytes -= sum(change.size for change in changes)

    def add(self, key: Data, partition: int, changes: list[Change], on_end: Callable[[], None] | None = None) -> None:
        """The changes wait for the next `send`."""
        with self._lock:
            for number, change in enumerate(changes, 1):
                queue = self._queues.setdefault(partition, _Queue())
                queue.waiting.append(_Waiting(key, change, on_end if number == len(changes) else None))
            self._count += len(changes)

    def send(self, repeats: bool = False) -> None:
        """Only a sweep repeats what has failed. A call to a frozen member hangs, so a new owner is called without waiting for it."""
        with self._lock:
            partitions = [partition for partition, queue in self._queues.items() if repeats or not queue.has_failed]
        for partition in partitions:
            self._send(partition)

    def _send(self, partition: int) -> None:
        ended: list[_Waiting] = []
        with self._lock:
            call = self._take_call(partition, ended)
        _end(ended)
        if call is None:
            return
        try:
            answer = self._evictor.send_notice(partition, body(call.changes))
        except Exception as error:  # noqa: BLE001 - Whatever the cause, the notice is sent again.
            self._settle(call, error, False)
        else:
            answer.add_done_callback(partial(self._answered, call))

    def _take_call(self, partition: int, ended: list[_Waiting]) -> _Call | None:
        queue, owner = self._queues.get(partition), self._evictor.owner(partition)
        if queue is None:
            return None
        if owner is None or not self._evictor.is_connected or (queue.under_way and queue.under_way.owner == owner):
            return None
        if not self._evictor.takes_notices(owner):
            ended += self._remove(partition, len(queue.waiting))
            return None
        call = queue.under_way = _Call(partition, owner, [])
        size = 0
        for waiting in islice(queue.waiting, _CHANGES_OF_A_NOTICE):
            if size >= _BYTES_OF_A_NOTICE:
                break
            call.changes.append((waiting.key, waiting.change))
            size += waiting.change.size
        return call

    def _answered(self, call: _Call, answer: CacheFuture[bool]) -> None:
        error = answer.exception()
        self._settle(call, error, error is None and answer.result())

    def _settle(self, call: _Call, error: Exception | None, is_heard: bool) -> None:
        with self._lock:
            queue = self._queues.get(call.partition)
            if queue is None or queue.under_way is not call:
                return
            queue.under_way = None
            queue.has_failed = error is not None and not MemberAnswer.of(error).is_denial
            if queue.has_failed:
                return
            if error is not None:
                self._report_loss(DENIED)
            self._is_heard = is_heard
            ended = self._remove(call.partition, len(call.changes))
        _end(ended)
        self._send(call.partition)

    def _remove(self, partition: int, count: int) -> list[_Waiting]:
        waiting = self._queues[partition].waiting
        removed = [waiting.popleft() for _ in range(count)]
        self._count -= count
        self._held_bytes -= sum(each.change.size for each in removed)
        if not waiting:
            del self._queues[partition]
        return removed

    def close(self) -> None:
        """Sends what is due, waits for no answer, and warns if any is missing."""
        self.send(repeats=True)
        with self._lock:
            ended = [each for partition, queue in list(self._queues.items()) for each in self._remove(partition, len(queue.waiting))]
        if ended:
            self._report_loss(CLOSED)
        _end(ended)


def _end(ended: list[_Waiting]) -> None:
    for each in ended:
        if each.on_end:
            each.on_end()
