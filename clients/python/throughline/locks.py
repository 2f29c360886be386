"""Locks and counters that survive a restart, and are the same objects as Java's (StoredSubsystem.java)."""

import threading
from collections import deque
from collections.abc import Callable
from typing import Any, Self
from weakref import WeakValueDictionary

from hazelcast.client import HazelcastClient

from throughline import main_thread
from throughline.atomic_long import AtomicLong
from throughline.fenced_lock import FencedLock, Holds
from throughline.lock_caller import Caller
from throughline.lock_format import LockState, parse_name, parse_number
from throughline.lock_register import Register


class LocksAndCounters:
    """The locks and counters of one process. It starts no thread before its first use. Thread-safe; close it before its client.

    A name is ``object`` or ``object@group``. Calls block, and retry for a minute before they raise RefusedError or UnknownOutcomeError.
    """

    def __init__(self, hazelcast_client: HazelcastClient):
        if not isinstance(hazelcast_client, HazelcastClient):
            given = type(hazelcast_client)
            raise TypeError(
                f"LocksAndCounters needs a hazelcast.HazelcastClient, not {given.__module__}.{given.__name__}."
                " Under asyncio, create such a client too, and run each counter call or whole locked block in asyncio.to_thread."
            )
        self._caller = Caller(hazelcast_client)
        self._holds: Holds = {}
        self._mutex = threading.Lock()
        # Applications take a lock for each order or user, so objects that nobody refers to are dropped.
        self._registers: WeakValueDictionary[str, Register[Any]] = WeakValueDictionary()
        self._locks: WeakValueDictionary[str, FencedLock] = WeakValueDictionary()
        # Python would drop them at once, and a loop that asks for its lock each time would forget that it is the others' turn.
        self._recent: deque[object] = deque(maxlen=256)

    def get_atomic_long(self, name: str) -> AtomicLong:
        """Raises RefusedError if the name is invalid, the user lacks the right, or a member does not store locks and counters."""
        _, key = parse_name("counter", name)
        return self._opened(lambda: AtomicLong(self._register(key, parse_number)))

    def get_lock(self, name: str) -> FencedLock:
        """Raises RefusedError as :meth:`get_atomic_long` does."""
        base, key = parse_name("lock", name)
        return self._opened(lambda: self._shared(self._locks, key, FencedLock(base, self._register(key, LockState.parse), self._holds)))

    def close(self) -> None:
        """Refuses further calls, and frees this instance's locks. It waits up to 5 s for that, and leaves the client running."""
        self._caller.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _opened[T](self, open: Callable[[], T]) -> T:
        self._caller.require_usable()
        return main_thread.blocking(open)

    def _register[T](self, key: str, parser: Callable[[str], T]) -> Register[T]:
        # A missing right shows here. From lock(), the error of a finally block's unlock() would hide it.
        self._caller.retry(key, lambda map: map)
        return self._shared(self._registers, key, Register(self._caller, key, parser))

    def _shared[T](self, known: WeakValueDictionary[str, T], key: str, new: T) -> T:
        with self._mutex:
            found = known.setdefault(key, new)
            self._recent.append(found)
            return found
