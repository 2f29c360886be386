"""The operations on one map, each as a future that always ends.

The two forms of the map, resilient_map.py and aio.py, only wait for these in their own way. An operation's way: its row
is checked, its member asked (cache_try.py), and where that is slow, its shard (lane.py, write_queues.py, shard.py).
"""

import time
from collections.abc import Callable, Hashable, Mapping, Sequence
from concurrent.futures import Future
from functools import partial
from typing import Any

from hazelcast.proxy.map import Map

from throughline import time_to_live
from throughline.cache import Cache
from throughline.conversions import Conversions
from throughline.copies import DirectWrite
from throughline.documents import Document
from throughline.errors import RefusedError
from throughline.fallbacks import Fallbacks, Route
from throughline.futures import failed, flattened, start_for, uncancellable
from throughline.invalidations import Invalidations
from throughline.key_order import Place, Turn
from throughline.near_copies import NearCopies
from throughline.operation import Verb, named
from throughline.operation_ids import new_id
from throughline.ordered_calls import Begin, OrderedCalls
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.overlay import Overlay
from throughline.resilient_get import ResilientGet
from throughline.resilient_write import ResilientDecision, ResilientPut, ShardWrite
from throughline.row_documents import RowFields, row_fields
from throughline.rows import Column, InvalidRow
from throughline.schema_registration import registering_schemas
from throughline.serialization import Serialization
from throughline.settings import MapSettings, ValueFormat
from throughline.side_by_side import Call, Pace, all_written, answers, outcomes, side_by_side
from throughline.statements import Kind
from throughline.stored_values import StoredValues
from throughline.through_members import ThroughMembers
from throughline.time_to_live import Ttl
from throughline.timings import timed, timed_as
from throughline.workers import on_new_thread
from throughline.write_queues import WriteQueues

type Send[R] = Callable[[Route, DirectWrite, Turn], Future[R]]


