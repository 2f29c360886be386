"""The resilient map's part of a Near Cache.

Invariant: an answer becomes a copy only if the key was not invalidated since its get was sent, and a copy ends at most one time
to live after its get was sent. A get reserves the key first. An invalidation removes the reservation, and the time to live
counts from it.

Hazelcast's own store (5.7.0, near_cache.py) cannot keep that. It takes every answer, also one that an invalidation has
overtaken, counts the time to live from the answer by the wall clock, and has no lock. The application's IMap fills that store, so
the resilient map never reads from it. The two share the settings and the invalidations.
"""

import threading
import time
from collections import OrderedDict
from dataclasses import dataclass
from typing import Any

from hazelcast.serialization.data import Data

from throughline import near_cache

_attaching = threading.Lock()


@dataclass
class Copy:
    """It is only a reservation until it is filled. A filled copy without a value says that the key is absent."""

    ends: float
    filled: bool = False
    value: Data | None = None

    def fill(self, value: Data | None) -> None:
        """Nobody finds a reservation that was invalidated, so filling it has no effect."""
        self.value = value
        self.filled = True


class NearCopies:
    """The copies of one map, by serialized key. It evicts those that were used longest ago. Thread-safe."""

    def __init__(self, seconds: float, size: int):
        self.seconds = seconds
        self._size = size
        self._lock = threading.Lock()
        self._copies: OrderedDict[bytes, Copy] = OrderedDict()

    @staticmethod
    def of(proxy: Any, overlay: float) -> NearCopies | None:
        """Returns None unless the client has the label, because the resilient map skips any other Near Cache.

        Raises SettingsError if the settings are not supported. Grids that share a client also share its copies.
        """
        config = proxy._context.config
        settings = config.near_caches.get(proxy.name)
        if settings is None or not near_cache.is_declared(config.labels, proxy.name):
            return None
        near_cache.check(proxy.name, settings, overlay)
        store = proxy._near_cache
        with _attaching:
            if not hasattr(store, "throughline_copies"):
                store.throughline_copies = NearCopies(settings.time_to_live, settings.eviction_max_size)
                store.throughline_copies._follow(store)
            copies: NearCopies = store.throughline_copies
        return copies

    def _follow(self, store: Any) -> None:
        """Hazelcast calls these two methods for the members' invalidations, the IMap's own writes and a new cluster."""
        invalidate, clear = store._invalidate, store.clear

        def invalidate_both(key: Data) -> None:
            with self._lock:
                self._copies.pop(bytes(key.buffer), None)
            invalidate(key)

        def clear_both() -> None:
            with self._lock:
                self._copies.clear()
            clear()

        store._invalidate, store.clear = invalidate_both, clear_both

    def find(self, key: Data) -> Copy | None:
        """Returns None unless the key has a filled copy."""
        with self._lock:
            copy = self._current(bytes(key.buffer))
            return copy if copy is not None and copy.filled else None

    def reserve(self, key: Data) -> Copy:
        """Call it before the get is sent. Concurrent gets share the earliest reservation."""
        serialized = bytes(key.buffer)
        with self._lock:
            copy = self._current(serialized)
            if copy is None:
                copy = self._copies[serialized] = Copy(time.monotonic() + self.seconds)
                if len(self._copies) > self._size:
                    self._copies.popitem(last=False)
            return copy

    def _current(self, key: bytes) -> Copy | None:
        copy = self._copies.get(key)
        if copy is None:
            return None
        if copy.ends <= time.monotonic():
            del self._copies[key]
            return None
        self._copies.move_to_end(key)
        return copy
