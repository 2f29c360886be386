"""One client's access to the map of locks and counters, and the session that shows it to be alive (Caller.java, Session.java)."""

import logging
import os
import re
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future as OwnFuture
from contextlib import suppress

from hazelcast.client import HazelcastClient
from hazelcast.errors import HazelcastError
from hazelcast.future import Future
from hazelcast.proxy.map import BlockingMap

from throughline import main_thread, map_patterns
from throughline.errors import RefusedError
from throughline.futures import copy_outcome, started, succeeded
from throughline.lock_format import DECLARATION, MAP
from throughline.member_answer import MemberAnswer

LocksMap = BlockingMap[str, str]

_log = logging.getLogger("throughline")

# Outlasts the replacement of a member and a shard's failover.
_PATIENCE_SECONDS = 60
_CLOSE_SECONDS = 5

# Refusals with other codes can pass by themselves.
_LASTING = re.compile("ACCESS_DENIED|MAP_UNDECLARED|ROW_DAMAGED|KEY_.*|VALUE_.*")
RESTORED = "SQLState TL002"  # A restore has set the numbers back, and they wait for the operator.

# The members' attributes (LockSettings.java).
_SESSION_SECONDS = "throughline.locks.session-seconds"
_HEARTBEAT_SECONDS = "throughline.locks.heartbeat-seconds"
_LIMIT = "throughline.locks.limit."


class Caller:
    """An identity, with its session and its rule for retries. Thread-safe."""

    def __init__(self, client: HazelcastClient):
        self.id = os.urandom(8).hex()
        # Hazelcast then sends a write again after a lost answer, so even its False proves nothing.
        self.resends_writes = client._config.redo_operation
        self._client = client
        self._process = os.getpid()
        self._closed = False
        self._mutex = threading.Lock()
        self._number = 0
        self._session: Session | None = None
        self._opening: OwnFuture[Session] | None = None

    def next_number(self) -> int:
        with self._mutex:
            self._number += 1
            return self._number

    def warn_if_slow_to_leave_a_member(self, session_seconds: int) -> None:
        """Hazelcast's Python client can wait for a frozen member until this timeout, and no renewal gets through meanwhile."""
        timeout = self._client._config.heartbeat_timeout
        if timeout > session_seconds / 2:
            _log.warning(
                "This client's heartbeat_timeout is %g s, and the locks' session lasts %d s, so a frozen member can cost it its locks."
                " Create the client with heartbeat_timeout=%g.",
                timeout,
                session_seconds,
                min(8, session_seconds / 2),
            )

    def is_open(self) -> bool:
        """The client's threads run no more once Python is being finalized."""
        return not self._closed and self._client.lifecycle_service.is_running() and not sys.is_finalizing()

    def require_usable(self) -> None:
        """Call this before taking any mutex, because a forked process may have inherited it locked."""
        if os.getpid() != self._process:
            raise RefusedError("CLIENT_CLOSED", "This LocksAndCounters was opened before a fork. Open another, with a new client.")
        if not self.is_open():
            raise RefusedError("CLIENT_CLOSED", "This LocksAndCounters or its Hazelcast client is closed. Open another.")
        if _is_reactor_thread():
            raise RuntimeError("Hazelcast's reactor thread cannot wait for a lock or a counter. Call it outside the listener or callback.")

    def settings(self) -> dict[str, str]:
        """The members are checked each time, because a client can reconnect to a grid with other settings."""
        members = [member for member in self._client.cluster_service.get_members() if not member.lite_member]
        if not members:
            raise ConnectionError("No member that holds data is connected.")
        for member in members:
            if _SESSION_SECONDS not in (member.attributes or {}):
                raise RefusedError(
                    "MAP_UNDECLARED",
                    f"The member {member.address} does not store locks and counters."
                    f" Add this line below 'maps:' in throughline.yaml, and restart them: {DECLARATION}",
                )
        return members[0].attributes or {}

    def acquire_limit(self, name: str) -> int:
        """Returns the limit of the name, or else of its longest pattern, or else 0."""
        limits = {key.removeprefix(_LIMIT): int(value) for key, value in self.settings().items() if key.startswith(_LIMIT)}
        pattern = max((each for each in limits if map_patterns.matches(each, name)), key=len, default=name)
        return limits.get(name, limits.get(pattern, 0))

    def map(self) -> LocksMap:
        self.settings()
        return self._client.get_map(MAP).blocking()

    def retry[T](self, key: str, step: Callable[[LocksMap], T | None], is_abandoned: Callable[[], bool] = lambda: False) -> T:
        """Repeats a step until it has a result, fails for a lasting reason, has used up the patience, or nobody waits for it."""
        deadline, pause, last = time.monotonic() + _PATIENCE_SECONDS, 0.001, None
        while True:
            self.require_usable()
            try:
                if (result := step(self.map())) is not None:
                    self.settings()  # Hazelcast may have carried the call over to a member that has joined meanwhile.
                    return result
            except (HazelcastError, OSError, EOFError) as error:
                answer = MemberAnswer.of(error)
                if _LASTING.fullmatch(answer.code) or RESTORED in str(error):
                    raise answer.refusal() from error
                if last is None:
                    # A frozen member can use up the patience in one call, although the next would succeed.
                    deadline = time.monotonic() + _PATIENCE_SECONDS
                last, pause = error, min(2 * pause, 0.25)
                time.sleep(pause)
            if time.monotonic() >= deadline or is_abandoned():
                story = f"The grid has not served {key!r} for {_PATIENCE_SECONDS} s. Check its status, and try again."
                raise RefusedError("SHARD_UNAVAILABLE", story) from last

    def session(self) -> Session:
        """Returns a living session. Threads that need one at the same time share the try, so their patience does not add up."""
        while (current := self._session) is None or not current.is_alive():
            own: OwnFuture[Session] = OwnFuture()
            with self._mutex:
                if self._session is not current:
                    continue
                opening = self._opening = own if self._opening is None or self._opening.done() else self._opening
            if opening is own:
                copy_outcome(own, started(lambda: succeeded(self._open_session())))
            opening.result()
        return current

    def _open_session(self) -> Session:
        # Each try has a new id, so a write that arrives late cannot revive a session. An unused one just expires.
        opened = self.retry(_session_key(self.id), lambda map: Session(self, map))
        with self._mutex:
            self.require_usable()
            opened.heartbeat.start()
            self._session = opened
        return opened

    def session_exists(self, session: str, is_abandoned: Callable[[], bool] = lambda: False) -> bool:
        """Unlike a get, contains_key leaves no copy in a Near Cache."""
        key = _session_key(session)
        return self.retry(key, lambda map: map.contains_key(key), is_abandoned)

    def close(self) -> None:
        # In a forked process, the session is the parent's.
        if os.getpid() == self._process and not sys.is_finalizing():
            main_thread.blocking(self._close)

    def _close(self) -> None:
        with self._mutex:
            self._closed = True
            session = self._session
        if session:
            session.ended.set()
            if not _is_reactor_thread():
                session.heartbeat.join(_CLOSE_SECONDS)


