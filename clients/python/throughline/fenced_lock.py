"""A stored lock (StoredLock.java).

The entry decides who holds it, and each call of a holder checks that entry. A lock whose session has ended counts as free.

Only one waiting thread of a caller polls. A caller hands the lock to its next thread faster than others poll. So a caller that has waited
for long marks the lock as wanted, and the holder's caller then pauses.
"""

from __future__ import annotations

import math
import threading
import time
from concurrent.futures import Future
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from hazelcast.errors import (
    IllegalMonitorStateError,
    LockAcquireLimitReachedError,
    LockOwnershipLostError,
)

from throughline.errors import RefusedError
from throughline.lock_caller import RESTORED, Session
from throughline.lock_format import LockState
from throughline.lock_register import Register

_LONG_WAIT_SECONDS = 0.25
_LONGEST_PAUSE_SECONDS = 0.05


@dataclass
class _Hold:
    """One acquisition, which its thread has entered `count` times."""

    session: Session
    id: int
    count: int = 1

    def owns(self, lock: LockState) -> bool:
        return (lock.session, lock.hold) == (self.session.id, self.id)

    def recount(self, lock: LockState, count: int) -> LockState:
        return lock.with_count(count) if self.owns(lock) else lock


class Holds(threading.local):
    """The locks that a thread believes it holds. A thread's ident would not do, because a later thread can get the same one."""

    def __init__(self) -> None:
        self.by_key: dict[str, _Hold] = {}


class FencedLock:
    """A reentrant lock that gives each holder a higher fence: ``with lock as fence:``. Thread-safe.

    It belongs to a thread, so it does not keep the tasks of one event loop apart. A holder's next call raises LockOwnershipLostError
    if its session has ended or the lock was destroyed.
    """

    INVALID_FENCE: Final = 0

    def __init__(self, name: str, register: Register[LockState], holds: Holds):
        self._name = name
        self._register = register
        self._caller = register.caller
        self._key = register.key
        self._holds = holds
        self._polling = threading.RLock()
        self._released = threading.Event()
        self._others_turn_until = -math.inf

    def lock(self) -> int:
        """Waits for the lock, and returns its fence. Raises LockAcquireLimitReachedError."""
        if fence := self.try_lock(math.inf):
            return fence
        raise LockAcquireLimitReachedError(f"This thread has reached the lock-acquire-limit of {self._key!r}.")

    def try_lock(self, timeout: float = 0) -> int:
        """Returns the fence, or 0 if others hold the lock for `timeout` seconds. It takes longer while the grid does not answer."""
        timeout = min(max(0, timeout), threading.TIMEOUT_MAX)
        deadline = time.monotonic() + timeout
        if hold := self._hold():
            limit = self._caller.retry(self._key, lambda _: self._caller.acquire_limit(self._name))
            allowed = limit == 0 or hold.count < limit
            fence = self._confirm(hold, hold.count + allowed)
            return fence if allowed else self.INVALID_FENCE
        try:
            # After a timeout here, the poll makes just its last try.
            self._polling.acquire(timeout=timeout)
            return self._poll(deadline)
        finally:
            # An RLock knows whether this thread has got it, wherever an interrupt came.
            with suppress(RuntimeError):
                self._polling.release()

    def unlock(self) -> None:
        """Raises IllegalMonitorStateError unless this thread holds the lock. A failed call counts too, so do not repeat it."""
        hold = self._hold()
        if hold is None:
            raise IllegalMonitorStateError(f"This thread does not hold {self._key!r}.")
        try:
            hold.count -= 1
            self._confirm(hold, hold.count)
        except BaseException:
            if hold.count == 0:
                self._abandon(hold)
            raise
        finally:
            self._released.set()

    def is_locked(self) -> bool:
        return self.get_lock_count() > 0

    def is_locked_by_current_thread(self) -> bool:
        hold = self._hold()
        return hold is not None and self._confirm(hold, hold.count) != self.INVALID_FENCE

    def get_lock_count(self) -> int:
        """Returns how often the holder has entered the lock, whoever that is."""
        if self.is_locked_by_current_thread():
            return self._holds.by_key[self._key].count
        ended = self._ended_session_of(self._register.peek())
        return self._register.change(lambda lock: lock.without(ended)).without(ended).count

    def destroy(self) -> None:
        """Frees the lock, whoever holds it. Its entry stays, so that later fences are still higher."""
        self._register.change(lambda lock: lock.with_count(0))
        self._holds.by_key.pop(self._key, None)

    def __enter__(self) -> int:
        return self.lock()

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        # If the block has reported the loss of the lock, an IllegalMonitorStateError must not hide that.
        if error is None or self._key in self._holds.by_key:
            self.unlock()

    def _hold(self) -> _Hold | None:
        self._caller.require_usable()
        return self._holds.by_key.get(self._key)

    def _poll(self, deadline: float) -> int:
        calm_until, pause = time.monotonic() + _LONG_WAIT_SECONDS, 0.001
        while True:
            self._released.clear()
            seen = self._register.peek()
            ended = self._ended_session_of(seen)
            now = time.monotonic()
            urgent = calm_until <= now < deadline and not seen.wanted and not seen.session.startswith(self._caller.id)
            if now >= deadline or (urgent if seen.without(ended).session else now >= self._others_turn_until):
                fence = self._request(ended, urgent)
                if fence or now >= deadline:
                    return fence
            pause = min(2 * pause, _LONGEST_PAUSE_SECONDS)
            self._released.wait(min(pause, deadline - time.monotonic()))

    def _ended_session_of(self, lock: LockState) -> str:
        """Returns an empty text if the lock is free or its holder is alive."""
        return "" if not lock.session or self._caller.session_exists(lock.session) else lock.session

    def _request(self, ended_session: str, urgent: bool) -> int:
        hold = _Hold(self._caller.session(), self._caller.next_number())

        def requested(lock: LockState) -> LockState:
            return lock.without(ended_session).requested_by(hold.session.id, hold.id, urgent)

        try:
            after = requested(self._register.change(requested))
            if not hold.owns(after) or not hold.session.is_alive():
                return self.INVALID_FENCE
            self._holds.by_key[self._key] = hold
            return after.fence
        except BaseException as error:
            if not (isinstance(error, RefusedError) and RESTORED in str(error)):
                self._abandon(hold)
            raise

    def _confirm(self, hold: _Hold, count: int) -> int:
        """Stores the holder's count, and returns its fence."""

        def recounted(lock: LockState) -> LockState:
            if count == 0 and lock.wanted:
                self._others_turn_until = time.monotonic() + 2 * _LONGEST_PAUSE_SECONDS
            return hold.recount(lock, count)

        if not hold.session.is_alive() or not hold.owns(before := self._register.change(recounted)):
            del self._holds.by_key[self._key]
            raise LockOwnershipLostError(
                f"This thread has lost {self._key!r}, because its session has ended or the lock was destroyed."
                " Others may have held the lock since."
            )
        hold.count = count
        if count == 0:
            del self._holds.by_key[self._key]
        return before.fence

    def _abandon(self, hold: _Hold) -> None:
        """Without this, the living session would keep a lock of which no thread knows."""

        def release() -> None:
            self._register.submit(lambda lock: hold.recount(lock, 0)).add_done_callback(repeat_if_failed)

        def repeat_if_failed(answer: Future[LockState]) -> None:
            if answer.exception():
                hold.session.errands.append(release)

        self._holds.by_key.pop(self._key, None)
        release()
