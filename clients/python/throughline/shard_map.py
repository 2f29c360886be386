"""Which shard owns each partition: a table that every shard has, and standbys too."""

import time
from collections.abc import Sequence

import psycopg

from throughline import statements
from throughline.column_types import refuse_other_formats
from throughline.errors import RefusedError, SettingsError
from throughline.own_rights import Denial
from throughline.pooler import SharedSessions, refuse_unless_session
from throughline.routes import Placement, read_routes
from throughline.schema_version import OutdatedSchema, require_current_schema
from throughline.search import Search
from throughline.server import conninfo
from throughline.session import set_up
from throughline.settings import Settings

_PAUSE_SECONDS = 0.5

# Grids that had plain maps before 0.7.0 have this row, which is no shard.
_PLAIN_NOTICE = "(this grid has plain maps, so it needs Throughline 0.3.0 or later)"


def first_routes(settings: Settings) -> Placement:
    """Asks one shard after the other, for connections.start-timeout. Raises SettingsError, or RefusedError for a user's login."""
    until = time.monotonic() + settings.start_timeout
    while True:
        failures: list[str] = []
        for shard in settings.shards:
            try:
                return _ask(settings, shard)
            except SharedSessions as pooler:
                raise SettingsError(f"{settings.file}: {shard}: {pooler}") from None
            except OutdatedSchema as outdated:
                raise SettingsError(str(outdated)) from None
            except psycopg.Error as failure:
                if settings.own_login and (denial := Denial.of_login(settings.user, shard, failure)):
                    raise RefusedError("ACCESS_DENIED", f"{denial.what}. {denial.way_out}") from None
                failures.append(f"{shard}: {str(failure).strip()}")
        if time.monotonic() > until:
            raise SettingsError(
                f"no shard of {settings.file} has said within {settings.start_timeout:g} s"
                " (connections.start-timeout) which partitions it owns:\n  " + "\n  ".join(failures)
            )
        time.sleep(_PAUSE_SECONDS)


def _ask(settings: Settings, shard: str) -> Placement:
    hosts = settings.shards[shard]
    at, connection = Search(hosts, lambda host: psycopg.connect(conninfo(settings, host), autocommit=True)).run(hosts[0])
    with connection:
        refuse_unless_session(connection, conninfo(settings, at))
        set_up(connection)
        # This comes first, so that the start waits for a shard on which the first member has yet to make the tables.
        partitions = {name: owned for name, owned in connection.execute(statements.SHARD_MAP) if name != _PLAIN_NOTICE}
        require_current_schema(connection, shard)
        refuse_other_formats(connection, settings)
        routes = read_routes(connection)
    if routes is None:
        return _fixed(settings, partitions)
    _check_partitions(settings, range(len(routes.owners)))
    _check_user_tables(settings, routes)
    return routes


def _check_user_tables(settings: Settings, routes: Placement) -> None:
    """A file may list any one of the shards, so a table without a stated shard is safe only on the one with which the grid began."""
    original = next(iter(routes.shards)) if routes.began_with_one_shard and not routes.removed else None
    for name, map in settings.maps.items():
        table = map.user_table
        if table and table.shard in routes.removed:
            raise SettingsError(
                f"{settings.file}: maps.{name}: its table is on {table.shard}, which was removed from the grid."
                f" Copy the table to one of {', '.join(routes.shards)} and name that shard, or remove the map."
            )
        if table and not table.shard_stated and table.shard != original:
            raise SettingsError(
                f"{settings.file}: maps.{name}.shard is missing, but the grid has or had several shards. Name the one that has the table."
            )


def _fixed(settings: Settings, partitions: dict[str, Sequence[int]]) -> Placement:
    if partitions.keys() != settings.shards.keys():
        raise SettingsError(
            f"{settings.file}: shards are {', '.join(settings.shards)}, and the grid was made with"
            f" {', '.join(partitions)}"
        )
    owners = {partition: shard for shard, owned in partitions.items() for partition in owned}
    _check_partitions(settings, sorted(owners))
    return Placement(settings.shards, [owners[partition] for partition in sorted(owners)])


def _check_partitions(settings: Settings, found: Sequence[int]) -> None:
    if list(found) != list(range(settings.partitions)):
        raise SettingsError(f"{settings.file}: partitions is {settings.partitions}, and the grid was made with {len(found)}")
