"""Writes: those that the shard decides in any case, and puts, which the cache is asked for first."""

from collections.abc import Callable
from concurrent.futures import Future
from dataclasses import replace
from typing import Any

from throughline.attempt import Attempt, AttemptEnvelope, SentAttempt
from throughline.breaker import Breaker, Work
from throughline.cache import Cache
from throughline.cache_try import CacheTry
from throughline.copies import Copies, DirectWrite
from throughline.errors import UnknownOutcomeError
from throughline.fallbacks import Route
from throughline.invalidations import Invalidations
from throughline.key_order import Turn
from throughline.loop_lag import LOOP_LAG
from throughline.member_answer import Kind, MemberAnswer
from throughline.notices import applied, unknown
from throughline.outcomes import ServedBy
from throughline.overlay import Overlay
from throughline.pending_write import PendingWrite
from throughline.running import Running
from throughline.failures import Patience, RunAgain
from throughline.shard import Stopwatch
from throughline.stored_values import StoredValues
from throughline.timeouts import Timeouts
from throughline.write_queues import WriteQueues


class _ShardFirst[R](Running[R]):
    """The cache is told after the shard. While it answers in time, every client sees the outcome as soon as this one does."""

    turn: Turn

    def __init__(self, route: Route, timeouts: Timeouts):
        super().__init__(route)
        self._timeouts = timeouts

    def _succeed_when(self, told: Future[None], result: R, round_trip: float) -> None:
        breaker = self.route.breaker(Work.WRITE)
        if self.turn.asks_member is False or not breaker.allows():
            self.succeed(result)
            return
        CacheTry(_Told(self, breaker, result, round_trip < self._timeouts.seconds)).start(lambda: told, self._timeouts)


class ShardWrite(_ShardFirst[ServedBy]):
    """A remove, whose tombstone the cache cannot write, or a put whose caller has chosen the shard."""

    awaits_eviction = True

    def start(self, write: DirectWrite, queues: WriteQueues, turn: Turn) -> Future[ServedBy]:
        self.turn = turn
        self._write = write
        self._invalidations = queues.invalidations
        pending = PendingWrite(write, Copies(None), self.sending, self.route.shard.patience(self.route.operation), self)
        self.let_in(False, lambda: queues.add(pending))
        return self.result

    def evict(self) -> None:
        self._invalidations.of(self.route.operation.key, unknown(self._write))

    def written(self, round_trip: float, told: Future[None]) -> None:
        self.guarded(lambda: self._succeed_when(told, ServedBy.SHARD, round_trip))

    def not_written(self, error: BaseException) -> None:
        self.fail(error)


class ResilientDecision[R](_ShardFirst[R]):
    """An operation with a condition. The shard decides, because what the cache holds may be behind."""

    def __init__(
        self,
        route: Route,
        write: DirectWrite,
        overlay: Overlay,
        invalidations: Invalidations,
        timeouts: Timeouts,
        values: StoredValues,
        result: Callable[[bool, Any], R],
    ):
        """The result is made of whether the write was applied, and of the value that stood in its way."""
        super().__init__(route, timeouts)
        self._write = write
        self._overlay = overlay
        self._invalidations = invalidations
        self._values = values
        self._of = result

    def start(self, turn: Turn) -> Future[R]:
        self.turn = turn
        self.on_lane(False, self._at_the_shard)
        return self.result

    def evict(self) -> None:
        self._invalidations.of(self.route.operation.key, unknown(self._write))

    def _at_the_shard(self, patience: Patience) -> None:
        key = self.route.operation.key
        stopwatch = Stopwatch()
        try:
            outcome = self.route.shard.write(self._write, None, self.sending, patience)
        except RunAgain:
            raise
        except Exception:
            self._invalidations.of(key)
            raise
        if outcome.applied:
            told = self._invalidations.of(key, applied(self._write, self.sending.had_entry))
            self._succeed_when(told, self._of(True, None), stopwatch.seconds)
        else:
            self._overlay.add(key)
            self._values.convert(self, outcome.column, lambda current: self.succeed(self._of(False, current)))


class _Told:
    def __init__[R](self, decision: _ShardFirst[R], breaker: Breaker, result: R, shard_was_quick: bool):
        self._decision = decision
        self._breaker = breaker
        self._result = result
        self._shard_was_quick = shard_was_quick

    def answered(self, _: Any) -> None:
        self._breaker.succeeded()
        self._decision.succeed(self._result)

    def failed(self, _: Exception) -> None:
        self._decision.succeed(self._result)

    def given_up(self) -> None:
        self._decision.turn.member_was_slow = True
        # Where the shard is slow, every member is.
        if self._shard_was_quick:
            self._breaker.failed()
        self._decision.succeed(self._result)

    def answered_late(self, _: Any) -> None: ...

    def failed_late(self, _: Exception) -> None: ...


