"""A map's cache, as the resilient map uses it."""

from typing import Any

from hazelcast.future import Future
from hazelcast.proxy.map import Map

from throughline.conversions import Conversions
from throughline.rows import Key


class Cache:
    """Sends each key to its member in the form that the map's key-format has there. Thread-safe.

    Reads skip the Near Cache, because it can stay wrong for ever: it remembers that a key is absent, and a member sends no
    invalidation for a row that was written straight to the shard. Writes and evictions use the application's own proxy, so
    that they drop the key from its Near Cache.
    """

    def __init__(self, proxy: "Map[Any, Any]", conversions: Conversions):
        self.name = proxy.name
        self._proxy = proxy
        self._keys = conversions.keys
        # Hazelcast's API has no get that skips the Near Cache, so this is a second proxy of the same map that has none.
        self._owners: Map[Any, Any] = Map(proxy.service_name, proxy.name, proxy._context)  # type: ignore[no-untyped-call]
        # A value that this client cannot deserialize then fails with InvalidRow, and is not mistaken for a member's failure.
        self._owners._to_object = conversions.from_cache

    def get(self, key: Key) -> "Future[Any]":
        return self._owners.get(self._keys.cached(key))

    def set(self, key: Key, value: Any, ttl_millis: int) -> "Future[None]":
        # Hazelcast's client multiplies the seconds by 1,000 and cuts the fraction off, which would make 1.001 s into 1,000 ms.
        ttl = (ttl_millis + 0.5) / 1000 if ttl_millis else None
        return self._proxy.set(self._keys.cached(key), value, ttl)  # type: ignore[arg-type]

    def evict(self, key: Key) -> "Future[bool]":
        return self._proxy.evict(self._keys.cached(key))
