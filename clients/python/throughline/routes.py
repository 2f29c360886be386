"""The versions of a grid's routes, and which of them a client believes (docs/internals/moves.md)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

import psycopg
from psycopg import sql

from throughline.server import WrongShard
from throughline.settings import Host, Settings

_READ = sql.SQL("SELECT version, id, decided_by, shards, hosts, changed_in, removed, owners, 0 = ALL (leaders) FROM throughline.{}")


@dataclass(frozen=True)
class Placement:
    """One version of the routes. It is 0 until "shards enable".

    Attributes:
        owners: the shard of each partition.
        decided_by: the shard that commits this version first. The others get it only when it is durable there.
        changed_in: for each shard that has gained or lost partitions, the last version in which it did.
    """

    shards: Mapping[str, tuple[Host, ...]]
    owners: Sequence[str]
    version: int = 0
    id: UUID | None = None
    decided_by: str = ""
    changed_in: Mapping[str, int] = field(default_factory=dict)
    removed: Sequence[str] = ()
    began_with_one_shard: bool = False

    def shards_for(self, file: Settings) -> dict[str, tuple[Host, ...]]:
        """The file's hosts win, because each network may have its own names for them."""
        return {name: file.shards.get(name, hosts) for name, hosts in self.shards.items()}


def read_routes(connection: psycopg.Connection[Any], last: Placement | None = None) -> Placement | None:
    """Returns the shard's own routes, or None if it has none. While they are the last ones, only their id is read."""
    if last and connection.execute("SELECT id FROM throughline.routes").fetchone() == (last.id,):
        return last
    return _read(connection, "routes")


def _read(connection: psycopg.Connection[Any], table: str) -> Placement | None:
    if connection.execute("SELECT to_regclass(%s)", [f"throughline.{table}"]).fetchone() == (None,):
        return None
    row = connection.execute(_READ.format(sql.Identifier(table))).fetchone()
    if row is None:
        return None
    version, id, decided_by, names, hosts, changed_in, removed, places, began_with_one_shard = row
    try:
        shards = {name: tuple(_host(text) for text in hosts[index].split(",")) for index, name in enumerate(names)}
        by_place = dict(enumerate(names, 1))
        owners = [by_place[place] for place in places]
    except (LookupError, ValueError) as fault:
        raise psycopg.DataError(f"throughline.{table} is damaged: {fault!r}") from fault
    changes = {name: changed for name, changed in zip(names, changed_in) if changed}
    return Placement(shards, owners, version, id, decided_by, changes, removed, began_with_one_shard)


def _host(text: str) -> Host:
    name, _, port = text.rpartition(":")
    return Host(name.strip("[]"), int(port))


def refuse_if_restored(connection: psycopg.Connection[Any], shard: str, last_move: int) -> None:
    """Raises WrongShard. A receiver that has the move's routes prepared has all its rows, and is only late."""
    # In this order, the shard cannot seem to lack a version that it adopts in between.
    prepared = _read(connection, "next_routes")
    if prepared and prepared.version == last_move and prepared.decided_by != shard:
        return
    own = read_routes(connection)
    version = own.version if own else 0
    if version < last_move:
        raise WrongShard(
            f"{shard} has version {version} of the routes, so it was restored from before its move in version {last_move};"
            " see docs/operations/backup.md"
        )


def refuse_if_unserved(connection: psycopg.Connection[Any], shard: str) -> None:
    """Raises WrongShard. A restored shard does not know of later moves, and the shard that does may be down.

    Members start only when they have ruled that out, so a client waits for them.
    """
    if connection.execute("SELECT throughline.is_unserved_since_restore()").fetchone() == (True,):
        raise WrongShard(
            f"{shard} was restored, and no member has served it since, so its partitions may have moved to another shard."
            " Start the members, which check that (docs/operations/backup.md)"
        )


class KnownRoutes:
    """A client cannot make a decision durable as a member does. So it believes a version that only the deciding shard has shown for
    just as long as that shard shows it. It never goes back behind a version that another shard has shown. For one thread at a time."""

    def __init__(self) -> None:
        self._by_decider: dict[str, Placement] = {}
        self._durable: Placement | None = None

    def hear(self, shard: str, found: Placement) -> Placement:
        """Returns the routes to follow. The answers of one shard must come in their order."""
        if found.decided_by == shard:
            self._by_decider[shard] = found
        else:
            self._by_decider.pop(shard, None)
            if self._durable is None or found.version > self._durable.version:
                self._durable = found
        return max((each for each in (self._durable, *self._by_decider.values()) if each), key=lambda each: each.version)

    def last_move_of(self, shard: str) -> int:
        """Returns the last durable version in which the shard gained or lost partitions, or 0."""
        return self._durable.changed_in.get(shard, 0) if self._durable else 0