class ResilientPut(Running[ServedBy]):
    """An attempt through the cache, and a fallback to the shard if that is slow.

    Both are the same operation, by its id, so the row takes it once, whichever comes first. The cache decides until the
    fallback begins, and again if it answers before anything of the fallback was sent; from there on the shard decides.
    If the shard is out of reach, the caller gets the member's refusal and not the outage.
    """

    awaits_eviction = False
    _turn: Turn

    def __init__(
        self, route: Route, write: DirectWrite, cache: Cache, invalidations: Invalidations, timeouts: Timeouts, queues: WriteQueues
    ):
        super().__init__(route)
        self._write = write
        self._cache = cache
        self._invalidations = invalidations
        self._timeouts = timeouts
        self._breaker = route.breaker(Work.WRITE)
        self._attempt: SentAttempt | None = None
        self._attempt_refused = False
        self._member_said: MemberAnswer | None = None
        self._queues = queues
        self._member_was_slow = False

    def start(self, value: Any, turn: Turn) -> Future[ServedBy]:
        """Takes the value as the cache has it."""
        self._turn = turn
        if turn.asks_member is None:
            # While the fallbacks of earlier attempts overflow, another attempt would probably end as unknown. So the lane refuses the put.
            turn.asks_member = not self.route.lane.overflows and self._breaker.allows()
        if turn.asks_member:
            if turn.attempt is None:
                self._attempt = turn.attempt = self.route.shard.attempt(self._write.id, self._timeouts.seconds)
            else:
                self._attempt = replace(turn.attempt, attempt=Attempt(turn.attempt.attempt.deadline, self._write.id))
            envelope = AttemptEnvelope(self._attempt.attempt, value)
            key, ttl_millis = self.route.operation.key, self._write.ttl_millis
            CacheTry(self).start(lambda: self._cache.set(key, envelope, ttl_millis), self._timeouts)
        else:
            self._fall_back(None)
        return self.result

    def answered(self, _: Any) -> None:
        self._breaker.succeeded()
        self.succeed(ServedBy.CACHE)

    def failed(self, error: Exception) -> None:
        self.guarded(lambda: self._failed(MemberAnswer.of(error)))

    def _failed(self, answer: MemberAnswer) -> None:
        self._member_said = answer
        if self._refused(answer):
            self._breaker.succeeded()
            self.fail(answer.refusal())
        elif answer.kind is Kind.WRITTEN:
            self._breaker.succeeded()
            self._written_at_the_shard()
        elif answer.kind is Kind.LATE:
            self._breaker.succeeded()
            self._fall_back(self._attempt)
        elif answer.kind is Kind.LOCKED:
            self._breaker.succeeded()
            self._fall_back(None if self.route.owner_is_the_same() else self._attempt)
        elif answer.kind is Kind.ALTERED:
            self._breaker.succeeded()
            self.fail(UnknownOutcomeError(answer.code, answer.story))
        elif answer.kind is Kind.AHEAD:
            self._breaker.succeeded()
            self._fall_back(None)
        else:
            self._fall_back(self._attempt, member_was_slow=True)

    def _refused(self, answer: MemberAnswer) -> bool:
        if answer.kind is Kind.REFUSED_BY_THIS_MEMBER:
            return self.route.owner_is_the_same()
        return answer.kind is Kind.REFUSED

    def given_up(self) -> None:
        self._turn.member_was_slow = True
        self._fall_back(self._attempt, member_was_slow=True)

    def answered_late(self, _: Any) -> None:
        if self.sending.call_off():
            self.succeed(ServedBy.CACHE)

    def failed_late(self, error: Exception) -> None:
        answer = self._member_said = MemberAnswer.of(error)
        self._attempt_refused = self._refused(answer)
        if self._attempt_refused and answer.is_lasting and self.sending.call_off():
            self.fail(answer.refusal())

    def _fall_back(self, attempt: SentAttempt | None, member_was_slow: bool = False) -> None:
        """Takes what the cache was asked, where that may arrive at the row at any time."""
        if member_was_slow and LOOP_LAG.is_high:
            # Every shard seems slow to a process that is short of processor time, and that process can least afford to send puts twice.
            self._breaker.failed()
        else:
            self._member_was_slow = member_was_slow
        shard, attempted = self.route.shard, attempt is not None
        if attempt:
            self.sending.may_arrive_until(shard.last_arrival_of(attempt))
        pending = PendingWrite(self._write, Copies(attempt).on(shard.clock), self.sending, shard.patience(self.route.operation), self)
        self.guarded(lambda: self.let_in(attempted, lambda: self._queues.add(pending, attempted)))

    def written(self, round_trip: float, told: Future[None]) -> None:
        if self._member_was_slow and round_trip < self._timeouts.seconds:
            self._breaker.failed()
        self.succeed(ServedBy.SHARD)

    def evict(self) -> None:
        self._invalidations.of(self.route.operation.key, unknown(self._write))

    def _written_at_the_shard(self) -> None:
        self._invalidations.of(self.route.operation.key, applied(self._write, had_entry=True))
        self.succeed(ServedBy.SHARD)

    def not_written(self, error: BaseException) -> None:
        answer = self._member_said
        if answer is None:
            self.fail(error)
        elif self._attempt_refused and self.sending.call_off():
            # Where the shard was never reached and the member has refused as well, nothing is in doubt.
            self.fail(answer.refusal())
        else:
            self.fail(answer.kept_through(error))
