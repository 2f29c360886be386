"""The keys that this client reads from their shard for a while, because the cache may hold what was before."""

import math
import threading
from collections import OrderedDict
from collections.abc import Callable

from throughline.rows import Key


class Overlay:
    """Keys of one map, without values. Thread-safe.

    A key stays for the maps' time to live after its last direct write, and after the answer to the evict that followed:
    until then a member may load or keep what was before. While an evict has no answer, its key stays.
    """

    def __init__(self, seconds: float, clock: Callable[[], float], partition_of: Callable[[Key], int], near_seconds: float = 0.0):
        self._seconds = seconds
        self._near_seconds = near_seconds
        self._clock = clock
        self._lock = threading.Lock()
        # In the order of their ends, as all stay equally long. A plain dict finds its first key only by skipping the deleted ones.
        self._until: OrderedDict[Key, float] = OrderedDict()
        self._evicts: dict[Key, int] = {}
        self._reread: OrderedDict[Key, float] = OrderedDict()
        self._partition_of = partition_of
        # The partitions of which all keys are here, and until when the last of them is.
        self._partitions: dict[int, float] = {}
        self._partitions_until = 0.0

    def __contains__(self, key: Key) -> bool:
        with self._lock:
            return self._stays_beyond(key, self._clock())

    def trusts_near_cache(self, key: Key) -> bool:
        """Another grid of the same client, or a delayed get, can copy an old value while the key is here. That copy must have expired."""
        if not self._near_seconds:
            return False
        with self._lock:
            oldest_copy = self._clock() - self._near_seconds
            return not self._stays_beyond(key, oldest_copy) and self._reread.get(key, -math.inf) <= oldest_copy

    def _stays_beyond(self, key: Key, moment: float) -> bool:
        if key in self._evicts or self._until.get(key, -math.inf) > moment:
            return True
        return self._partitions_until > moment and self._partitions.get(self._partition_of(key), -math.inf) > moment

    def __len__(self) -> int:
        with self._lock:
            return len(self._until.keys() | self._evicts.keys())

    @property
    def keys_in_force(self) -> int:
        """Without those that are only not forgotten yet."""
        with self._lock:
            now = self._clock()
            return len({key for key, until in self._until.items() if until > now} | self._evicts.keys())

    def add(self, key: Key) -> None:
        with self._lock:
            self._add(key)

    def evict_sent(self, key: Key) -> None:
        with self._lock:
            self._add(key)
            self._evicts[key] = self._evicts.get(key, 0) + 1

    def evict_answered(self, key: Key) -> None:
        with self._lock:
            left = self._evicts.pop(key) - 1
            if left:
                self._evicts[key] = left
            self._add(key)

    def hold_partition(self, partition: int) -> None:
        with self._lock:
            self._partitions[partition] = self._partitions_until = math.inf

    def release_partition(self, partition: int) -> None:
        """Its keys stay for one more time to live."""
        with self._lock:
            self._partitions[partition] = self._clock() + self._seconds
            self._partitions_until = max(self._partitions.values())

    def read_again(self, key: Key) -> None:
        """Notes a read that does not prolong the key's stay. The cache may be behind it for one more time to live."""
        with self._lock:
            self._renew(self._reread, key)

    def owed_evict(self, key: Key) -> float | None:
        """Returns None if the cache may be read as it is, and otherwise a token for `evicted`."""
        with self._lock:
            until = self._reread.get(key)
            return until if until is not None and until > self._clock() else None

    def evicted(self, key: Key, token: float) -> None:
        with self._lock:
            if self._reread.get(key) == token:
                del self._reread[key]

    def _add(self, key: Key) -> None:
        self._renew(self._until, key)

    def _renew(self, ends: dict[Key, float], key: Key) -> None:
        now = self._clock()
        ends.pop(key, None)
        ends[key] = now + self._seconds
        while True:
            oldest = next(iter(ends))
            if ends[oldest] + self._near_seconds > now:
                return
            del ends[oldest]
