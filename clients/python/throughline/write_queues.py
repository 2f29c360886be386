"""Where the direct puts and removes of a map wait, so that they share commits.

Each queue has one batch under way, and what arrives meanwhile forms the next. If a batch fails for one of its rows, it is
split into parts that are sent beside the queue, until the row at fault is alone. That row then goes the way of a conditional write,
which knows how to wait for a lock and what to tell the caller.
"""

import threading
import time
from collections import Counter, deque
from collections.abc import Callable
from functools import partial
from itertools import chain, islice

from throughline.batch import Batch, Fate, Fates
from throughline.client_shards import ClientShards
from throughline.errors import SettingsError
from throughline.failures import RunAgain
from throughline.invalidations import Invalidations
from throughline.lane import Lane, LaneClosed, LaneFull
from throughline.loop_lag import LOOP_LAG
from throughline.notices import applied
from throughline.pending_write import PendingWrite
from throughline.rows import Key
from throughline.settings import MapSettings
from throughline.shard import Backoff, DirectShard, Stopwatch
from throughline.statements import Kind
from throughline.value_watchers import ValueWatchers

# A turn looks only at the oldest writes, however long the queue is.
_WINDOW = 1024

_PARTS = 16

# A commit costs about the same whatever its size, so the pause lets a busy queue fill. A single write does not cause one.
_LONGEST_PAUSE = 0.01


class WriteQueues:
    """Those of one map. Each shard has one for puts and one for removes, which need other rights and statements. Thread-safe."""

    def __init__(self, shards: ClientShards, map: MapSettings, invalidations: Invalidations):
        self.invalidations = invalidations
        self._new_queue = partial(_Queue, self, shards, map, invalidations)
        self._shards = shards
        self._queues: dict[tuple[str, Kind], _Queue] = {}

    def add(self, write: PendingWrite, begun: bool = False) -> None:
        """Takes whether a copy of the write has been sent. Raises LaneFull or LaneClosed."""
        shard = write.patience.operation.shard
        self._shards.lanes[shard].writes.enter(begun)
        # setdefault is atomic, so threads that race for a shard's first write get the same queue.
        place = shard, write.write.kind
        (self._queues.get(place) or self._queues.setdefault(place, self._new_queue(shard))).add([write])


