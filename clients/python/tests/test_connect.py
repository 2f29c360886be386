"""How a client is made."""

import socket
import threading
import time
from collections.abc import Iterator

import pytest
import throughline
from grid_under_test import GridUnderTest
from hazelcast.client import HazelcastClient
from hazelcast.connection import ConnectionManager
from hazelcast.errors import HazelcastClientNotActiveError
from test_locks import eventually
from test_signals import TimeLimit, time_limit


@pytest.fixture
def listener() -> Iterator[socket.socket]:
    """It refuses connections until it listens."""
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield bound


@pytest.fixture
def no_thread_is_left(resilient: throughline.ResilientGrid) -> Iterator[None]:
    before = set(threading.enumerate())
    yield
    eventually(lambda: not [new for new in set(threading.enumerate()) - before if new.name.startswith(("hazelcast", "throughline-call"))])


def address_of(listener: socket.socket) -> str:
    return f"127.0.0.1:{listener.getsockname()[1]}"


def test_one_address_needs_no_list(grid: GridUnderTest, key: str):
    with throughline.connect(grid.settings_file, grid.members[0], timeout=60) as resilient:
        assert not resilient.map("kv").get(key)


@pytest.fixture
def slow_network(monkeypatch: pytest.MonkeyPatch) -> None:
    connect = ConnectionManager._get_or_connect_to_address
    monkeypatch.setattr(ConnectionManager, "_get_or_connect_to_address", lambda *arguments: time.sleep(1) or connect(*arguments))


def test_connect_waits_for_a_member_despite_async_start(grid: GridUnderTest, key: str, slow_network):
    with throughline.connect(grid.settings_file, grid.members, timeout=60, async_start=True) as resilient:
        assert not resilient.map("kv").get(key)


def test_open_waits_for_a_client_with_async_start(grid: GridUnderTest, key: str, slow_network):
    client = HazelcastClient(
        cluster_name="throughline", cluster_members=list(grid.members), custom_serializers=throughline.SERIALIZERS, async_start=True
    )
    try:
        with throughline.ResilientGrid.open(client, grid.settings_file) as resilient:
            assert not resilient.map("kv").get(key)
    finally:
        client.shutdown()


def test_open_ends_when_a_client_with_async_start_gives_up(grid: GridUnderTest, listener):
    client = HazelcastClient(cluster_members=[address_of(listener)], async_start=True, cluster_connect_timeout=0.5)
    with pytest.raises(HazelcastClientNotActiveError, match=f"shut down while it waited for a member.*{address_of(listener)}"):
        throughline.ResilientGrid.open(client, grid.settings_file)


def test_a_wait_is_logged_with_its_reason_and_ends_at_the_timeout(grid: GridUnderTest, listener, caplog, no_thread_is_left):
    with pytest.raises(TimeoutError, match="timeout of 5 s") as timeout:
        throughline.connect(grid.settings_file, [address_of(listener)], timeout=5)
    (warning,) = [record.getMessage() for record in caplog.records if record.name == "throughline" and "connect" in record.getMessage()]
    for text in (warning, str(timeout.value)):
        assert "cluster 'throughline'" in text and address_of(listener) in text and "refused" in text


def test_a_wrong_cluster_name_and_a_silent_member_are_named(grid: GridUnderTest, listener, no_thread_is_left):
    with pytest.raises(TimeoutError, match="cluster 'other'.*Check cluster name"):
        throughline.connect(grid.settings_file, grid.members[:1], "other", timeout=3)
    listener.listen()
    with pytest.raises(TimeoutError, match=f"{address_of(listener)}: no answer yet"):
        throughline.connect(grid.settings_file, [address_of(listener)], timeout=3)


def test_threads_that_were_patched_after_the_import_are_named(grid: GridUnderTest, monkeypatch: pytest.MonkeyPatch):
    """This is what gunicorn's gevent worker does with --preload."""
    get_ident = threading.get_ident
    monkeypatch.setattr(threading, "get_ident", lambda: get_ident())
    with pytest.raises(RuntimeError, match="gevent.*Patch them first"):
        throughline.connect(grid.settings_file, grid.members).close()


def test_a_signal_ends_the_wait(grid: GridUnderTest, listener, no_thread_is_left):
    listener.listen()
    with pytest.raises(TimeLimit), time_limit(2):
        throughline.connect(grid.settings_file, [address_of(listener)])
