"""One operation on its way to a result."""

import time
from collections.abc import Callable
from concurrent.futures import Future, InvalidStateError
from contextlib import suppress

from throughline.errors import RefusedError, ThroughlineError, UnknownOutcomeError
from throughline.fallbacks import Route
from throughline.futures import start_for
from throughline.lane import LaneClosed, LaneFull
from throughline.failures import Patience, RunAgain
from throughline.sending import Sending

INTERCEPTED = "MAP_INTERCEPTED"


class Running[R]:
    """Whatever goes wrong in a step of it ends it: no caller waits for ever.

    Attributes:
        if_intercepted: begins the call that gives the result if the map's interceptors keep this one from the shard. Set it before the start.
    """

    if_intercepted: Callable[[], Future[R]] | None = None
    _was_intercepted = False

    def __init__(self, route: Route):
        self.route = route
        self.sending = Sending()
        self.result: Future[R] = Future()
        # So that nobody can cancel it: what was sent goes on.
        self.result.set_running_or_notify_cancel()

    def on_lane(self, attempted: bool, work: Callable[[Patience], None]) -> None:
        """Runs it on the shard's lane, where it may block."""
        patience = self.route.shard.patience(self.route.operation)
        patience.others_wait = True
        self.let_in(attempted, lambda: self.route.lane.run(lambda: self.guarded(lambda: work(patience)), attempted))

    def let_in(self, attempted: bool, enter: Callable[[], object]) -> None:
        """Fails where the shard's lane has no place."""
        try:
            enter()
        except LaneFull as full:
            self.fail(self._unsent(attempted, "OVERLOADED", str(full), "Slow down and try again."))
        except LaneClosed as closed:
            self.fail(self._unsent(attempted, "CLIENT_CLOSED", str(closed), "Open another."))

    def _unsent(self, attempted: bool, code: str, what: str, way_out: str) -> ThroughlineError:
        operation = self.route.operation
        if attempted:
            return operation.unknown(code, f"the cache gave no answer, and {what}", way_out)
        return operation.refused(code, what, way_out)

    def guarded(self, step: Callable[[], None]) -> None:
        try:
            step()
        except RunAgain:
            raise
        except BaseException as error:
            self.fail(error)

    def succeed(self, result: R) -> None:
        # One of them wins where the cache and the shard answer at once.
        with suppress(InvalidStateError):
            self.result.set_result(result)

    def fail(self, error: BaseException) -> None:
        if self.if_intercepted and isinstance(error, RefusedError) and error.code == INTERCEPTED:
            if not self._was_intercepted:
                self._was_intercepted = True
                start_for(self.result, self.if_intercepted)
            return
        # The caller may write the key again as soon as it hears of the failure, so no copy may arrive after that.
        if self.sending.last_arrival > time.monotonic() and not isinstance(error, RefusedError):
            self.route.shard.held_failures.report_at(self.sending.last_arrival, lambda: self.fail(error))
            return
        # A copy may have arrived since the key's first eviction. The caller must get its error even if this one fails.
        with suppress(Exception):
            if isinstance(error, UnknownOutcomeError):
                self.evict()
        with suppress(InvalidStateError):
            self.result.set_exception(error)

    def evict(self) -> None:
        """A write overrides this to tell the cache and the listeners that its row may have changed."""