class _Queue:
    """Every write here has a place in the shard's lane for writes."""

    def __init__(self, queues: WriteQueues, shards: ClientShards, map: MapSettings, invalidations: Invalidations, shard: str):
        self._queues = queues
        self._shards = shards
        self._map = map
        self._invalidations = invalidations
        self._shard = shard
        self._lanes = shards.lanes[shard]
        self._watchers = ValueWatchers(map)
        self._lock = threading.Lock()
        self._waiting: deque[PendingWrite] = deque()
        self._has_turn = False
        self._next_turn = 0.0
        self._backoff = Backoff()
        # The keys whose batch has failed and that are being written alone. Their later writes would make the next batch fail too.
        self._suspects: Counter[Key] = Counter()

    def add(self, writes: list[PendingWrite]) -> None:
        with self._lock:
            self._waiting.extend(writes)
            if self._has_turn or not writes:
                return
            self._has_turn = True
        self._lanes.batches.submit(self._turn)

    def _turn(self) -> None:
        """Each turn is a task of its own, so that the maps of a shard take turns."""
        if (pause := self._next_turn - time.monotonic()) > 0:
            time.sleep(pause)
        with self._lock:
            writes = [self._waiting.popleft() for _ in range(min(_WINDOW, len(self._waiting)))]
        left, batch = self._try(writes)
        if batch and batch.must_back_off:
            self._next_turn = time.monotonic() + self._backoff.next()
        elif batch and batch.rows:
            self._backoff = Backoff()
            pause = max(min(batch.round_trip, _LONGEST_PAUSE), LOOP_LAG.pause_after(batch.rows))
            self._next_turn = time.monotonic() + (pause if batch.rows > 1 else 0)
        with self._lock:
            for write in islice(self._waiting, _WINDOW):
                write.waited_for(batch.round_trip if batch else 0)
            self._waiting.extendleft(reversed(left))
            self._has_turn = bool(self._waiting)
            if not self._has_turn:
                return
        self._lanes.batches.submit(self._turn)

    def _send_part(self, writes: list[PendingWrite]) -> None:
        left, _ = self._try(writes)
        self.add(left)

    def _try(self, writes: list[PendingWrite]) -> tuple[list[PendingWrite], Batch | None]:
        """Returns the writes that have to go on waiting, and the batch if there was one."""
        fates: Fates = {}
        shard, writes = self._sort_out(writes, fates)
        batch = None
        if shard is not None:
            batch = Batch(shard, self._map, self._watchers)
            try:
                batch.send(writes)
            except BaseException as error:  # noqa: BLE001 - No caller may wait for ever.
                fates.update(dict.fromkeys(writes, error))
            fates.update(batch.fates)
            for write in writes:
                write.waited_for(batch.round_trip)
        left = [write for write in writes if write not in fates]
        self._carry_out(fates)
        for write in left:
            write.patience.set_aside = False
        return left, batch

    def _sort_out(self, writes: list[PendingWrite], fates: Fates) -> tuple[DirectShard | None, list[PendingWrite]]:
        """Returns the writes that a batch may take, and their shard. The others get a fate, or go another way."""
        shard, kept = None, []
        for write in writes:
            try:
                owner = self._shards.of(self._map, write.write.operation.partition)
            except SettingsError as error:
                fates[write] = error
                continue
            if write.sending.is_called_off:
                fates[write] = Fate.CALLED_OFF
            elif write.patience.is_over():
                fates[write] = write.patience.timed_out(write.copies.may_arrive)
            elif owner.name != self._shard:
                self._hand_over(write, owner)
            elif write.key not in self._suspects:
                shard = owner
                kept.append(write)
            else:
                self._set_aside(write, fates, is_suspect=False)
        return shard, kept

    def _hand_over(self, write: PendingWrite, owner: DirectShard) -> None:
        write.patience.move_to(owner.name)
        write.patience.set_aside = False
        write.setbacks = 0
        try:
            self._queues.add(write, begun=True)
        except (LaneFull, LaneClosed):
            # It was let in once, so it is not refused now.
            self._send_alone(write, self._lanes.writes, lambda: None)
        else:
            self._lanes.writes.leave()

    def _carry_out(self, fates: Fates) -> None:
        suspects: dict[Key, list[PendingWrite]] = {}
        for write in [write for write, fate in fates.items() if fate is Fate.SUSPECT]:
            del fates[write]
            write.patience.set_aside = True
            suspects.setdefault(write.key, []).append(write)
        keys = list(suspects.values())
        if len(keys) == 1:
            for write in keys[0]:
                self._set_aside(write, fates, is_suspect=True)
        else:
            for first in range(min(_PARTS, len(keys))):
                self._lanes.parts.submit(partial(self._send_part, list(chain(*keys[first::_PARTS]))))
        # The places are free before the callers go on, so that a caller's next write finds one.
        self._lanes.writes.leave(len(fates))
        self._end(fates)

    def _set_aside(self, write: PendingWrite, fates: Fates, is_suspect: bool) -> None:
        """A write that only follows a suspect does not keep its key aside, or a busy key would never return to the batches."""
        try:
            self._lanes.aside.enter(begun=is_suspect)
        except LaneFull as full:
            fates[write] = write.patience.overloaded(str(full), write.copies.may_arrive)
            return
        self._count_suspect(write.key, +is_suspect)
        write.patience.set_aside = True
        self._send_alone(write, self._lanes.aside, partial(self._count_suspect, write.key, -is_suspect))
        self._lanes.writes.leave()

    def _count_suspect(self, key: Key, change: int) -> None:
        with self._lock:
            self._suspects[key] += change
            if not self._suspects[key]:
                del self._suspects[key]

    def _send_alone(self, write: PendingWrite, lane: Lane, on_end: Callable[[], None]) -> None:
        write.patience.others_wait = True
        lane.run_in_place(partial(self._write_alone, write, on_end))

    def _write_alone(self, write: PendingWrite, on_end: Callable[[], None]) -> None:
        stopwatch = Stopwatch()
        fate: Fate | BaseException
        try:
            shard = self._shards.of(self._map, write.write.operation.partition)
            write.patience.handed_over = write.copies
            fate = Fate.WRITTEN if shard.write(write.write, None, write.sending, write.patience).applied else Fate.CALLED_OFF
        except RunAgain:
            raise
        except BaseException as error:  # noqa: BLE001 - No caller may wait for ever.
            fate = error
        on_end()
        write.waited_for(stopwatch.seconds)
        self._end({write: fate})

    def _end(self, fates: Fates) -> None:
        """The keys enter the overlay before any caller gets its answer, so that each reads its own write."""
        ended = {write: fate for write, fate in fates.items() if fate is not Fate.CALLED_OFF}
        try:
            awaited = {write.key for write in ended if write.writer.awaits_eviction}
            changes = [each for write in ended if ended[write] is Fate.WRITTEN for each in applied(write.write, write.sending.had_entry)]
            told = self._invalidations.of_all({write.key for write in ended}, awaited, changes)
        except BaseException as error:  # noqa: BLE001 - No caller may wait for ever.
            told, ended = {}, dict.fromkeys(ended, error)
        for write, fate in ended.items():
            if isinstance(fate, BaseException):
                write.writer.not_written(fate)
            else:
                write.writer.written(write.round_trip, told[write.key])
