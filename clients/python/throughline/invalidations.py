"""Tells the cache that rows have changed."""

import math
import threading
import time
from collections.abc import Callable, Collection, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, field
from functools import partial
from itertools import chain, islice, repeat
from uuid import UUID

from hazelcast.future import Future as CacheFuture
from hazelcast.serialization.data import Data

from throughline.evictor import MOST_KEYS, Evicted, Evictor
from throughline.futures import succeeded
from throughline.member_answer import MemberAnswer
from throughline.notices import Change, Notices
from throughline.overlay import Overlay
from throughline.partition_evictions import DENIED, PartitionEvictions
from throughline.rows import Key
from throughline.timeouts import Timeouts

SWEEP_SECONDS = 0.2

# The first failure is usually a migration, which is over by the next sweep.
_LATER_PAUSES_SECONDS = 1.0

# By then a silent owner has been dropped. The key's whole partition is evicted instead.
_PATIENCE_SECONDS = 30.0

# Keys that are this close to that end go along, so that few sweeps have to look at all keys.
_EARLY_SECONDS = 5.0

# For each member, so that a frozen one does not use up the others' share.
_MOST = 10_000

# An owner that is out of reach is usually gone. Its evictions then hang or fail, and each error takes a millisecond to decode.
_MOST_OUT_OF_REACH = 16

# A starting member fails everything. After so many failed keys in a row, it gets one small call in each sweep until a key succeeds.
_FAILURES_TO_PROBE = 16
_KEYS_OF_A_PROBE = 64

_NOT_AWAITED = succeeded(None)

# For how long a client that closes waits for members that answer nothing, first for keys and then for partitions.
_SILENCE_SECONDS = 2.0


@dataclass(eq=False)
class _Eviction:
    """Thousands wait while members restart, and a Future is ten objects for the garbage collector. So `told` is made on demand."""

    key: Key
    serialized: Data
    partition: int
    until: float
    told: Future[None] | None = None
    has_failed: bool = False
    changes: list[Change] = field(default_factory=list)


@dataclass(eq=False)
class _Call:
    """One request to a member, with the evictions that each of its keys stands for."""

    member: _Member
    keys: list[list[_Eviction]]
    is_shared: bool


@dataclass(eq=False)
class _Member:
    """The unanswered evictions of one member's keys.

    Attributes:
        open: each with the call that carries it, or with the time at which it may be sent again, or with None if it is ready.
        ready: those that wait for the next call, by key.
        shared_call: the one message with many keys that is under way.
        failed: those that wait to be sent again.
        partitions: includes those of all open evictions.
        first_end: no open eviction is overdue before this time.
    """

    id: UUID | None
    open: dict[_Eviction, _Call | float | None] = field(default_factory=dict)
    ready: dict[Key, list[_Eviction]] = field(default_factory=dict)
    shared_call: _Call | None = None
    single_calls: int = 0
    failed: set[_Eviction] = field(default_factory=set)
    failures_in_a_row: int = 0
    partitions: set[int] = field(default_factory=set)
    first_end: float = math.inf

    def make_ready(self, eviction: _Eviction) -> None:
        self.open[eviction] = None
        self.ready.setdefault(eviction.key, []).append(eviction)
        self.partitions.add(eviction.partition)
        self.first_end = min(self.first_end, eviction.until)

    def remove(self, eviction: _Eviction) -> None:
        self.failed.discard(eviction)
        if self.open.pop(eviction) is None:
            self.ready[eviction.key].remove(eviction)
            if not self.ready[eviction.key]:
                del self.ready[eviction.key]

    def take(self, count: int) -> list[list[_Eviction]]:
        return [self.ready.pop(key) for key in list(islice(self.ready, count))]


