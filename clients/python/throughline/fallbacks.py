"""What the maps of one client share, and where each operation goes."""

import os
import sys
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from uuid import UUID

from hazelcast.partition import PartitionService

from throughline import main_thread
from throughline.admission import Admission
from throughline.breaker import Breaker, Breakers, Work
from throughline.client_shards import ClientShards
from throughline.errors import RefusedError
from throughline.invalidations import SWEEP_SECONDS, Invalidations, finish_evictions
from throughline.key_order import KeyOrder
from throughline.lane import Lane, connections_for_writes
from throughline.operation import Operation, Verb
from throughline.overlay import Overlay
from throughline.rights_watch import RightsWatch
from throughline.routes import Placement
from throughline.rows import Key, KeyType
from throughline.settings import MapSettings, Settings
from throughline.shard import DirectShard
from throughline.side_by_side import Pace
from throughline.timeouts import Timeouts
from throughline.timings import Timings
from throughline.waiting_writes import WaitingWrites

# Of one call, at one shard.
_AT_ONCE = 64


@dataclass(frozen=True)
class Route:
    """Where an operation goes."""

    operation: Operation
    shard: DirectShard
    lane: Lane
    breakers: Breakers
    partitions: PartitionService
    member: UUID | None

    def breaker(self, work: Work) -> Breaker:
        return self.breakers.of(self.member, self.shard.name, work)

    def owner_is_the_same(self) -> bool:
        """Else another member may have been asked before the one that has answered."""
        return self.member is not None and self.member == self.partitions.get_partition_owner(self.operation.partition)


class Fallbacks:
    """Thread-safe."""

    def __init__(
        self,
        settings: Settings,
        partitions: PartitionService,
        routes: Placement,
        reaches_members: Callable[[], bool] = lambda: True,
    ):
        self.settings = settings
        self.timeouts = Timeouts(settings.cache_timeout)
        # For the calls that no shard can serve. A shard refuses a deadline that is further ahead than the skew.
        self.patience_with_members = Timeouts(min(settings.direct_timeout, settings.max_clock_skew / 2))
        self.sweeps = Timeouts(SWEEP_SECONDS)
        # Half of a lane's queue is left to others.
        most = connections_for_writes(settings) + settings.queue_limit // 2
        self.pace = Pace(min(_AT_ONCE, most), settings.direct_timeout)
        # One batch is under way while the next one waits.
        self.pace_of_batches = Pace(min(2 * settings.write_batch_limit, most), settings.direct_timeout)
        self._partitions = partitions
        self.placement = ClientShards(settings, routes)
        self.rights = RightsWatch(self.placement, reaches_members)
        self.lanes = self.placement.lanes
        self.breakers = Breakers(time.monotonic)
        self.overlays: list[Overlay] = []
        self.order = KeyOrder()
        self.waiting_writes = WaitingWrites(settings.write_queue_limit)
        self.admission = Admission(settings.queue_limit)
        self.invalidations: list[Invalidations] = []
        self.timings = Timings()
        self._process = os.getpid()
        self._closed = False

    @property
    def shards(self) -> Mapping[str, DirectShard]:
        """Those that the grid has now."""
        return self.placement.by_name

    def route(self, verb: Verb, map: MapSettings, key: Key) -> Route:
        """Raises RefusedError where this client can do nothing any more."""
        partition = self._partitions.get_partition_id(KeyType.of(map).cached(key))
        shard = self.placement.of(map, partition)
        operation = Operation(verb, map.name, key, partition, shard.name)
        self.refuse_if_closed(operation.refused)
        self.rights.require(map, operation)
        lanes = self.lanes[shard.name]
        return Route(
            operation,
            shard,
            lanes.reads if verb is Verb.LOAD else lanes.writes,
            self.breakers,
            self._partitions,
            self._partitions.get_partition_owner(partition),
        )

    def refuse_if_closed(self, refusal: Callable[[str, str, str], RefusedError]) -> None:
        """Takes what makes the error of a code, what happened and the way out."""
        if self._closed:
            raise refusal("CLIENT_CLOSED", "this client has been closed", "Open another.")
        if sys.is_finalizing():
            raise refusal("CLIENT_CLOSED", "Python is exiting, and has stopped this client's threads", "Use atexit instead of __del__.")

    @property
    def is_forked(self) -> bool:
        return os.getpid() != self._process

    def refuse_if_forked(self) -> None:
        """Call this first. A forked process shares its parent's connections, and may have inherited any lock taken."""
        if self.is_forked:
            raise RefusedError(
                "CLIENT_CLOSED",
                f"This client was opened by process {self._process}, from which this one was forked. Nothing was sent."
                " Open one in each process.",
            )

    def finish_waiting_calls(self) -> None:
        """The calls of cancelled tasks may still wait for their turn, and would be refused after `close`."""
        main_thread.catch_up()
        self.waiting_writes.wait_until_ended(self.settings.direct_timeout)

    def close(self) -> None:
        """What waits for the cache goes to its shard, and what is under way there ends first."""
        self._closed = True
        self.timeouts.close()
        self.patience_with_members.close()
        self.placement.close_lanes()
        finish_evictions(self.invalidations)
        self.sweeps.close()
        self.rights.close()
        self.placement.close()
