"""Keeps one thread's writes of one key in the order of their calls, as KeyOrder.java does. No I/O.

Puts go through a member and other writes go to the shard, so nothing else orders them. Each write takes a place in a line when it is
called, and starts when the places ahead of it have ended. All tasks of an event loop are one thread.

A hot key would then get only one write for each round trip. So consecutive puts, or consecutive removes, share a turn, in which they
travel the same way in order. The last of them waits for the next turn: a failed batch may shuffle the others, but its value stays.
"""

import threading
import time
from collections.abc import Callable, Hashable
from concurrent.futures import Future
from functools import partial
from typing import Any

from throughline.attempt import SentAttempt
from throughline.futures import (
    copy_outcome,
    start_for,
    started,
    succeeded,
    uncancellable,
)

# Their attempts share a deadline, so sending them must take only a small part of fallback.cache-timeout.
_MOST_IN_A_TURN = 64


class Turn:
    """What the writes share that start together.

    Attributes:
        asks_member: None until the turn's first put has decided it.
        attempt: the first put's. All have its deadline, so the row accepts none after it has rejected one.
        failure_ahead: why a write of the previous turn has failed.
        member_was_slow: is set by a write that has given up on its member. The writes that wait by then skip the member.
    """

    asks_member: bool | None = None
    attempt: SentAttempt | None = None
    failure_ahead: BaseException | None = None
    member_was_slow = False


class Place:
    """One write in its line. It holds the line up until it has been prepared and started, or withdrawn."""

    __slots__ = ("begin", "entered", "has_waited", "is_wanted", "kind", "line", "readers", "result")

    def __init__(self, line: _Line, kind: object):
        self.line = line
        self.kind = kind
        self.entered = time.monotonic()
        self.has_waited = bool(line.running or line.places)
        self.begin: Callable[[Turn], Future[Any]] | None = None
        self.is_wanted = False
        self.readers: list[Callable[[], None]] = []
        self.result: Future[Any] | None = None


class _Line:
    """Attributes:
    readers: the gets that wait for the running turn.
    hurried_until: a single call waits for the places that were taken until then, so they do not wait for the pace of their put_all.
    """

    __slots__ = ("failure", "hurried_until", "id", "places", "readers", "running", "slow_until")

    def __init__(self, id: Hashable):
        self.id = id
        self.places: list[Place] = []
        self.readers: list[Callable[[], None]] = []
        self.running = 0
        self.hurried_until = self.slow_until = 0.0
        self.failure: BaseException | None = None

    def take_turn(self) -> list[Place]:
        alike = 0
        for place in self.places[: _MOST_IN_A_TURN + 1]:
            is_ready = place.begin and (place.is_wanted or place.entered <= self.hurried_until)
            if not is_ready or (alike and (place.kind is None or place.kind is not self.places[0].kind)):
                break
            alike += 1
        taken = self.places[: alike - 1 if alike > 1 else alike]
        del self.places[: len(taken)]
        return taken


class KeyOrder:
    """A line is named by its thread, map and key, and exists only while it has a write. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._lines: dict[Hashable, _Line] = {}

    def is_busy(self, id: Hashable) -> bool:
        return id in self._lines

    def enter(self, id: Hashable, kind: object = None) -> Place:
        """Writes of the same kind may share a turn, unless that is None."""
        with self._lock:
            line = self._lines.get(id) or self._lines.setdefault(id, _Line(id))
            line.places.append(Place(line, kind))
            return line.places[-1]

    def run[R](self, place: Place, begin: Callable[[Turn], Future[R]]) -> Future[R]:
        """Starts a single write as soon as it has its turn."""
        with self._lock:
            place.line.hurried_until = max(place.line.hurried_until, place.entered)
            place.begin = begin
        return self.start(place)

    def prepare(self, place: Place, begin: Callable[[Turn], Future[Any]]) -> None:
        """Takes one write of many. It starts after `start`, or earlier if a single call waits for it."""
        place.begin = begin
        if place.line.hurried_until:
            self._advance(place.line)

    def start(self, place: Place) -> Future[Any]:
        with self._lock:
            place.is_wanted = True
            result = place.result = place.result or uncancellable()
        self._advance(place.line)
        return result

    def withdraw(self, place: Place) -> bool:
        """Returns False if the write has been started."""
        with self._lock:
            if place.result:
                return False
            place.kind, place.begin, place.is_wanted = None, lambda _: succeeded(None), True
        self._advance(place.line)
        return True

    def read[R](self, id: Hashable, begin: Callable[[], Future[R]]) -> Future[R]:
        """Starts a get after the writes that are in its line now. Later writes do not wait for it."""
        with self._lock:
            line = self._lines.get(id)
            if line:
                result = uncancellable()
                (line.places[-1] if line.places else line).readers.append(partial(start_for, result, begin))
                line.hurried_until = time.monotonic()
        if not line:
            return begin()
        self._advance(line)
        return result

    def _advance(self, line: _Line) -> None:
        """The starting thread counts as running, so writes that end at once do not pile up on the stack."""
        starting = 0
        while True:
            with self._lock:
                line.running -= starting
                if line.running:
                    return
                readers, places = line.readers, line.take_turn()
                if not readers and not places:
                    if not line.places and self._lines.get(line.id) is line:
                        del self._lines[line.id]
                    return
                line.readers = []
                for place in places:
                    line.readers += place.readers
                    place.result = place.result or uncancellable()
                starting = 1
                line.running = len(places) + starting
            for reader in readers:
                reader()
            if places:
                self._start_turn(line, places)

    def _start_turn(self, line: _Line, places: list[Place]) -> None:
        turn = Turn()
        turn.failure_ahead, line.failure = line.failure, None
        if places[0].entered <= line.slow_until:
            turn.asks_member = False
        for place in places:
            begin, place.begin = place.begin, None
            assert begin and place.result
            started(partial(begin, turn)).add_done_callback(partial(self._ended, line, turn, place.result))

    def _ended[R](self, line: _Line, turn: Turn, result: Future[R], write: Future[R]) -> None:
        with self._lock:
            line.running -= 1
            line.failure = write.exception() or line.failure
            if turn.member_was_slow:
                line.slow_until = time.monotonic()
        self._advance(line)
        copy_outcome(result, write)
