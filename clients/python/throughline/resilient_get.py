"""One get: from the cache, or from the shard where the cache is slow or may be behind."""

from concurrent.futures import Future
from typing import Any

from hazelcast.future import Future as CacheFuture

from throughline.breaker import Work
from throughline.cache import Cache
from throughline.cache_try import CacheTry
from throughline.fallbacks import Route
from throughline.idle_column import FoundColumn, IdleColumn
from throughline.member_answer import Kind, MemberAnswer
from throughline.outcomes import Reading, ServedBy
from throughline.overlay import Overlay
from throughline.reads import Read
from throughline.rows import InvalidRow
from throughline.running import Running
from throughline.settings import MapSettings
from throughline.stored_values import StoredValues, unreadable
from throughline.timeouts import Timeouts


class ResilientGet[V](Running[Reading[V]]):
    """What was once read directly is read directly for one time to live."""

    def __init__(
        self,
        route: Route,
        settings: MapSettings,
        cache: Cache,
        overlay: Overlay,
        timeouts: Timeouts,
        values: StoredValues,
    ):
        super().__init__(route)
        self._settings = settings
        self._cache = cache
        self._overlay = overlay
        self._timeouts = timeouts
        self._values = values
        self._breaker = route.breaker(Work.READ)
        self._key = route.operation.key

    def start(self) -> Future[Reading[V]]:
        if self._key in self._overlay:
            self._from_the_shard(cache_asked=False, again=True)
        elif self._overlay.trusts_near_cache(self._key) and (copy := self._cache.near_copy(self._key)) is not None:
            # No member was asked, so the breaker learns nothing.
            self.succeed(copy)
        elif not self._breaker.allows():
            self._from_the_shard(cache_asked=False)
        else:
            CacheTry(self).start(self._ask_the_cache, self._timeouts)
        return self.result

    def start_directly(self) -> Future[Reading[V]]:
        self._from_the_shard(cache_asked=False)
        return self.result

    def _ask_the_cache(self) -> CacheFuture[Any]:
        token = self._overlay.owed_evict(self._key)
        if token is None:
            return self._cache.get(self._key)
        return self._cache.evict(self._key).continue_with(self._get_after_evict, token)

    def _get_after_evict(self, evict: CacheFuture[None], token: float) -> CacheFuture[Any]:
        evict.result()
        self._overlay.evicted(self._key, token)
        return self._cache.get(self._key)

    def answered(self, answer: Any) -> None:
        self._breaker.succeeded()
        self.succeed(Reading(answer, ServedBy.CACHE))

    def failed(self, error: Exception) -> None:
        if isinstance(error, InvalidRow):
            self._breaker.succeeded()
            self.fail(unreadable(self.route.operation, error))
        else:
            self.guarded(lambda: self._failed(MemberAnswer.of(error)))

    def _failed(self, answer: MemberAnswer) -> None:
        if answer.kind in (Kind.REFUSED, Kind.REFUSED_BY_THIS_MEMBER):
            self._breaker.succeeded()
            self.fail(answer.refusal())
        else:
            self.given_up()

    def given_up(self) -> None:
        self._from_the_shard(cache_asked=True)

    def answered_late(self, _: Any) -> None:
        """The shard is being asked."""

    def failed_late(self, _: Exception) -> None: ...

    def _from_the_shard(self, cache_asked: bool, again: bool = False) -> None:
        self.guarded(lambda: self._wait_for_the_shard(cache_asked, again))

    def _wait_for_the_shard(self, cache_asked: bool, again: bool) -> None:
        shard = self.route.shard
        read = Read(
            self._key,
            shard.patience(self.route.operation),
            lambda column, seconds: self.guarded(lambda: self._found(column, seconds, cache_asked, again)),
            self.fail,
        )
        waiting = shard.waiting_reads(self._settings)
        self.let_in(
            False, lambda: waiting.add(read, lambda: self.route.lane.run(lambda: shard.read(self._settings, read)))
        )

    def _found(self, found: FoundColumn | None, seconds: float, cache_asked: bool, again: bool) -> None:
        column = found.column if isinstance(found, IdleColumn) else found
        if cache_asked and seconds < self._timeouts.seconds:
            self._breaker.failed()
        if again:
            self._overlay.read_again(self._key)
        else:
            self._overlay.add(self._key)
        self._values.convert(self, column, lambda value: self.succeed(Reading(value, ServedBy.SHARD)))
        # The row of a plain map may not have got its map's max-idle time yet.
        if (isinstance(found, IdleColumn) or (self._settings.plain and found is not None)) and not cache_asked:
            self._cache.report_read(self._key)
