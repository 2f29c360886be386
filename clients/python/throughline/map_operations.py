"""The operations on one map, each as a future that always ends.

The two forms of the map, resilient_map.py and aio.py, only wait for these in their own way. An operation's way: its row
is checked, its member asked (cache_try.py), and where that is slow, its shard (lane.py, write_queues.py, shard.py).
"""

import time
from concurrent.futures import Future
from functools import partial
from typing import Any, Callable, Dict, Generic, Mapping, Optional, Sequence, TypeVar

from hazelcast.proxy.map import Map

from throughline import time_to_live
from throughline.cache import Cache
from throughline.conversions import Conversions
from throughline.copies import DirectWrite
from throughline.errors import RefusedError
from throughline.fallbacks import Fallbacks, Route
from throughline.invalidations import Invalidations
from throughline.near_copies import NearCopies
from throughline.operation import Verb, named
from throughline.operation_ids import new_id
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.overlay import Overlay
from throughline.resilient_get import ResilientGet
from throughline.resilient_write import ResilientDecision, ResilientPut, ShardWrite
from throughline.row_documents import RowFields, row_fields
from throughline.rows import Column, InvalidRow, K
from throughline.schema_registration import registering_schemas
from throughline.serialization import Serialization
from throughline.settings import MapSettings
from throughline.side_by_side import Call, all_written, answers, failed, outcomes, side_by_side
from throughline.statements import Kind
from throughline.stored_values import StoredValues
from throughline.through_members import ThroughMembers
from throughline.time_to_live import Ttl
from throughline.timings import timed, timed_as
from throughline.write_queues import WriteQueues

V = TypeVar("V")
R = TypeVar("R")


