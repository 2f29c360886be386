"""Gives the calls of one map their places in the order of their keys (key_order.py), before anything can delay them."""

import time
from collections.abc import Callable, Hashable, Iterable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from typing import Any

from hazelcast.serialization.compact import SchemaNotReplicatedError

from throughline import main_thread
from throughline.conversions import Conversions
from throughline.fallbacks import Fallbacks, Route
from throughline.futures import failed, flattened, succeeded
from throughline.key_order import Place, Turn
from throughline.rows import InvalidRow, Key
from throughline.schema_registration import registering_schemas
from throughline.serialization import Serialization
from throughline.settings import MapSettings
from throughline.side_by_side import Call

type Begin[R] = Callable[[Route, Turn], Future[R]]


class OrderedCalls:
    """Thread-safe."""

    def __init__(self, fallbacks: Fallbacks, settings: MapSettings, serialization: Serialization):
        self.fallbacks = fallbacks
        self.settings = settings
        self.serialization = serialization
        self._conversions = Conversions(settings, serialization)
        self._order = fallbacks.order

    def writing[R](self, keys: Iterable[object], kind: object, call: Callable[[list[Place]], Future[R]]) -> Future[R]:
        """Makes the call with a place for each key. The places that it has not used when it ends are withdrawn."""
        return self._entering(partial(self._with_places, keys, kind, call))

    def reading[R](self, call: Callable[[Hashable], Future[R]]) -> Future[R]:
        """Makes the call with the caller that `read` takes."""
        return self._entering(call)

    def read[R](self, caller: Hashable, key: Key, begin: Callable[[], Future[R]]) -> Future[R]:
        return self._order.read((caller, key), begin)

    def write[R](self, place: Place, route: Route, begin: Begin[R]) -> Future[R]:
        """Raises RefusedError if too many writes wait."""
        if not place.has_waited:
            return self._order.run(place, partial(begin, route))
        waiting = self.fallbacks.waiting_writes
        waiting.enter(route.operation)
        result = self._order.run(place, partial(self._after_waiting, place.entered, route, begin))
        result.add_done_callback(lambda _: waiting.leave(route.operation))
        return result

    def one_of_many[R](self, place: Place, route: Route, begin: Begin[R]) -> Call[R]:
        self._order.prepare(place, partial(self._after_waiting, place.entered, route, begin))
        return Call(route.operation, partial(self._order.start, place), partial(self._order.withdraw, place))

    def refused(self, place: Place, refusal: Exception) -> Call[Any]:
        self._order.withdraw(place)
        return Call(None, partial(failed, refusal))

    def _after_waiting[R](self, entered: float, route: Route, begin: Begin[R], turn: Turn) -> Future[R]:
        """Without the refusal, each write of a line would wait for a lost shard for as long again."""
        operation, patience = route.operation, self.fallbacks.settings.direct_timeout
        code = getattr(turn.failure_ahead, "code", None)
        if code in ("ROW_LOCKED", "SHARD_UNAVAILABLE", "WRITE_TIMEOUT") and time.monotonic() - entered >= patience:
            raise operation.refused(
                "ROW_LOCKED" if code == "ROW_LOCKED" else "SHARD_UNAVAILABLE",
                f"it has waited for {patience * 1000:.0f} ms (fallback.direct-timeout) behind an earlier write of the key, which has failed",
                "See that write's error, and try again.",
            )
        return begin(self.fallbacks.route(operation.verb, self.settings, operation.key), turn)

    def _entering[R](self, enter: Callable[[Hashable], Future[R]]) -> Future[R]:
        """A key of a new Compact class has no bytes until its schema is registered. The caller's later calls wait for that too."""
        caller = main_thread.caller(), self.settings.name
        if not self._order.is_busy(caller):
            with suppress(SchemaNotReplicatedError):
                return enter(caller)
        return flattened(self._order.run(self._order.enter(caller), lambda _: self._registered(partial(enter, caller))))

    @registering_schemas
    def _registered[R](self, enter: Callable[[], Future[R]]) -> Future[Future[R]]:
        return succeeded(enter())

    def _with_places[R](
        self, keys: Iterable[object], kind: object, call: Callable[[list[Place]], Future[R]], caller: Hashable
    ) -> Future[R]:
        columns = [self._column(key) for key in keys]
        places = [self._order.enter((caller, column), kind) for column in columns]
        try:
            result = call(places)
        except BaseException:
            self._withdraw(places)
            raise
        if len(places) != 1 or places[0].result is not result:
            result.add_done_callback(lambda _: self._withdraw(places))
        return result

    def _column(self, key: object) -> Any:
        try:
            return self._conversions.key_column(key)
        except InvalidRow:
            return object()  # The call itself refuses this key.

    def _withdraw(self, places: list[Place]) -> None:
        while places:
            self._order.withdraw(places.pop())
