"""Finishes the calls that a shard has turned back because their map has interceptors, which only members can run."""

from collections.abc import Callable
from concurrent.futures import Future
from itertools import count
from typing import Any

from hazelcast.future import Future as CacheFuture

from throughline.attempt import AttemptEnvelope, SentAttempt
from throughline.cache import Cache
from throughline.cache_try import CacheTry
from throughline.conversions import Conversions
from throughline.copies import DirectWrite
from throughline.errors import RefusedError, UnknownOutcomeError
from throughline.failures import Patience
from throughline.fallbacks import Route
from throughline.invalidations import Invalidations
from throughline.member_answer import Kind, MemberAnswer
from throughline.notices import unknown
from throughline.outcomes import Decision, Reading, ServedBy
from throughline.running import INTERCEPTED, Running
from throughline.timeouts import Timeouts

# Other writers can meet a condition just after it has failed, but hardly so many times in a row.
_TRIES = 30


class ThroughMembers:
    """Thread-safe."""

    def __init__(self, cache: Cache, conversions: Conversions, invalidations: Invalidations, timeouts: Timeouts):
        self._cache = cache
        self._conversions = conversions
        self._invalidations = invalidations
        self._timeouts = timeouts

    def get(self, route: Route) -> Future[Reading[Any]]:
        def ask() -> CacheFuture[Any]:
            return self._cache.get(route.operation.key).continue_with(lambda got: Reading(got.result(), ServedBy.CACHE))

        call: _MemberCall[Reading[Any]] = _MemberCall(route, self._timeouts)
        return call.start(ask)

    def put(self, route: Route, write: DirectWrite, value: Any) -> Future[ServedBy]:
        """Takes the value as the cache has it."""
        call = _MemberWrite(route, self._timeouts, write, self._invalidations, ServedBy.CACHE)

        def ask() -> CacheFuture[Any]:
            written = self._cache.set(route.operation.key, call.envelope(value), write.ttl_millis)
            return written.continue_with(lambda done: done.result() or ServedBy.CACHE)

        return call.start(ask)

    def decide(self, route: Route, write: DirectWrite) -> Future[Decision[Any]]:
        applied: Decision[Any] = Decision(True, None)
        call = _MemberWrite(route, self._timeouts, write, self._invalidations, applied)
        key, cached = route.operation.key, self._conversions.values.cached
        tries = count(1)

        def send(previous: CacheFuture[Any]) -> CacheFuture[Any]:
            previous.result()
            assert write.value is not None
            expected = None if write.expected is None else cached(write.expected)
            written = self._cache.set_if(key, expected, call.envelope(cached(write.value)), write.ttl_millis)
            return written.continue_with(lambda done: applied if done.result() else self._cache.get(key).continue_with(unmet))

        def unmet(current: CacheFuture[Any]) -> Decision[Any] | CacheFuture[Any]:
            # Hazelcast's put_if_absent returns the stored form, and its replace compares with that.
            if current.result() != self._conversions.from_column(write.expected):
                return Decision(False, current.result())
            if next(tries) < _TRIES:
                return send(current)
            what = "the key reads as the expected value, but Hazelcast compares with the form that the interceptor has stored"
            raise route.operation.refused(INTERCEPTED, what, "Use an entry processor.")

        # The row must decide, because memory may not have heard of a direct remove.
        return call.start(lambda: self._cache.evict(key).continue_with(send))


class _MemberCall[R](Running[R]):
    def __init__(self, route: Route, timeouts: Timeouts):
        super().__init__(route)
        self._timeouts = timeouts
        self._member_said: MemberAnswer | None = None

    def start(self, ask: Callable[[], CacheFuture[Any]]) -> Future[R]:
        self._begin()
        CacheTry(self).start(ask, self._timeouts)
        return self.result

    def answered(self, answer: Any) -> None:
        self.succeed(answer)

    def failed(self, error: Exception) -> None:
        answer = self._member_said = MemberAnswer.of(error)
        if answer.kind is Kind.REFUSED:
            self.fail(answer.refusal())
        elif answer.kind is Kind.ALTERED:
            self.fail(UnknownOutcomeError(answer.code, answer.story))
        elif answer.kind is Kind.REFUSED_BY_THIS_MEMBER:
            self._settle(answer.refusal())
        else:
            self._settle(self._refusal("failed with " + str(error).partition("\n")[0]))

    def given_up(self) -> None:
        self._settle(self._refusal(f"did not answer within {self._timeouts.seconds * 1000:.0f} ms"))

    def answered_late(self, _: Any) -> None: ...

    def failed_late(self, _: Exception) -> None: ...

    def _refusal(self, what: str) -> RefusedError:
        return self.route.operation.refused(
            INTERCEPTED,
            f"the map has an interceptor, which only members can run, and the key's member {what}",
            "Try again when the key's member is well (docs/guides/interceptors.md).",
        )

    def _begin(self) -> None: ...

    def _settle(self, refusal: RefusedError) -> None:
        self.fail(refusal)


class _MemberWrite[R](_MemberCall[R]):
    """A new attempt with a long deadline. If it fails, the shard seals it out and says whether the row has taken it."""

    _attempt: SentAttempt

    def __init__(self, route: Route, timeouts: Timeouts, write: DirectWrite, invalidations: Invalidations, written: R):
        super().__init__(route, timeouts)
        self._write = write
        self._invalidations = invalidations
        self._written = written

    def envelope(self, value: Any) -> AttemptEnvelope:
        return AttemptEnvelope(self._attempt.attempt, value)

    def _begin(self) -> None:
        self._attempt = self.route.shard.attempt(self._write.id, self._timeouts.seconds)

    def _settle(self, refusal: RefusedError) -> None:
        self.sending.may_arrive_until(self.route.shard.last_arrival_of(self._attempt))
        self.on_lane(True, lambda patience: self._at_the_shard(patience, refusal))

    def evict(self) -> None:
        self._invalidations.of(self.route.operation.key, unknown(self._write))

    def _at_the_shard(self, patience: Patience, refusal: RefusedError) -> None:
        try:
            applied = self.route.shard.write(self._write, self._attempt, self.sending, patience).applied
        except RefusedError:
            applied = False
        except UnknownOutcomeError as unknown:
            self.fail(self._member_said.kept_through(unknown) if self._member_said else unknown)
            return
        finally:
            self._invalidations.of(self.route.operation.key)
        if not applied:
            raise refusal
        self.succeed(self._written)
