"""The client's sessions under the settings that an administrator may put on a role or a database."""

import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import psycopg
import pytest
from conftest import Open, fresh_key_where
from grid_under_test import GridUnderTest
from patience import PATIENCE
from psycopg import sql
from shards import Shards
from test_pooler import behind_pgbouncer
from throughline.connection import ShardConnection
from throughline.server import Server
from throughline.settings import Host, Settings
from throughline.shard_map import first_routes

SHARD = "shard-1"

_FILE = Path(__file__).parents[2] / "vectors" / "sessions.tsv"
SETTINGS = [line.split("\t") for line in _FILE.read_text().splitlines()[1:]]
EXPECTED = {name: session for name, _, session in SETTINGS} | {"lock_timeout": "100ms"}


@pytest.fixture(scope="module", autouse=True)
def unusual_role(grid: GridUnderTest, shards: Shards) -> Iterator[None]:
    """The tests' own sessions in shards are open by then, and keep their settings."""

    def alter(change: str) -> None:
        with grid.superuser(SHARD) as superuser:
            for name, preferred, _ in SETTINGS:
                superuser.execute(sql.SQL("ALTER ROLE throughline " + change).format(sql.Identifier(name), preferred))
            (position,) = superuser.execute("SELECT pg_current_wal_flush_lsn()").fetchall()[0]
            until = time.monotonic() + PATIENCE
            while superuser.execute("SELECT 1 FROM pg_stat_replication WHERE replay_lsn < %s", (position,)).fetchall():
                assert time.monotonic() < until, "the standbys do not replay"
                time.sleep(0.01)

    alter("SET {0} = {1}")
    try:
        yield
    finally:
        alter("RESET {0}")


def assert_set_up(settings: Settings, host: Host, role: str) -> None:
    with ShardConnection.connect(server=Server(settings, SHARD, [host], role, settings.socket_timeout)) as session:
        found = {name: session.execute(f"SHOW {name}").fetchall()[0][0].split(",")[0] for name in EXPECTED}
    assert found == EXPECTED


def servers(grid: GridUnderTest) -> dict[str, str]:
    return {"read-write": grid.primary_addresses[SHARD], "standby": grid.standby_addresses[SHARD][0]}


def host_at(settings: Settings, address: str) -> Host:
    return next(host for host in settings.shards[SHARD] if str(host) == address)


@pytest.mark.parametrize("role", ["read-write", "standby"])
def test_a_session_has_the_settings_that_our_sql_needs(grid: GridUnderTest, role: str):
    settings = Settings.read(grid.settings_file)
    assert_set_up(settings, host_at(settings, servers(grid)[role]), role)


@pytest.mark.parametrize("role", ["read-write", "standby"])
def test_so_has_a_session_behind_pgbouncer(grid: GridUnderTest, role: str):
    with behind_pgbouncer(grid, "", servers(grid)[role]) as file:
        settings = Settings.read(file)
        assert_set_up(settings, settings.shards[SHARD][0], role)


def test_a_standby_is_seen_as_one_and_tells_the_routes(grid: GridUnderTest):
    settings = Settings.read(grid.settings_file)
    standby = host_at(settings, servers(grid)["standby"])
    with pytest.raises(psycopg.OperationalError, match="is a standby"):
        assert_set_up(settings, standby, "read-write")
    only_standby = replace(settings, shards={**settings.shards, SHARD: (standby,), "shard-2": (standby,)}, start_timeout=0)
    assert len(first_routes(only_standby).owners) == settings.partitions


@pytest.mark.parametrize(("map", "value"), [("kv", "\\n '€"), ("blobs", b"\0\\x\xff")])
def test_direct_writes_store_what_was_put(open_resilient: Open, shards: Shards, map: str, value: str | bytes):
    key = fresh_key_where(lambda key: shards.owner(key) == SHARD)
    resilient = open_resilient().map(map)
    resilient.put_all_direct({key: value})
    assert shards.value(map, key) == value
    assert resilient.get(key).value == value
