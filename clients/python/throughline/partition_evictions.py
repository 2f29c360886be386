"""Has the owners drop whole partitions, in place of the evictions that this client cannot keep."""

import logging
import math
import threading
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from uuid import UUID

from hazelcast.future import Future as CacheFuture
from hazelcast.serialization.data import Data

from throughline.evictor import Evictor
from throughline.member_answer import MemberAnswer
from throughline.overlay import Overlay

CLOSED = "this client was closed before they answered"
DENIED = "they deny this user the eviction"

# Each call may cost the owner a scan for its query caches.
_BETWEEN_CALLS_SECONDS = 1.0
_BETWEEN_WARNINGS_SECONDS = 60.0

_log = logging.getLogger("throughline")


@dataclass(eq=False)
class _Call:
    partition: int
    key: Data
    owner: UUID


@dataclass
class _Doubt:
    any_key: Data
    under_way: _Call | None = None
    changed_since_call: bool = True
    next_call: float = -math.inf


class PartitionEvictions:
    """Of one map. It remembers one key for each partition, so it needs no limit of size or time. Thread-safe.

    A partition stays here, and in the overlay, until its owner has answered a call that was sent after its last key was added.
    """

    def __init__(self, evictor: Evictor, overlay: Overlay, clock: Callable[[], float]):
        self._evictor = evictor
        self._overlay = overlay
        self._clock = clock
        self._lock = threading.Lock()
        self._doubts: dict[int, _Doubt] = {}
        self._failing: set[UUID] = set()
        self._next_warning = -math.inf

    def __len__(self) -> int:
        return len(self._doubts)

    def add(self, key: Data, partition: int) -> None:
        with self._lock:
            if doubt := self._doubts.get(partition):
                doubt.changed_since_call = True
            else:
                self._doubts[partition] = _Doubt(key)
                self._overlay.hold_partition(partition)

    def send(self) -> None:
        """Sends the calls that are due. A call to a frozen member hangs, so a new owner is called without waiting for it."""
        for call in self._take_calls() if self._evictor.is_connected else []:
            try:
                answer = self._evictor.evict_partition_of(call.key)
            except Exception as error:  # noqa: BLE001 - Whatever the cause, the call is sent again.
                self._settle(call, error)
            else:
                answer.add_done_callback(partial(self._answered, call))

    def _take_calls(self) -> list[_Call]:
        """Errors are slow to decode, so an owner that has failed or is out of reach gets one call at a time."""
        now, calls = self._clock(), []
        with self._lock:
            busy = {doubt.under_way.owner for doubt in self._doubts.values() if doubt.under_way}
            for partition, doubt in sorted(self._doubts.items(), key=lambda each: each[1].next_call):
                owner = self._evictor.owner(partition)
                is_due = doubt.under_way.owner != owner if doubt.under_way else now >= doubt.next_call
                if owner is None or not is_due:
                    continue
                if owner in busy and (owner in self._failing or self._evictor.is_out_of_reach(owner)):
                    continue
                busy.add(owner)
                doubt.under_way = _Call(partition, doubt.any_key, owner)
                doubt.changed_since_call, doubt.next_call = False, now + _BETWEEN_CALLS_SECONDS
                calls.append(doubt.under_way)
            self._failing &= busy
        return calls

    def _answered(self, call: _Call, answer: CacheFuture[bool]) -> None:
        self._settle(call, answer.exception())

    def _settle(self, call: _Call, error: Exception | None) -> None:
        with self._lock:
            doubt = self._doubts.get(call.partition)
            if doubt is None or doubt.under_way is not call:
                return
            doubt.under_way = None
            if error is not None and not MemberAnswer.of(error).is_denial:
                self._failing.add(call.owner)
                return
            self._failing.discard(call.owner)
            if doubt.changed_since_call or call.owner != self._evictor.owner(call.partition):
                return
            del self._doubts[call.partition]
            self._overlay.release_partition(call.partition)
        if error is not None:
            self.report_loss(DENIED)

    def close(self) -> None:
        """Sends what is due, waits for no answer, and warns if any is missing."""
        self.send()
        with self._lock:
            unanswered, self._doubts = self._doubts, {}
        if unanswered:
            self.report_loss(CLOSED)

    def report_loss(self, reason: str) -> None:
        if self._clock() >= self._next_warning:
            self._next_warning = self._clock() + _BETWEEN_WARNINGS_SECONDS
            _log.warning(
                "Members may have missed direct writes to map %s, because %s. The rows are stored, but cached entries "
                "may be old until they expire, and listeners may have missed events. If the map has query caches, create them again.",
                self._evictor.name,
                reason,
            )