class Session:
    """An entry with a time to live. The shard's clock ends it, and set_ttl cannot revive it once it was seen ended. Thread-safe."""

    def __init__(self, caller: Caller, map: LocksMap):
        settings = caller.settings()
        self.id = f"{caller.id}-{caller.next_number()}"
        self.ended = threading.Event()
        self.heartbeat = threading.Thread(target=self._renew_until_ended, name="throughline-locks-session", daemon=True)
        # These run after the next renewal, and must not block.
        self.errands: deque[Callable[[], None]] = deque()
        self._caller = caller
        self._key = _session_key(self.id)
        self._seconds = int(settings[_SESSION_SECONDS])
        self._interval = min(int(settings[_HEARTBEAT_SECONDS]), self._seconds / 3)
        self._renewed = time.monotonic()
        map.set(self._key, "1", self._seconds)
        caller.warn_if_slow_to_leave_a_member(self._seconds)

    def is_alive(self) -> bool:
        """Asks the grid only if the renewals have fallen behind."""
        is_fresh = time.monotonic() < self._renewed + self._seconds / 2
        return not self.ended.is_set() and (is_fresh or self._caller.retry(self._key, self._renew))

    def _renew(self, map: LocksMap) -> bool:
        asked = time.monotonic()
        # Hazelcast declares no result, but returns the member's.
        if map.set_ttl(self._key, self._seconds):  # type: ignore[func-returns-value]
            self._renewed = asked
        else:
            self.ended.set()
        return not self.ended.is_set()

    def _renew_until_ended(self) -> None:
        while not self.ended.wait(self._interval) and self._caller.is_open():
            try:
                if self._renew(self._caller.map()):
                    for _ in range(len(self.errands)):
                        self.errands.popleft()()
            except Exception as error:  # noqa: BLE001 - The next renewal may succeed.
                _log.warning("The locks' session %s was not renewed, and ends if that lasts for %d s: %s", self.id, self._seconds, error)
        # This frees the session's locks. If it fails, the time to live does.
        with suppress(Exception):
            self._caller.map().delete(self._key)


def _session_key(session: str) -> str:
    return f"session:{session}"


def _is_reactor_thread() -> bool:
    return hasattr(Future._threading_locals, "is_reactor_thread")
