"""The operations on one map, each as a future that always ends.

The two forms of the map, resilient_map.py and aio.py, only wait for these in their own way. An operation's way: its row
is checked, its member asked (cache_try.py), and where that is slow, its shard (lane.py, shard.py).
"""

import secrets
import time
from concurrent.futures import Future
from functools import partial
from typing import Any, Callable, Dict, Generic, Iterable, Mapping, Optional, TypeVar, cast

from hazelcast.proxy.map import Map

from throughline.copies import DirectWrite
from throughline.errors import RefusedError
from throughline.fallbacks import Fallbacks, Route
from throughline.invalidations import Invalidations
from throughline.operation import Verb, named
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.overlay import Overlay
from throughline.resilient_get import ResilientGet
from throughline.resilient_write import ResilientDecision, ResilientPut
from throughline.rows import Codec, Column, InvalidRow, check_key
from throughline.settings import MapSettings
from throughline.shard import DirectOutcome
from throughline.side_by_side import Call, answers, failed, outcomes, side_by_side
from throughline.statements import Kind
from throughline.timings import timed

V = TypeVar("V")
R = TypeVar("R")


class MapOperations(Generic[V]):
    """Thread-safe. Raises RefusedError at once for a key or value that can't be a row."""

    def __init__(self, fallbacks: Fallbacks, settings: MapSettings, cache: "Map[str, Any]"):
        self.settings = settings
        self._fallbacks = fallbacks
        self._cache = cache
        self._owners = _without_near_cache(cache)
        self._codec = Codec.of(settings)
        self._overlay = Overlay(fallbacks.settings.overlay, time.monotonic)
        fallbacks.overlays.append(self._overlay)
        self.timings = fallbacks.timings
        self._invalidations = Invalidations(cache, self._overlay, fallbacks.pauses)

    @timed
    def put(self, key: str, value: V) -> "Future[ServedBy]":
        route = self._route(Verb.PUT, key)
        column = self._column(route, value)
        write = self._write(route, Kind.PUT, column)
        put = ResilientPut(route, write, self._cache, self._invalidations, self._fallbacks.timeouts)
        return put.start(self._codec.cached(column))

    @timed
    def get(self, key: str) -> "Future[Reading[V]]":
        route = self._route(Verb.LOAD, key)
        return ResilientGet(
            route, self.settings, self._owners, self._overlay, self._fallbacks.timeouts, self._value
        ).start()

    @timed
    def remove(self, key: str) -> "Future[ServedBy]":
        route = self._route(Verb.REMOVE, key)
        return self._decide(route, self._write(route, Kind.REMOVE), lambda _: ServedBy.SHARD)

    @timed
    def put_if_absent(self, key: str, value: V) -> "Future[Decision[V]]":
        route = self._route(Verb.PUT, key)
        column = self._column(route, value)
        return self._decide(route, self._write(route, Kind.PUT_IF_ABSENT, column), self._decision)

    @timed
    def replace(self, key: str, expected: V, value: V) -> "Future[Decision[V]]":
        route = self._route(Verb.PUT, key)
        was, column = self._column(route, expected), self._column(route, value)
        return self._decide(route, self._write(route, Kind.REPLACE, column, was), self._decision)

    def put_all(self, entries: Mapping[str, V]) -> "Future[Dict[str, ServedBy]]":
        # Every entry is checked before one is sent.
        calls = {key: self._put_call(key, value) for key, value in entries.items()}
        return side_by_side(calls, self._fallbacks.pace, answers)

    def put_each(self, entries: Mapping[str, V]) -> "Future[Dict[str, Outcome[ServedBy]]]":
        calls = {key: _or_refused(partial(self._put_call, key, value)) for key, value in entries.items()}
        return side_by_side(calls, self._fallbacks.pace, outcomes)

    def get_all(self, keys: Iterable[str]) -> "Future[Dict[str, Reading[V]]]":
        calls = {key: self._get_call(key) for key in keys}
        return side_by_side(calls, self._fallbacks.pace, answers)

    def get_each(self, keys: Iterable[str]) -> "Future[Dict[str, Outcome[Reading[V]]]]":
        calls = {key: _or_refused(partial(self._get_call, key)) for key in keys}
        return side_by_side(calls, self._fallbacks.pace, outcomes)

    def _put_call(self, key: str, value: V) -> Call[ServedBy]:
        route = self._route(Verb.PUT, key)
        self._column(route, value)
        return Call(route.operation, partial(self.put, key, value))

    def _get_call(self, key: str) -> Call[Reading[V]]:
        return Call(self._route(Verb.LOAD, key).operation, partial(self.get, key))

    def _decide(self, route: Route, write: DirectWrite, result: Callable[[DirectOutcome], R]) -> "Future[R]":
        return ResilientDecision(
            route, write, self._overlay, self._invalidations, self._fallbacks.timeouts, result
        ).start()

    def _decision(self, outcome: DirectOutcome) -> Decision[V]:
        return Decision(outcome.applied, self._value(outcome.column))

    def _value(self, found: Any) -> Optional[V]:
        return None if found is None else cast(V, self._codec.value(found))

    def _route(self, verb: Verb, key: str) -> Route:
        try:
            check_key(key)
        except InvalidRow as fault:
            what = f"{named(verb, self.settings.name, key)}: {fault.fault}. Nothing was sent. Correct the key."
            raise RefusedError(fault.code, what) from None
        return self._fallbacks.route(verb, self.settings.name, key)

    def _column(self, route: Route, value: V) -> Column:
        try:
            return self._codec.column(value)
        except InvalidRow as fault:
            raise route.operation.refused(fault.code, fault.fault, "Correct the value.") from None

    def _write(
        self, route: Route, kind: Kind, value: Optional[Column] = None, expected: Optional[Column] = None
    ) -> DirectWrite:
        return DirectWrite(kind, route.operation, self.settings, value, expected, _new_id(kind))


def _without_near_cache(cache: "Map[str, Any]") -> "Map[str, Any]":
    """Returns a proxy of the same map that always reads from the member that owns the key.

    A Near Cache can stay wrong for ever: it remembers that a key is absent, and a member sends no invalidation for a row that
    was written straight to the shard. Hazelcast's API has no get that skips the Near Cache. Writes and evictions still use the
    application's own proxy, so that they drop the key from its Near Cache.
    """
    return Map(cache.service_name, cache.name, cache._context)  # type: ignore[no-untyped-call]


def _or_refused(call: Callable[[], Call[R]]) -> Call[R]:
    try:
        return call()
    except RefusedError as refused:
        return Call(None, partial(failed, refused))


def _new_id(kind: Kind) -> int:
    """Odd where a condition decides: what was written without one overwrites whatever came before it."""
    random = secrets.randbits(63)
    return random | 1 if kind.conditional else random & ~1
