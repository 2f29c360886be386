"""A primary that is read-only. Only the sessions of the client under test have the setting, so the shared grid is not disturbed."""

import itertools
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace

import pytest
import throughline
from conftest import fresh_key_where
from grid_under_test import GridUnderTest
from hazelcast.proxy.map import BlockingMap
from shards import Shards
from tcp_proxy import TcpProxy
from test_direct_shard import SHARD, Row
from throughline.failures import Patience
from throughline.server import Server
from throughline.settings import Host, Settings
from throughline.shard import DirectShard


def host(address: str) -> Host:
    name, port = address.rsplit(":", 1)
    return Host(name, int(port))


@pytest.fixture
def other(grid: GridUnderTest) -> Iterator[TcpProxy]:
    with TcpProxy(grid.standby_addresses[SHARD][0]) as proxy:
        yield proxy


@pytest.fixture
def row(grid: GridUnderTest, shards: Shards, kv: BlockingMap, other: TcpProxy, monkeypatch: pytest.MonkeyPatch) -> Iterator[Row]:
    hosts = host(grid.primary_addresses[SHARD]), host(other.address)
    conninfo = Server.conninfo
    option = " options=-cdefault_transaction_read_only=on"
    monkeypatch.setattr(Server, "conninfo", lambda server, at: conninfo(server, at) + (option if at is hosts[0] else ""))
    settings = replace(Settings.read(grid.settings_file), shards={SHARD: hosts}, direct_timeout=60)
    key = fresh_key_where(lambda key: shards.owner(key) == SHARD)
    kv.set(key, "old")
    with closing(DirectShard(settings, SHARD)) as shard:
        yield Row(key, shard, settings, shards.partition(key), itertools.count(2, 2))


def refusal_of_put(row: Row) -> str:
    with pytest.raises(throughline.RefusedError) as refused:
        row.put("lost")
    return str(refused.value)


def test_reads_go_on_and_writes_are_refused_until_another_host_takes_them(row: Row, grid: GridUnderTest, other: TcpProxy):
    assert row.read() == "old"
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(row.shard, "patience", lambda operation: Patience(operation, 0.3))
        assert any("Switch that setting off" in refusal_of_put(row) for _ in range(100))
    assert row.read() == "old"

    other.lead_to(grid.primary_addresses[SHARD])

    assert row.put("new").applied


def test_an_open_connection_is_not_read_once_another_host_is_no_standby(
    row: Row, grid: GridUnderTest, other: TcpProxy, monkeypatch: pytest.MonkeyPatch
):
    assert row.read() == "old"

    other.lead_to(grid.primary_addresses["shard-2"])

    monkeypatch.setattr(row.shard, "patience", lambda operation: Patience(operation, 0.5))
    with pytest.raises(throughline.RefusedError):
        row.read()