class MapOperations[V]:
    """Thread-safe. Raises RefusedError at once for a key or value that can't be a row.

    Thousands of operations take seconds to begin. With `aside`, a thread of its own does that, so that an event loop can go on.
    """

    def __init__(
        self, fallbacks: Fallbacks, settings: MapSettings, proxy: Map[Any, Any], serialization: Serialization
    ):
        self.settings = settings
        self.fallbacks = fallbacks
        self.serialization = serialization
        self._conversions = Conversions(settings, serialization)
        self.for_stand_in = self._conversions.for_stand_in
        self._stored = StoredValues(self._conversions, serialization, lambda: fallbacks.shards.values())
        near = NearCopies.of(proxy, fallbacks.settings.overlay)
        self._cache = Cache(proxy, self._conversions, near)
        self._overlay = Overlay(fallbacks.settings.overlay, time.monotonic, self._cache.evictor.partition, near.seconds if near else 0.0)
        fallbacks.overlays.append(self._overlay)
        self.timings = fallbacks.timings
        self._invalidations = Invalidations(self._cache.evictor, self._overlay, fallbacks.sweeps)
        fallbacks.invalidations.append(self._invalidations)
        self._queues = WriteQueues(fallbacks.placement, settings, self._invalidations)
        self._members = ThroughMembers(self._cache, self._conversions, self._invalidations, fallbacks.patience_with_members)
        self._calls = OrderedCalls(fallbacks, settings, serialization)

    @timed
    def put(self, key: object, value: V, ttl: Ttl = None) -> Future[ServedBy]:
        return self._write_one(self._put, Kind.PUT, key, [value], ttl)

    @timed
    def get(self, key: object) -> Future[Reading[V]]:
        return self._calls.reading(partial(self._get, key))

    @timed
    def remove(self, key: object) -> Future[ServedBy]:
        return self._write_one(self._remove, Kind.REMOVE, key, [])

    @timed
    def put_if_absent(self, key: object, value: V, ttl: Ttl = None) -> Future[Decision[V]]:
        return self._write_one(self._decide, Kind.PUT_IF_ABSENT, key, [value], ttl)

    @timed
    def replace(self, key: object, expected: V, value: V) -> Future[Decision[V]]:
        if isinstance(expected, (dict, list, Document)) and self.settings.value_format is ValueFormat.JSON and not self.settings.shape:
            key, expected, value = self.snapshots(key, expected, value)
            return self._replace_document(key, expected, expected, value)
        return self._write_one(self._decide, Kind.REPLACE, key, [value, expected])

    def _replace_document(self, key: object, document: Any, spelling: V, value: V) -> Future[Decision[V]]:
        """The shard compares bytes. If it has the same document in another spelling, this asks again with that one."""
        result = uncancellable()

        def again_if_same(decided: Future[Decision[V]]) -> Future[Decision[V]]:
            current = decided.result().current
            return self._replace_document(key, document, current, value) if current and document.is_spelt_by(current) else decided

        asked = self._write_one(self._decide, Kind.REPLACE, key, [value, spelling])
        asked.add_done_callback(lambda decided: start_for(result, partial(again_if_same, decided)))
        return result

    def put_all[K](self, entries: Mapping[K, V], aside: bool = False) -> Future[dict[K, ServedBy]]:
        send = partial(self._put_many, self._put_of_many, self.fallbacks.pace, all_written, entries)
        return self._calls.writing(entries, Kind.PUT, _on_thread(aside, send))

    def put_all_direct[K](self, entries: Mapping[K, V], aside: bool = False) -> Future[dict[K, ServedBy]]:
        send = partial(self._put_many, self._put_direct, self.fallbacks.pace_of_batches, all_written, entries)
        return self._calls.writing(entries, ServedBy.SHARD, _on_thread(aside, send))

    def put_each[K](self, entries: Mapping[K, V], aside: bool = False) -> Future[dict[K, Outcome[ServedBy]]]:
        send = partial(self._put_many, self._put_of_many, self.fallbacks.pace, outcomes, entries)
        return self._calls.writing(entries, Kind.PUT, _on_thread(aside, send))

    def get_all[K](self, keys: Sequence[K], aside: bool = False) -> Future[dict[K, Reading[V]]]:
        return self._calls.reading(_on_thread(aside, partial(self._get_all, keys, False)))

    def get_all_direct[K](self, keys: Sequence[K], aside: bool = False) -> Future[dict[K, Reading[V]]]:
        return self._calls.reading(_on_thread(aside, partial(self._get_all, keys, True)))

    def get_each[K](self, keys: Sequence[K], aside: bool = False) -> Future[dict[K, Outcome[Reading[V]]]]:
        return self._calls.reading(_on_thread(aside, partial(self._get_each, keys)))

    def snapshots(self, key: object, *values: V) -> tuple[Any, ...]:
        """Returns the arguments of a call that begins later, in a form that the application cannot change meanwhile."""
        return tuple(self._conversions.snapshots(key, *values))

    def _write_one[R](self, send: Send[R], kind: Kind, key: object, values: list[V], ttl: Ttl = None) -> Future[R]:
        return self._calls.writing([key], None if kind.conditional else kind, partial(self._write_in_place, send, kind, key, values, ttl))

    @registering_schemas
    def _write_in_place[R](self, send: Send[R], kind: Kind, key: object, values: list[V], ttl: Ttl, places: list[Place]) -> Future[R]:
        return self._calls.write(places[0], *self._checked(send, kind, key, values, ttl))

    def _checked[R](self, send: Send[R], kind: Kind, key: object, values: list[V], ttl: Ttl = None) -> tuple[Route, Begin[R]]:
        """Takes the new value and then the expected one, as far as the write has them."""
        first = self._route(Verb.REMOVE if kind is Kind.REMOVE else Verb.PUT, key)
        value, expected, *_ = [*(self._column(first, each) for each in values), None, None]
        write = self._write(first, kind, value, expected, ttl)
        # A batch knows a key's newest write by its number, so a write that has waited is made anew in its turn.
        return first, lambda route, turn: send(route, write if route is first else self._write(route, kind, value, expected, ttl), turn)

    @registering_schemas
    def _put_many[K](self, send: Send[ServedBy], pace: Pace, end: Callable[[Any], Any], entries: Mapping[K, V], places: list[Place]) -> Any:
        # Every entry is checked before one is sent.
        calls: dict[K, Callable[[], Call[ServedBy]]] = {}
        for place, (key, value) in zip(places, entries.items()):
            try:
                calls[key] = partial(self._calls.one_of_many, place, *self._checked(send, Kind.PUT, key, [value]))
            except RefusedError as refused:
                if end is not outcomes:
                    raise
                calls[key] = partial(self._calls.refused, place, refused)
        return side_by_side({key: call() for key, call in calls.items()}, pace, end)

    @registering_schemas
    def _get_all[K](self, keys: Sequence[K], direct: bool, caller: Hashable) -> Future[dict[K, Reading[V]]]:
        calls = self._by_key(keys, partial(self._get_call, caller, direct=direct))
        return side_by_side(calls, self.fallbacks.pace, answers)

    @registering_schemas
    def _get_each[K](self, keys: Sequence[K], caller: Hashable) -> Future[dict[K, Outcome[Reading[V]]]]:
        calls = self._by_key(keys, lambda key: _or_refused(partial(self._get_call, caller, key)))
        return side_by_side(calls, self.fallbacks.pace, outcomes)

    def _by_key[K, R](self, keys: Sequence[K], call_of: Callable[[K], Call[R]]) -> dict[K, Call[R]]:
        """Refuses keys that a dict cannot hold, or cannot tell apart, because their results would be lost."""
        calls: dict[K, Call[R]] = {}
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

    def _put(self, route: Route, write: DirectWrite, turn: Turn) -> Future[ServedBy]:
        assert write.value is not None
        put = ResilientPut(route, write, self._cache, self._invalidations, self.fallbacks.timeouts, self._queues)
        cached = self._conversions.values.cached(write.value)
        put.if_intercepted = partial(self._members.put, route, write, cached)
        return put.start(cached, turn)

    _put_of_many = timed(_put, "put")

    @timed_as("put")
    def _put_direct(self, route: Route, write: DirectWrite, turn: Turn) -> Future[ServedBy]:
        assert write.value is not None
        put = ShardWrite(route, self.fallbacks.timeouts)
        put.if_intercepted = partial(self._members.put, route, write, self._conversions.values.cached(write.value))
        return put.start(write, self._queues, turn)

    def _remove(self, route: Route, write: DirectWrite, turn: Turn) -> Future[ServedBy]:
        return ShardWrite(route, self.fallbacks.timeouts).start(write, self._queues, turn)

    def _decide(self, route: Route, write: DirectWrite, turn: Turn) -> Future[Decision[V]]:
        decision = ResilientDecision(route, write, self._overlay, self._invalidations, self.fallbacks.timeouts, self._stored, Decision)
        decision.if_intercepted = partial(self._members.decide, route, write)
        return decision.start(turn)

    def _get(self, key: object, caller: Hashable, direct: bool = False) -> Future[Reading[V]]:
        route = self._route(Verb.LOAD, key)
        get: ResilientGet[V] = ResilientGet(route, self.settings, self._cache, self._overlay, self.fallbacks.timeouts, self._stored)
        get.if_intercepted = partial(self._members.get, route)
        return self._calls.read(caller, route.operation.key, get.start_directly if direct else get.start)

    _get_of_many = timed(_get, "get")

    def _get_call(self, caller: Hashable, key: object, direct: bool = False) -> Call[Reading[V]]:
        return Call(self._route(Verb.LOAD, key).operation, partial(self._get_of_many, key, caller, direct))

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

    def _fields(self, route: Route, value: Column | None) -> RowFields:
        if self.settings.shape is None or not isinstance(value, str):
            return RowFields()
        try:
            return row_fields(self.settings.shape, route.operation.key, value)
        except InvalidRow as fault:
            raise route.operation.refused(fault.code, fault.fault, "Correct the key or the value.") from None

    def _write(
        self, route: Route, kind: Kind, value: Column | None = None, expected: Column | None = None, ttl: Ttl = None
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


def _on_thread[R](aside: bool, begin: Callable[[Any], Future[R]]) -> Callable[[Any], Future[R]]:
    return (lambda argument: flattened(on_new_thread(partial(begin, argument), "throughline-begin"))) if aside else begin


def _or_refused[R](call: Callable[[], Call[R]]) -> Call[R]:
    try:
        return call()
    except RefusedError as refused:
        return Call(None, partial(failed, refused))
