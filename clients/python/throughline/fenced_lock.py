"""A stored lock (StoredLock.java).

The entry decides who holds it, and each call of a holder checks that entry. A lock whose session has ended counts as free.

Only one waiting thread of a caller polls. A caller hands the lock to its next thread faster than others poll. So a caller that has waited
for long marks the lock as wanted, and the holder's caller then pauses.
"""

import logging
import math
import threading
import time
from collections.abc import Callable
from concurrent.futures import Future
from dataclasses import dataclass
from functools import partial
from typing import Final

from hazelcast.errors import (
    IllegalMonitorStateError,
    LockAcquireLimitReachedError,
    LockOwnershipLostError,
)

from throughline import main_thread
from throughline.errors import RefusedError
from throughline.lock_caller import RESTORED, Session
from throughline.lock_format import LockState
from throughline.lock_register import Register

_LONG_WAIT_SECONDS = 0.25
_LONGEST_PAUSE_SECONDS = 0.05
_FOR_EVER = threading.TIMEOUT_MAX / 2

# How long after its time a wait still accepts the grid's answer. This outlasts the replacement of a frozen member.
_GRACE_SECONDS = 5
_NO_ANSWER = "try_lock has not taken %r, because the grid had not answered %d s after its time. The lock may be free."

_log = logging.getLogger("throughline")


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


# The locks that each thread believes it holds. A thread's ident would not do, because a later thread can get the same one.
Holds = dict[tuple[str, threading.Thread], _Hold]


class _Wait:
    """One call's wait for a lock, whose work may run on another thread.

    Attributes:
        requested: the hold that the work has asked for. The caller sets `abandoned` before it looks, and the work looks at that
            after it has set this. So a hold that nobody will take is either released or never granted.
    """

    def __init__(self, seconds: float):
        self.seconds = seconds
        self.deadline = time.monotonic() + seconds
        self.abandoned = False
        self.requested: _Hold | None = None

    def is_abandoned(self) -> bool:
        return self.abandoned

    def run(self, work: Callable[[], int]) -> int:
        """Raises NoOutcome if the grid has not answered soon after the time."""
        return main_thread.blocking(work) if self.seconds == _FOR_EVER else main_thread.aside(work).take(self.seconds + _GRACE_SECONDS)


