"""The shards that a client has open, and the one that it asks for each row. Both follow the routes (docs/internals/moves.md)."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, replace

from throughline.clock import ClockSpread, ShardClock
from throughline.errors import SettingsError
from throughline.lane import Lanes
from throughline.routes import KnownRoutes, Placement
from throughline.routes_watch import RoutesWatch
from throughline.settings import MapSettings, Settings
from throughline.shard import DirectShard


@dataclass(frozen=True)
class _View:
    routes: Placement
    shards: dict[str, DirectShard]
    since: float


class ClientShards:
    """The routes may be out of date, because each statement checks that its shard serves the row. Thread-safe.

    Attributes:
        enabled: is set once any shard has shown that "shards enable" has run.
        lanes: those of each shard. A removed shard keeps them for latecomers.
    """

    def __init__(self, settings: Settings, first: Placement):
        self._settings = settings
        self._lock = threading.RLock()
        self._known = KnownRoutes()
        self.enabled = threading.Event()
        self._watches: dict[DirectShard, RoutesWatch] = {}
        self._listeners: list[Callable[[list[DirectShard]], None]] = []
        self._following = True
        self._view = _View(first, {}, 0)
        self.lanes: dict[str, Lanes] = {}
        with self._lock:
            # The first routes may have come from their deciding shard, so they do not count as durable yet.
            self._follow(self._known.hear(first.decided_by, first), ShardClock())

    @property
    def by_name(self) -> dict[str, DirectShard]:
        """The result never changes."""
        return self._view.shards

    def of(self, map: MapSettings, partition: int) -> DirectShard:
        view = self._view
        name = map.user_table.shard if map.user_table else view.routes.owners[partition]
        if name not in view.shards:
            raise SettingsError(f"{self._settings.file} puts map '{map.name}' on {name}, which has been removed from the grid.")
        return view.shards[name]

    def on_change(self, listener: Callable[[list[DirectShard]], None]) -> None:
        """Gives the listener the shards, now and after each change of the routes. It must not block."""
        with self._lock:
            self._listeners.append(listener)
            listener(list(self.by_name.values()))

    def refresh(self) -> None:
        """Asks all shards for their routes, now and from now on. It does not wait for their answers."""
        with self._lock:
            self.enabled.set()
            for watch in self._watches.values():
                watch.wake()

    def last_move_of(self, shard: str) -> int:
        with self._lock:
            return self._known.last_move_of(shard)

    def spread_around(self, clock: ShardClock, first_sent: int) -> ClockSpread:
        """Takes when an operation's first copy was sent, on the given clock."""
        view = self._view
        spread = ClockSpread()
        for name in view.routes.changed_in:
            spread = spread.including(view.shards[name].clock.ahead_of(clock), first_sent - clock.at(view.since))
        return spread

    def _hear(self, shard: DirectShard, found: Placement) -> None:
        with self._lock:
            newest = self._known.hear(shard.name, found)
            if not self._following or newest == self._view.routes:
                return
            before = set(self._watches)
            self._follow(newest, shard.clock)
            former = before.difference(self._watches)
        for each in former:
            each.retire()

    def _follow(self, routes: Placement, clock: ShardClock) -> None:
        """The clock stands in for those of new shards until they are connected."""
        settings = replace(self._settings, shards=routes.shards_for(self._settings))
        shards = {}
        for name, hosts in settings.shards.items():
            known = self.by_name.get(name)
            shards[name] = known if known and known.hosts == hosts else DirectShard(settings, name, self, clock)
            if name not in self.lanes:
                self.lanes[name] = Lanes(name, settings)
        self._view = _View(routes, shards, time.monotonic())
        self._watches = {shard: self._watches.get(shard) or RoutesWatch(shard, self.enabled, self._hear) for shard in shards.values()}
        for listener in self._listeners:
            listener(list(shards.values()))
        if routes.version:
            self.refresh()

    def close_lanes(self) -> None:
        """What is under way ends first, and can still follow a move to a new shard."""
        closed: set[Lanes] = set()
        while self._following:
            with self._lock:
                lanes = set(self.lanes.values()) - closed
                self._following = bool(lanes)
            for lane in lanes:
                lane.close()
            closed |= lanes
        for shard in self.by_name.values():
            shard.held_failures.await_all(self._settings.direct_timeout)

    def close(self) -> None:
        self.close_lanes()
        for shard, watch in self._watches.items():
            shard.close()
            watch.await_end(self._settings.socket_timeout)
