"""A map's cache, as the resilient map uses it."""

from typing import Any

from hazelcast.errors import HazelcastError
from hazelcast.future import Future
from hazelcast.proxy.map import Map
from hazelcast.serialization.data import Data

from throughline.conversions import Conversions
from throughline.copy_eviction import drop_copy
from throughline.evictor import Evictor
from throughline.near_copies import Copy, NearCopies
from throughline.outcomes import Reading, ServedBy
from throughline.rows import InvalidRow, Key

# Without a member, each report waits in Hazelcast for two minutes.
_MOST_REPORTS = 10_000


class Cache:
    """Sends each key to its member in the form that the map's key-format has there. Thread-safe.

    Reads skip a Near Cache that the client has not declared, because it can stay wrong for ever. Writes and evictions use the
    application's own proxy, so that they drop the key from any Near Cache.
    """

    def __init__(self, proxy: Map[Any, Any], conversions: Conversions, near: NearCopies | None):
        self.name = proxy.name
        self._proxy = proxy
        self._keys = conversions.keys
        self._from_cache = conversions.from_cache
        self._near = near
        self.evictor = Evictor(proxy, self._serialized)
        self._reported: set[Key] = set()
        # Hazelcast's API has no get that skips the Near Cache, so this is a second proxy of the same map that has none.
        self._owners: Map[Any, Any] = Map(proxy.service_name, proxy.name, proxy._context)  # type: ignore[no-untyped-call]
        # A value that this client cannot deserialize then fails with InvalidRow, and is not mistaken for a member's failure.
        self._owners._to_object = self._from_cache if near is None else lambda data: (data, self._from_cache(data))

    def near_copy(self, key: Key) -> Reading[Any] | None:
        """Returns None unless the Near Cache has the key."""
        copy = None if self._near is None else self._near.find(self._serialized(key))
        if copy is None:
            return None
        try:
            return Reading(self._from_cache(copy.value), ServedBy.CACHE)
        except InvalidRow:
            return None  # The ordinary read meets the same value, and reports the failure.

    def get(self, key: Key) -> Future[Any]:
        """Asks the key's owner."""
        if self._near is None:
            return self._owners.get(self._keys.cached(key))
        serialized = self._serialized(key)
        reservation = self._near.reserve(serialized)
        return self._owners.get(serialized).continue_with(_keep, reservation)

    def report_read(self, key: Key) -> None:
        """Repeats a direct read on the key's owner, because only a member lets an entry's idle time begin anew. Nobody waits for it."""
        if key in self._reported or len(self._reported) >= _MOST_REPORTS:
            return
        self._reported.add(key)
        try:
            self._owners.contains_key(self._keys.cached(key)).add_done_callback(lambda _: self._reported.discard(key))
        except HazelcastError:
            self._reported.discard(key)

    def set(self, key: Key, value: Any, ttl_millis: int) -> Future[None]:
        written = self._proxy.set(self._keys.cached(key), value, _seconds(ttl_millis))  # type: ignore[arg-type]
        return written if self._near is None else written.continue_with(self._drop, key)

    def set_if(self, key: Key, expected: Any, value: Any, ttl_millis: int) -> Future[bool]:
        """Takes None as the expected value if the key must be absent."""
        if expected is not None:
            return self._proxy.replace_if_same(self._keys.cached(key), expected, value)
        found = self._proxy.put_if_absent(self._keys.cached(key), value, _seconds(ttl_millis))  # type: ignore[arg-type]
        return found.continue_with(lambda old: old.result() is None)

    def _drop(self, written: Future[None], key: Key) -> None:
        """Hazelcast drops the copy when it sends the put, but a get can bring the old value back until the put is done."""
        self._proxy._invalidate_cache(self._serialized(key))  # type: ignore[attr-defined]
        written.result()

    def evict(self, key: Key) -> Future[bool]:
        return drop_copy(self._proxy, self._serialized(key))

    def _serialized(self, key: Key) -> Data:
        serialized: Data = self._proxy._to_data(self._keys.cached(key))
        return serialized


def _seconds(ttl_millis: int) -> float | None:
    """Hazelcast's client multiplies the seconds by 1,000 and cuts the fraction off, which would make 1.001 s into 1,000 ms."""
    return (ttl_millis + 0.5) / 1000 if ttl_millis else None


def _keep(answer: Future[tuple[Data | None, Any]], reservation: Copy) -> Any:
    serialized, value = answer.result()
    reservation.fill(serialized)
    return value