class MapOperations(Generic[V]):
    """Thread-safe. Raises RefusedError at once for a key or value that can't be a row."""

    def __init__(
        self, fallbacks: Fallbacks, settings: MapSettings, proxy: "Map[Any, Any]", serialization: Serialization
    ):
        self.settings = settings
        self.fallbacks = fallbacks
        self.serialization = serialization
        self._conversions = Conversions(settings, serialization)
        self._stored = StoredValues(self._conversions, serialization, lambda: fallbacks.shards.values())
        self._cache = Cache(proxy, self._conversions, NearCopies.of(proxy, fallbacks.settings.overlay))
        self._overlay = Overlay(fallbacks.settings.overlay, time.monotonic)
        fallbacks.overlays.append(self._overlay)
        self.timings = fallbacks.timings
        self._invalidations = Invalidations(self._cache.evictor, self._overlay, fallbacks.sweeps)
        self._queues = WriteQueues(fallbacks.placement, settings, self._invalidations)
        self._members = ThroughMembers(self._cache, self._conversions, self._invalidations, fallbacks.patience_with_members)

    @timed
    @registering_schemas
    def put(self, key: object, value: V, ttl: Ttl = None) -> "Future[ServedBy]":
        route = self._route(Verb.PUT, key)
        column = self._column(route, value)
        write = self._write(route, Kind.PUT, column, ttl=ttl)
        put = ResilientPut(route, write, self._cache, self._invalidations, self.fallbacks.timeouts, self._queues)
        cached = self._conversions.values.cached(column)
        return self._members.put(put.start(cached), route, write, cached)

    @timed
    @registering_schemas
    def get(self, key: object) -> "Future[Reading[V]]":
        route = self._route(Verb.LOAD, key)
        get: ResilientGet[V] = ResilientGet(route, self.settings, self._cache, self._overlay, self.fallbacks.timeouts, self._stored)
        return self._members.get(get.start(), route)

    @timed
    @registering_schemas
    def remove(self, key: object) -> "Future[ServedBy]":
        route = self._route(Verb.REMOVE, key)
        return ShardWrite(route, self.fallbacks.timeouts).start(self._write(route, Kind.REMOVE), self._queues)

    @timed
    @registering_schemas
    def put_if_absent(self, key: object, value: V, ttl: Ttl = None) -> "Future[Decision[V]]":
        route = self._route(Verb.PUT, key)
        column = self._column(route, value)
        write = self._write(route, Kind.PUT_IF_ABSENT, column, ttl=ttl)
        return self._members.decide(self._decide(route, write, Decision), route, write)

    @timed
    @registering_schemas
    def replace(self, key: object, expected: V, value: V) -> "Future[Decision[V]]":
        route = self._route(Verb.PUT, key)
        was, column = self._column(route, expected), self._column(route, value)
        write = self._write(route, Kind.REPLACE, column, was)
        return self._members.decide(self._decide(route, write, Decision), route, write)

    @registering_schemas
    def put_all(self, entries: Mapping[K, V]) -> "Future[Dict[K, ServedBy]]":
        # Every entry is checked before one is sent.
        calls = {key: self._put_call(key, value) for key, value in entries.items()}
        return side_by_side(calls, self.fallbacks.pace, all_written)

    @registering_schemas
    def put_all_direct(self, entries: Mapping[K, V]) -> "Future[Dict[K, ServedBy]]":
        calls = {key: self._direct_put_call(key, value) for key, value in entries.items()}
        return side_by_side(calls, self.fallbacks.pace_of_batches, all_written)

    @registering_schemas
    def put_each(self, entries: Mapping[K, V]) -> "Future[Dict[K, Outcome[ServedBy]]]":
        calls = {key: _or_refused(partial(self._put_call, key, value)) for key, value in entries.items()}
        return side_by_side(calls, self.fallbacks.pace, outcomes)

    @registering_schemas
    def get_all(self, keys: Sequence[K]) -> "Future[Dict[K, Reading[V]]]":
        calls = self._by_key(keys, self._get_call)
        return side_by_side(calls, self.fallbacks.pace, answers)

    @registering_schemas
    def get_each(self, keys: Sequence[K]) -> "Future[Dict[K, Outcome[Reading[V]]]]":
        calls = self._by_key(keys, lambda key: _or_refused(partial(self._get_call, key)))
        return side_by_side(calls, self.fallbacks.pace, outcomes)

    def _by_key(self, keys: Sequence[K], call_of: Callable[[K], Call[R]]) -> Dict[K, Call[R]]:
        """Refuses keys that a dict cannot hold, or cannot tell apart, because their results would be lost."""
        calls: Dict[K, Call[R]] = {}
        way_out = "Read such keys with get."
        for key in keys:
            call = call_of(key)
            try:
                first = calls.setdefault(key, call)
            except TypeError:
                fault = f"the key is an unhashable {type(key).__name__}, and this call returns a dict by key"
                raise self._bad_key(Verb.LOAD, key, "KEY_TYPE", fault, way_out) from None
            if first.operation and call.operation and first.operation != call.operation:
                fault = "the key equals an earlier one in Python but not in the map, and this call returns a dict by key"
                raise self._bad_key(Verb.LOAD, key, "KEY_INVALID", fault, way_out)
        return calls

    def _put_call(self, key: object, value: V) -> Call[ServedBy]:
        route = self._route(Verb.PUT, key)
        self._fields(route, self._column(route, value))
        return Call(route.operation, partial(self.put, key, value))

    def _direct_put_call(self, key: object, value: V) -> Call[ServedBy]:
        route = self._route(Verb.PUT, key)
        return Call(route.operation, partial(self._put_direct, route, self._write(route, Kind.PUT, self._column(route, value))))

    @timed_as("put")
    def _put_direct(self, route: Route, write: DirectWrite) -> "Future[ServedBy]":
        assert write.value is not None
        cached = self._conversions.values.cached(write.value)
        return self._members.put(ShardWrite(route, self.fallbacks.timeouts).start(write, self._queues), route, write, cached)

    def _get_call(self, key: object) -> Call[Reading[V]]:
        return Call(self._route(Verb.LOAD, key).operation, partial(self.get, key))

    def _decide(self, route: Route, write: DirectWrite, result: Callable[[bool, Any], R]) -> "Future[R]":
        return ResilientDecision(
            route, write, self._overlay, self._invalidations, self.fallbacks.timeouts, self._stored, result
        ).start()

    def _route(self, verb: Verb, key: object) -> Route:
        try:
            column = self._conversions.key_column(key)
        except InvalidRow as fault:
            raise self._bad_key(verb, key, fault.code, fault.fault, "Correct the key.") from fault.__cause__
        route = self.fallbacks.route(verb, self.settings, column)
        shape = self.settings.shape
        if shape and shape.read_only and verb is not Verb.LOAD:
            what = f"the map is read-only, because {shape.name} is a view or the map has read-only: true"
            raise route.operation.refused("DATABASE_REFUSED", what, "Write to the table with SQL.")
        return route

    def _bad_key(self, verb: Verb, key: object, code: str, fault: str, way_out: str) -> RefusedError:
        return RefusedError(code, f"{named(verb, self.settings.name, key)}: {fault}. Nothing was sent. {way_out}")

    def _column(self, route: Route, value: V) -> Column:
        try:
            return self._conversions.value_column(value)
        except InvalidRow as fault:
            raise route.operation.refused(fault.code, fault.fault, "Correct the value.") from fault.__cause__

    def _fields(self, route: Route, value: Optional[Column]) -> RowFields:
        if self.settings.shape is None or not isinstance(value, str):
            return RowFields()
        try:
            return row_fields(self.settings.shape, route.operation.key, value)
        except InvalidRow as fault:
            raise route.operation.refused(fault.code, fault.fault, "Correct the key or the value.") from None

    def _write(
        self, route: Route, kind: Kind, value: Optional[Column] = None, expected: Optional[Column] = None, ttl: Ttl = None
    ) -> DirectWrite:
        if ttl is not None and not self.settings.rows_expire:
            raise route.operation.refused(
                "EXPIRY_UNSUPPORTED",
                "the map does not store a time to live with its rows",
                "Leave the time to live out, because the rows of your own table do not expire."
                if self.settings.shape
                else "Set entry-ttl: row for the map in throughline.yaml (docs/guides/expiry.md).",
            )
        ttl_millis = time_to_live.PERMANENT if ttl is None else time_to_live.millis(ttl)
        fields = self._fields(route, value)
        return DirectWrite(kind, route.operation, self.settings, value, expected, new_id(kind), ttl_millis, fields)


def _or_refused(call: Callable[[], Call[R]]) -> Call[R]:
    try:
        return call()
    except RefusedError as refused:
        return Call(None, partial(failed, refused))
