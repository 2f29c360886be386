"""One object's state, which each call changes exactly once (Register.java).

A caller has one batch under way for each object. It applies the waiting calls to the entry that it has last seen, and stores the outcome
with replace_if_same. Each try leaves its own number in the entry. If the caller finds one of the batch's numbers there after a failure,
that try's results stand. Otherwise the calls are applied anew. Even a call that changes nothing needs a write, because a read can come
from a fenced member, or show a commit that no standby has yet.

Batches run on a thread of their own, so a KeyboardInterrupt only ends a wait (main_thread.py). The call goes on, and later calls come after it.
"""

import math
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress

from throughline import main_thread
from throughline.errors import RefusedError, UnknownOutcomeError
from throughline.lock_caller import Caller, LocksMap
from throughline.lock_format import MAP, Entry
from throughline.member_answer import says_refused
from throughline.workers import on_new_thread

_INITIAL = str(Entry("0"))

# A slow caller would lose every race against a busy one, so it locks the key after this many. Safety does not depend on that.
_RACES_WITHOUT_LOCK = 3
_LOCK_SECONDS = 1


class Register[S]:
    """Thread-safe. A caller must not have two registers for one key, because each would overwrite the other's number."""

    def __init__(self, caller: Caller, key: str, parser: Callable[[str], S]):
        self.caller = caller
        self.key = key
        # A guess at the entry, which saves a read.
        self.last_seen: str | None = None
        self._parser = parser
        self._mutex = threading.Lock()
        self._waiting: dict[Future[S], Callable[[S], S]] = {}
        self._busy = False

    def peek(self, is_abandoned: Callable[[], bool] = lambda: False) -> S:
        """Returns a recent state, which may be out of date or not durable."""
        text = self.last_seen = self.caller.retry(self.key, self.read, is_abandoned)
        return self.parse(text)[1]

    def change(self, function: Callable[[S], S]) -> S:
        """Returns the state before the change. The function can run several times."""
        self.caller.require_usable()
        return main_thread.result_of(lambda: self.submit(function))

    def submit(self, function: Callable[[S], S]) -> Future[S]:
        answer: Future[S] = Future()
        with self._mutex:
            self._waiting[answer] = function
            if self._busy:
                return answer
        on_new_thread(self._serve, "throughline-locks")
        return answer

    def _serve(self) -> None:
        """Only this thread sets the flag, so it is never set without a worker."""
        with self._mutex:
            if self._busy:
                return
            self._busy = True
        while calls := self._take_waiting():
            try:
                for answer, state in zip(calls, _Batch(self, list(calls.values())).run()):
                    answer.set_result(state)
            except BaseException as error:  # noqa: BLE001 - The futures carry it to the callers.
                for answer in calls:
                    answer.set_exception(error)

    def _take_waiting(self) -> dict[Future[S], Callable[[S], S]]:
        with self._mutex:
            calls, self._waiting = self._waiting, {}
            self._busy = bool(calls)
            return calls

    def read(self, map: LocksMap) -> str:
        """This also creates the entry. Unlike a get, it is never answered by a Near Cache."""
        text = map.put_if_absent(self.key, _INITIAL)
        return _INITIAL if text is None else text

    def parse(self, text: str) -> tuple[Entry, S]:
        try:
            entry = Entry.parse(text)
            return entry, self._parser(entry.state)
        except ValueError as error:
            self.last_seen = None
            raise RefusedError(
                "ROW_DAMAGED",
                f"The entry {self.key!r} of the map {MAP} cannot be read. If a later release has written it, upgrade this program."
                " Otherwise restore the entry.",
            ) from error


class _Batch[S]:
    """The calls that share a write. Only its worker uses it."""

    def __init__(self, register: Register[S], functions: list[Callable[[S], S]]):
        self._register = register
        self._caller = register.caller
        self._key = register.key
        self._functions = functions
        self._answers_by_try: dict[int, list[S]] = {}
        self._guess = None if self._caller.resends_writes else register.last_seen
        # The lowest version that this batch may have written.
        self._doubtful = math.inf
        self._lost_races = 0

    def run(self) -> list[S]:
        try:
            return self._caller.retry(self._key, self._try_in_turn)
        except Exception as error:
            self._register.last_seen = None
            if self._doubtful == math.inf:
                raise
            raise UnknownOutcomeError(
                "WRITE_TIMEOUT",
                f"A call on {self._key!r} was sent, and the grid could not tell whether it has taken effect."
                " Read the object before you repeat the call.",
            ) from error

    def _try_in_turn(self, map: LocksMap) -> list[S] | None:
        if self._lost_races < _RACES_WITHOUT_LOCK:
            return self._try_once(map)
        map.lock(self._key, _LOCK_SECONDS)
        try:
            return self._try_once(map)
        finally:
            with suppress(Exception):  # The key's lock ends by itself.
                map.unlock(self._key)

    def _try_once(self, map: LocksMap) -> list[S] | None:
        text, self._guess = self._guess or self._register.read(map), None
        entry, state = self._register.parse(text)
        own = next((write for write in entry.writes if write.caller == self._caller.id), None)
        if own and own.number in self._answers_by_try:
            answers = self._answers_by_try[own.number]
            self._doubtful = min(self._doubtful, own.version)
        elif entry.may_have_forgotten(self._doubtful):
            raise LookupError("So many others have written since that the entry does not list this caller.")
        else:
            answers = []
            for function in self._functions:
                answers.append(state)
                state = function(state)
        number = self._caller.next_number()
        self._answers_by_try[number] = answers
        return answers if self._replace(map, text, entry.next(str(state), self._caller.id, number)) else None

    def _replace(self, map: LocksMap, old: str, new: Entry) -> bool:
        text, may_be_stored = str(new), True
        try:
            may_be_stored = stored = map.replace_if_same(self._key, old, text)
            self._register.last_seen = text if stored else None
            self._lost_races += not stored
            return stored
        except Exception as error:
            may_be_stored = not says_refused(error)
            raise
        finally:
            if may_be_stored or self._caller.resends_writes:
                self._doubtful = min(self._doubtful, new.version)
