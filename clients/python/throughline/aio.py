"""The map for asyncio."""

import asyncio
from concurrent.futures import Future
from functools import partial
from typing import Callable, Dict, Generic, Iterable, Mapping, TypeVar

from throughline.map_operations import MapOperations
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.rows import K
from throughline.time_to_live import Ttl
from throughline.wakeups import Wakeups
from throughline.workers import on_new_thread

V = TypeVar("V")
T = TypeVar("T")


async def _aside(begin: "Callable[[], Future[T]]") -> T:
    """Thousands of operations take seconds to begin, so a thread of its own does it, and the loop goes on."""
    under_way: "Future[T]" = await asyncio.wrap_future(on_new_thread(begin, "throughline-begin"))
    return await asyncio.wrap_future(under_way)


class AsyncResilientMap(Generic[V]):
    """As :class:`~throughline.ResilientMap`, to be awaited.

    A task that is cancelled stops waiting; what it sent goes on.
    """

    def __init__(self, operations: MapOperations[V]):
        self._operations = operations
        self._wakeups = Wakeups()

    @property
    def name(self) -> str:
        return self._operations.settings.name

    async def put(self, key: object, value: V, ttl: Ttl = None) -> ServedBy:
        return await self._wakeups.result(self._operations.put(key, value, ttl))

    async def get(self, key: object) -> Reading[V]:
        return await self._wakeups.result(self._operations.get(key))

    async def remove(self, key: object) -> ServedBy:
        return await self._wakeups.result(self._operations.remove(key))

    async def put_if_absent(self, key: object, value: V, ttl: Ttl = None) -> Decision[V]:
        return await self._wakeups.result(self._operations.put_if_absent(key, value, ttl))

    async def replace(self, key: object, expected: V, value: V) -> Decision[V]:
        return await self._wakeups.result(self._operations.replace(key, expected, value))

    async def put_all(self, entries: Mapping[K, V]) -> Dict[K, ServedBy]:
        return await _aside(partial(self._operations.put_all, dict(entries)))

    async def put_all_direct(self, entries: Mapping[K, V]) -> Dict[K, ServedBy]:
        return await _aside(partial(self._operations.put_all_direct, dict(entries)))

    async def get_all(self, keys: Iterable[K]) -> Dict[K, Reading[V]]:
        return await _aside(partial(self._operations.get_all, list(keys)))

    async def put_each(self, entries: Mapping[K, V]) -> Dict[K, Outcome[ServedBy]]:
        return await _aside(partial(self._operations.put_each, dict(entries)))

    async def get_each(self, keys: Iterable[K]) -> Dict[K, Outcome[Reading[V]]]:
        return await _aside(partial(self._operations.get_each, list(keys)))

    def __repr__(self) -> str:
        return f"AsyncResilientMap({self.name!r})"
