"""The map for asyncio."""

import asyncio
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future
from functools import partial
from typing import Any
from uuid import UUID

from hazelcast.core import HazelcastJsonValue

from throughline import main_thread
from throughline.errors import RefusedError
from throughline.futures import started
from throughline.map_operations import MapOperations
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.time_to_live import Ttl
from throughline.wakeups import Wakeups

# A call that begins later needs no snapshot of these.
_IMMUTABLE = frozenset((str, bytes, int, UUID, HazelcastJsonValue))


class AsyncResilientMap[V]:
    """As :class:`~throughline.ResilientMap`, to be awaited.

    A task that is cancelled stops waiting; what it sent goes on.
    """

    def __init__(self, operations: MapOperations[V]):
        self._operations = operations
        self._wakeups = Wakeups()
        self._admission = operations.fallbacks.admission

    @property
    def name(self) -> str:
        return self._operations.settings.name

    async def put(self, key: object, value: V, ttl: Ttl = None) -> ServedBy:
        return await self._call("put", lambda key, value: self._operations.put(key, value, ttl), key, value)

    async def get(self, key: object) -> Reading[V]:
        return await self._call("get", self._operations.get, key)

    async def remove(self, key: object) -> ServedBy:
        return await self._call("remove", self._operations.remove, key)

    async def put_if_absent(self, key: object, value: V, ttl: Ttl = None) -> Decision[V]:
        return await self._call("put_if_absent", lambda key, value: self._operations.put_if_absent(key, value, ttl), key, value)

    async def replace(self, key: object, expected: V, value: V) -> Decision[V]:
        return await self._call("replace", self._operations.replace, key, expected, value)

    async def put_all[K](self, entries: Mapping[K, V]) -> dict[K, ServedBy]:
        return await self._call("put", partial(self._operations.put_all, dict(entries), aside=True))

    async def put_all_direct[K](self, entries: Mapping[K, V]) -> dict[K, ServedBy]:
        return await self._call("put", partial(self._operations.put_all_direct, dict(entries), aside=True))

    async def get_all[K](self, keys: Iterable[K]) -> dict[K, Reading[V]]:
        return await self._call("get", partial(self._operations.get_all, list(keys), aside=True))

    async def get_all_direct[K](self, keys: Iterable[K]) -> dict[K, Reading[V]]:
        return await self._call("get", partial(self._operations.get_all_direct, list(keys), aside=True))

    async def put_each[K](self, entries: Mapping[K, V]) -> dict[K, Outcome[ServedBy]]:
        if self._admission.refuses():
            return await self._refuse_each("put", entries)
        return await self._call("put", partial(self._operations.put_each, dict(entries), aside=True))

    async def get_each[K](self, keys: Iterable[K]) -> dict[K, Outcome[Reading[V]]]:
        if self._admission.refuses():
            return await self._refuse_each("get", keys)
        return await self._call("get", partial(self._operations.get_each, list(keys), aside=True))

    async def _call[T](self, name: str, operation: Callable[..., Future[T]], *key_and_values: Any) -> T:
        self._operations.fallbacks.refuse_if_forked()
        admission = self._admission
        if admission.refuses():
            # A task that tries again at once must leave the loop time to work the backlog off.
            await asyncio.sleep(0)
            raise self._overloaded(name)
        progress = admission.reads if name == "get" else admission.writes
        waits = admission.must_wait(progress)
        arguments = key_and_values
        if (waits or main_thread.is_current()) and not _IMMUTABLE.issuperset(map(type, key_and_values)):
            key, *values = key_and_values
            arguments = main_thread.computed(partial(self._operations.snapshots, key, *map(self._operations.for_stand_in, values)))
        waiter: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        begun: float | None = None

        def begin() -> None:
            nonlocal begun
            begun = admission.clock()
            progress.begun(begun)
            main_thread.hand_over(lambda: self._wakeups.pass_on(started(partial(operation, *arguments)), waiter))

        if waits:
            admission.add(progress, begin)
        else:
            begin()
        admission.unfinished += 1
        try:
            return await waiter
        except asyncio.CancelledError:
            # The operation continues, and the loop may be about to end.
            while begun is None:
                admission.begin_next()
            raise
        finally:
            admission.unfinished -= 1
            if begun is not None:
                progress.ended(begun, admission.clock())

    async def _refuse_each[K](self, name: str, keys: Iterable[K]) -> dict[K, Outcome[Any]]:
        await asyncio.sleep(0)
        return {key: Outcome(None, self._overloaded(name)) for key in keys}

    def _overloaded(self, name: str) -> RefusedError:
        main_thread.hand_over(partial(self._operations.timings.add, name, 0.0, "none", "refused"))
        return RefusedError(
            "OVERLOADED",
            f"{name} in map '{self.name}': this event loop makes calls faster than the client ends them, and their backlog has grown by"
            " fallback.queue-limit. Nothing was sent. Slow down and try again, or use more processes.",
        )

    def __repr__(self) -> str:
        return f"AsyncResilientMap({self.name!r})"