class Invalidations:
    """Of one map. Thread-safe.

    Each member has one message under way, and the keys that come meanwhile share the next. An eviction that fails is sent again
    for a while. Its key stays in the overlay until the owner has answered, because what the owner had under way may still put the
    older value into memory. A query cache never expires, so an eviction that cannot be kept passes to `PartitionEvictions`.

    Without a member nothing is sent, because each call would wait in Hazelcast for two minutes and be retried every second.
    """

    def __init__(self, evictor: Evictor, overlay: Overlay, sweeps: Timeouts, clock: Callable[[], float] = time.monotonic):
        self._evictor = evictor
        self._overlay = overlay
        self._sweeps = sweeps
        self._clock = clock
        self._lock = threading.Lock()
        self._members: dict[UUID | None, _Member] = {}
        self._partitions = PartitionEvictions(evictor, overlay, clock)
        self._notices = Notices(evictor, self._partitions.report_loss)
        self._sweep_is_due = False

    @property
    def awaited(self) -> int:
        """How many answers may still come. Without a member, none can."""
        with self._lock:
            unanswered = len(self._partitions) + len(self._notices) + sum(len(member.open) for member in self._members.values())
        return unanswered if self._evictor.is_connected else 0

    def of(self, key: Key, changes: Sequence[Change] = ()) -> Future[None]:
        """From now on this client reads the key from its shard. Ends when the cache has been told, or will be told only of the partition."""
        return self.of_all([key], changes=changes)[key]

    def of_all(self, keys: Collection[Key], awaited: Collection[Key] | None = None, changes: Sequence[Change] = ()) -> dict[Key, Future[None]]:
        """If only some keys are awaited, the futures of the others mean nothing. A key's future also waits for the notice of its changes."""
        if not keys:
            return {}
        prepared = [(key, *self._evictor.prepare(key)) for key in keys]
        until = self._clock() + _PATIENCE_SECONDS
        held: dict[Key, list[Change]] = {key: [] for key in keys}
        for change in changes:
            self._notices.hold(change, held[change.key])
        with self._lock:
            told = dict.fromkeys(keys, _NOT_AWAITED)
            for key, serialized, partition in prepared:
                eviction = self._add(key, serialized, partition, until)
                if eviction is None:
                    self._notices.add(serialized, partition, held[key])
                    continue
                eviction.changes += held[key]
                if awaited is None or key in awaited:
                    told[key] = eviction.told = eviction.told or Future()
            calls = self._next_calls(list(self._members.values()))
        self._send(calls)
        self._plan_sweep()
        return told

    def _add(self, key: Key, serialized: Data, partition: int, until: float) -> _Eviction | None:
        member = self._member(self._evictor.owner(partition))
        # One that has been sent may have run before this write, so only one that still waits here can stand for it.
        if waiting := member.ready.get(key):
            waiting[-1].until = until
            return waiting[-1]
        eviction = _Eviction(key, serialized, partition, until)
        if len(member.open) >= _MOST:
            self._partitions.add(serialized, partition)
            return None
        self._overlay.evict_sent(key)
        member.make_ready(eviction)
        return eviction

    def _member(self, id: UUID | None) -> _Member:
        return self._members.get(id) or self._members.setdefault(id, _Member(id))

    def _next_calls(self, members: list[_Member], probes: bool = False) -> list[_Call]:
        calls: list[_Call] = []
        for member in members:
            if not member.ready or member.shared_call or not self._evictor.is_connected:
                continue
            is_failing = member.failures_in_a_row >= _FAILURES_TO_PROBE
            if is_failing and not probes:
                continue
            if self._evictor.takes_many(member.id):
                member.shared_call = _Call(member, member.take(_KEYS_OF_A_PROBE if is_failing else MOST_KEYS), is_shared=True)
                calls.append(member.shared_call)
            else:
                # The owner answers a single eviction only when its backups have, so these do not wait for each other.
                most = _MOST_OUT_OF_REACH if self._evictor.is_out_of_reach(member.id) else MOST_KEYS
                room = max(0, most - member.single_calls)
                singles = member.take(min(1, room) if is_failing else room)
                member.single_calls += len(singles)
                calls += [_Call(member, [evictions], is_shared=False) for evictions in singles]
        for call in calls:
            call.member.open.update(dict.fromkeys(chain(*call.keys), call))
        return calls

    def _send(self, calls: list[_Call]) -> None:
        for call in calls:
            keys = [evictions[0].serialized for evictions in call.keys]
            try:
                answer = self._evictor.evict_many(call.member.id, keys) if call.is_shared else self._evictor.evict(keys[0])
            except Exception:  # noqa: BLE001 - Whatever the cause, the eviction is sent again.
                self._settle(call, [])
            else:
                answer.add_done_callback(partial(self._answered, call))

    def _answered(self, call: _Call, answer: CacheFuture[Sequence[int]]) -> None:
        error = answer.exception()
        if error is None:
            self._settle(call, answer.result())
        elif MemberAnswer.of(error).is_denial:
            self._partitions.report_loss(DENIED)
            self._settle(call, [Evicted.DONE] * len(call.keys))
        else:
            self._settle(call, [])

    def _settle(self, call: _Call, outcomes: Sequence[int]) -> None:
        """A key without an outcome has failed. If all have, the sweep sends the next call, because a call can fail at once."""
        member, now = call.member, self._clock()
        ended, is_heard = [], False
        with self._lock:
            if call.is_shared:
                member.shared_call = None
            else:
                member.single_calls -= 1
            for evictions, outcome in zip(call.keys, chain(outcomes, repeat(Evicted.FAILED))):
                for eviction in evictions:
                    if member.open.get(eviction) is not call:
                        continue  # It has been given up, or its partition has another owner, who must be told.
                    if outcome in (Evicted.DONE, Evicted.HEARD):
                        member.remove(eviction)
                        member.failures_in_a_row = 0
                        if outcome == Evicted.HEARD and eviction.changes:
                            self._notices.add(eviction.serialized, eviction.partition, eviction.changes, partial(self._end, [eviction]))
                            is_heard = True
                        else:
                            self._notices.release(eviction.changes)
                            ended.append(eviction)
                    elif outcome == Evicted.WAITING:
                        member.make_ready(eviction)
                    else:
                        member.open[eviction] = now + (_LATER_PAUSES_SECONDS if eviction.has_failed else 0.0)
                        member.failed.add(eviction)
                        member.failures_in_a_row += not eviction.has_failed
                        eviction.has_failed = True
            calls = self._next_calls([member]) if outcomes else []
        self._send(calls)
        self._end(ended)
        if is_heard:
            self._notices.send()

    def _plan_sweep(self) -> None:
        with self._lock:
            if self._sweep_is_due or not (self._members or self._partitions or self._notices):
                return
            self._sweep_is_due = True
        if not self._sweeps.start(self._sweep):
            self.pass_all_to_partitions()
            self._partitions.close()
            self._notices.close()
            self._sweep_is_due = False

    def _sweep(self) -> None:
        try:
            self._repeat_and_end()
        finally:
            # A failure must not end the sweeps. Timeouts logs it.
            self._plan_sweep()

    def _repeat_and_end(self) -> None:
        """Also moves keys that are under way, because a call to a frozen member hangs until this client drops the connection."""
        now = self._clock()
        overdue = []
        with self._lock:
            self._sweep_is_due = False
            for member in list(self._members.values()):
                looks_at_all = now >= member.first_end or any(self._evictor.owner(each) != member.id for each in member.partitions)
                for eviction in list(member.open if looks_at_all else member.failed):
                    state, owner = member.open[eviction], self._evictor.owner(eviction.partition)
                    if now >= eviction.until - _EARLY_SECONDS:
                        member.remove(eviction)
                        self._pass_to_partition(eviction)
                        overdue.append(eviction)
                    elif owner != member.id or (isinstance(state, float) and now >= state):
                        member.remove(eviction)
                        self._member(owner).make_ready(eviction)
                if looks_at_all:
                    member.partitions = {eviction.partition for eviction in member.open}
                    member.first_end = min((eviction.until for eviction in member.open), default=math.inf)
            self._members = {id: member for id, member in self._members.items() if member.open or member.shared_call}
            calls = self._next_calls(list(self._members.values()), probes=True)
        self._send(calls)
        self._partitions.send()
        self._notices.send(repeats=True)
        self._end(overdue)

    def pass_all_to_partitions(self) -> None:
        """A frozen member gets only one message of keys, but it finds the calls for all its partitions when it resumes."""
        with self._lock:
            ended = [eviction for member in self._members.values() for eviction in member.open]
            for eviction in ended:
                self._pass_to_partition(eviction)
            for member in self._members.values():
                member.open.clear()
                member.ready.clear()
                member.failed.clear()
        self._end(ended)

    def _pass_to_partition(self, eviction: _Eviction) -> None:
        """Nobody has said whether the map has listeners, so the changes are sent."""
        self._partitions.add(eviction.serialized, eviction.partition)
        self._notices.add(eviction.serialized, eviction.partition, eviction.changes)

    def _end(self, evictions: list[_Eviction]) -> None:
        for eviction in evictions:
            self._overlay.evict_answered(eviction.key)
            if eviction.told:
                eviction.told.set_result(None)


def finish_evictions(maps: Collection[Invalidations]) -> None:
    """Waits for as long as members answer. The sweeps must still run, and they report what is left when they are closed."""
    _wait_while_answered(maps)
    for each in maps:
        each.pass_all_to_partitions()
    _wait_while_answered(maps)


def _wait_while_answered(maps: Collection[Invalidations]) -> None:
    fewest, end = math.inf, math.inf
    while (awaited := sum(each.awaited for each in maps)) and time.monotonic() < end:
        if awaited < fewest:
            fewest, end = awaited, time.monotonic() + _SILENCE_SECONDS
        time.sleep(0.01)