class FencedLock:
    """A reentrant lock that gives each holder a higher fence: ``with lock as fence:``. Thread-safe.

    It belongs to a thread, so it does not keep the tasks of one event loop apart. A holder's next call raises LockOwnershipLostError
    if its session has ended.
    """

    INVALID_FENCE: Final = 0

    def __init__(self, name: str, register: Register[LockState], holds: Holds):
        self._name = name
        self._register = register
        self._caller = register.caller
        self._key = register.key
        self._holds = holds
        self._polling = threading.Lock()
        self._released = threading.Event()
        self._others_turn_until = -math.inf

    def lock(self) -> int:
        """Waits for the lock, and returns its fence. Raises LockAcquireLimitReachedError."""
        if fence := self.try_lock(math.inf):
            return fence
        raise LockAcquireLimitReachedError(f"This thread has reached the lock-acquire-limit of {self._key!r}.")

    def try_lock(self, timeout: float = 0) -> int:
        """Returns the fence, or 0 if it has not got the lock in `timeout` seconds. It takes up to 5 s more if the grid does not answer."""
        wait, owner, hold = _Wait(min(max(0, timeout), _FOR_EVER)), self._owner(), self._hold()
        count = hold.count if hold else 0
        try:
            if hold:
                return self._enter_again(hold, wait)
            fence = wait.run(lambda: self._poll(wait))
            if fence and wait.requested:
                self._holds[owner] = wait.requested
            return fence
        except BaseException as error:
            wait.abandoned = True
            if hold:
                hold.count = count  # The holder's next call corrects the stored count.
            elif requested := wait.requested:
                self._abandon(requested)
            if not isinstance(error, main_thread.NoOutcome):
                raise
        main_thread.hand_over(partial(_log.warning, _NO_ANSWER, self._key, _GRACE_SECONDS))
        return self.INVALID_FENCE

    def unlock(self) -> None:
        """Raises IllegalMonitorStateError unless this thread holds the lock. A failed call counts too, so do not repeat it."""
        hold = self._hold()
        if hold is None:
            raise IllegalMonitorStateError(f"This thread does not hold {self._key!r}.")
        try:
            hold.count -= 1
            self._confirm(hold)
        except BaseException:
            if hold.count == 0:
                self._abandon(hold)
            raise

    def is_locked(self) -> bool:
        return self.get_lock_count() > 0

    def is_locked_by_current_thread(self) -> bool:
        hold = self._hold()
        return hold is not None and self._confirm(hold) != self.INVALID_FENCE

    def get_lock_count(self) -> int:
        """Returns how often the holder has entered the lock, whoever that is."""
        if self.is_locked_by_current_thread():
            return self._holds[self._owner()].count
        ended = main_thread.blocking(lambda: self._ended_session_of(self._register.peek()))
        return self._register.change(lambda lock: lock.without(ended)).without(ended).count

    def destroy(self) -> None:
        """Frees the lock if this thread holds it, or one of this process that has ended. The entry stays, so that later fences are higher."""
        self._caller.require_usable()
        holds = list(self._holds.items())  # First, or a thread that has just started would count as ended.
        others = set(threading.enumerate()) - {threading.current_thread()}
        for owner, hold in holds:
            if owner[0] == self._key and owner[1] not in others:
                try:
                    self._holds.pop(owner, None)
                    self._register.change(partial(hold.recount, count=0))
                except BaseException:
                    self._abandon(hold)
                    raise

    def __enter__(self) -> int:
        return self.lock()

    def __exit__(self, kind: object, error: BaseException | None, trace: object) -> None:
        # If the block has reported the loss of the lock, an IllegalMonitorStateError must not hide that.
        # Nor must a refusal hide the SystemExit of a signal handler that has closed the locks.
        if error is None or (self._owner() in self._holds and self._caller.is_open()):
            self.unlock()

    def _owner(self) -> tuple[str, threading.Thread]:
        return self._key, threading.current_thread()

    def _hold(self) -> _Hold | None:
        self._caller.require_usable()
        return self._holds.get(self._owner())

    def _enter_again(self, hold: _Hold, wait: _Wait) -> int:
        limit = wait.run(lambda: self._caller.retry(self._key, lambda _: self._caller.acquire_limit(self._name), wait.is_abandoned))
        allowed = limit == 0 or hold.count < limit
        count = hold.count + allowed
        fence = self._noted(hold, count, wait.run(lambda: self._store_count(hold, count)))
        return fence if allowed else self.INVALID_FENCE

    def _poll(self, wait: _Wait) -> int:
        # After a timeout here, the poll makes just its last try.
        is_first = self._polling.acquire(timeout=wait.seconds)
        try:
            calm_until, pause = time.monotonic() + _LONG_WAIT_SECONDS, 0.001
            while not wait.abandoned:
                self._released.clear()
                seen = self._register.peek(wait.is_abandoned)
                ended = self._ended_session_of(seen, wait.is_abandoned)
                now = time.monotonic()
                urgent = calm_until <= now < wait.deadline and not seen.wanted and not seen.session.startswith(self._caller.id)
                if now >= wait.deadline or (urgent if seen.without(ended).session else now >= self._others_turn_until):
                    fence = self._request(wait, ended, urgent)
                    if fence or now >= wait.deadline:
                        return fence
                pause = min(2 * pause, _LONGEST_PAUSE_SECONDS)
                self._released.wait(min(pause, wait.deadline - time.monotonic()))
            return self.INVALID_FENCE
        finally:
            if is_first:
                self._polling.release()

    def _ended_session_of(self, lock: LockState, is_abandoned: Callable[[], bool] = lambda: False) -> str:
        """Returns an empty text if the lock is free or its holder is alive."""
        return "" if not lock.session or self._caller.session_exists(lock.session, is_abandoned) else lock.session

    def _request(self, wait: _Wait, ended_session: str, urgent: bool) -> int:
        hold = wait.requested = _Hold(self._caller.session(), self._caller.next_number())

        def requested(lock: LockState) -> LockState:
            return lock if wait.abandoned else lock.without(ended_session).requested_by(hold.session.id, hold.id, urgent)

        try:
            after = requested(self._register.change(requested))
        except RefusedError as refusal:
            if RESTORED in str(refusal):
                wait.requested = None
            raise
        if hold.owns(after) and hold.session.is_alive():
            return after.fence
        if not wait.abandoned:  # Otherwise an earlier copy of the request may have been granted.
            wait.requested = None
        return self.INVALID_FENCE

    def _confirm(self, hold: _Hold) -> int:
        """Stores the holder's count, and returns its fence."""
        count = hold.count
        return self._noted(hold, count, main_thread.blocking(lambda: self._store_count(hold, count)))

    def _store_count(self, hold: _Hold, count: int) -> int:
        """Returns 0 if the lock is lost. Any thread may call this."""

        def recounted(lock: LockState) -> LockState:
            if count == 0 and lock.wanted:
                self._others_turn_until = time.monotonic() + 2 * _LONGEST_PAUSE_SECONDS
            return hold.recount(lock, count)

        if not hold.session.is_alive() or not hold.owns(before := self._register.change(recounted)):
            return self.INVALID_FENCE
        if count == 0:
            self._released.set()
        return before.fence

    def _noted(self, hold: _Hold, count: int, fence: int) -> int:
        if not fence or count == 0:
            del self._holds[self._owner()]
        if not fence:
            raise LockOwnershipLostError(f"This thread has lost {self._key!r}, because its session has ended. Others may have held the lock since.")
        hold.count = count
        return fence

    def _abandon(self, hold: _Hold) -> None:
        """Without this, the living session would keep a lock of which no thread knows."""

        def release() -> None:
            self._register.submit(lambda lock: hold.recount(lock, 0)).add_done_callback(repeat_if_failed)

        def repeat_if_failed(answer: Future[LockState]) -> None:
            if answer.exception():
                hold.session.errands.append(release)

        if self._holds.get(self._owner()) is hold:
            del self._holds[self._owner()]
        main_thread.hand_over(release)
