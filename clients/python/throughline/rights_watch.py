"""Reads a user's rights from every shard once a second, and refuses a forbidden call before it is sent anywhere."""

import threading
from collections.abc import Callable, Iterable
from contextlib import suppress

from psycopg_pool import PoolClosed

from throughline.client_shards import ClientShards
from throughline.operation import Operation, Verb
from throughline.own_rights import OwnRights
from throughline.periodic_task import PeriodicTask
from throughline.settings import MapSettings
from throughline.shard import DirectShard


class RightsWatch:
    """It does nothing for a client without a login. Thread-safe."""

    def __init__(self, shards: ClientShards, reaches_members: Callable[[], bool]):
        self._rights: dict[DirectShard, OwnRights] = {}
        self._reaches_members = reaches_members
        self._closed = threading.Event()
        shards.on_change(self._watch)
        for shard in self._rights:
            shard.read_rights()

    def _watch(self, shards: Iterable[DirectShard]) -> None:
        before, self._rights = self._rights, {shard: shard.rights for shard in shards if shard.rights}
        for shard in self._rights.keys() - before.keys():
            # A silent shard must not hold up the others.
            threading.Thread(target=self._follow, args=(shard,), name=f"throughline-{shard.name}-rights", daemon=True).start()

    def _follow(self, shard: DirectShard) -> None:
        task = PeriodicTask(f"reads this user's rights on {shard.name}", ends_with=(PoolClosed,))
        with suppress(PoolClosed):
            while not self._closed.wait(1) and not shard.is_retired:
                with task:
                    shard.read_rights()

    def include(self, map: MapSettings) -> None:
        """A user's table has its full name only once it was looked up."""
        for shard, rights in self._rights.items():
            if map.user_table and map.user_table.shard == shard.name:
                rights.include(map)
                shard.read_rights()

    def may_read(self, map: MapSettings) -> bool:
        return not any(rights.last_known(map, Verb.LOAD) for rights in self._rights.values())

    def require(self, map: MapSettings, operation: Operation) -> None:
        """Raises RefusedError. As on a member, a right counts only if all shards of the map give it."""
        for shard, rights in self._rights.items():
            denial = rights.last_known(map, operation.verb)
            # A member goes on serving a connection whose password has changed since.
            if denial is None and shard.name == operation.shard and not self._reaches_members():
                denial = rights.refused_login
            if denial:
                raise operation.refused("ACCESS_DENIED", *denial)

    def close(self) -> None:
        self._closed.set()
