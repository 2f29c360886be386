"""How connections to a shard are opened: past hosts that don't answer, with the file's password, and over IPv6."""

import socket
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import psycopg
import pytest
import throughline
from conftest import Open, changed_settings, fresh_key_where
from grid_under_test import GridUnderTest
from patience import direct_timeout_only_if
from shards import Shards
from tcp_proxy import TcpProxy
from throughline import Decision
from throughline.connection import ShardConnection
from throughline.server import Server
from throughline.settings import Host, Settings

# A write gives up long before a silent host does, so it fails if any host waits for another.
PATIENT = {"connect-timeout": "60s"}
IMPATIENT = {"connections": {"socket-timeout": "1s"}, "fallback": {"direct-timeout": "2s"}}


@pytest.fixture
def key(shards: Shards) -> str:
    return fresh_key_where(lambda key: shards.owner(key) == "shard-1")


@pytest.fixture
def frozen() -> Iterator[str]:
    """Its kernel accepts connections, and nobody answers them."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        yield f"127.0.0.1:{listener.getsockname()[1]}"


@pytest.fixture
def silent() -> Iterator[str]:
    """It answers no SYN, because the queue of its listener is full."""
    with ExitStack() as sockets:
        address = sockets.enter_context(socket.create_server(("127.0.0.1", 0), backlog=1)).getsockname()
        with pytest.raises(TimeoutError):
            for _ in range(100):
                sockets.enter_context(socket.create_connection(address, timeout=0.2))
        yield f"127.0.0.1:{address[1]}"


def with_hosts(grid: GridUnderTest, *hosts: str) -> dict[str, dict[str, list[str]]]:
    shards = {name: {"hosts": [address]} for name, address in grid.primary_addresses.items()}
    return {**shards, "shard-1": {"hosts": list(hosts)}}


@pytest.mark.parametrize("tls", ["disable", "prefer"])
def test_a_promoted_standby_is_found_while_other_hosts_are_still_awaited(
    open_resilient: Open, grid: GridUnderTest, silent: str, frozen: str, key: str, tls: str
):
    with TcpProxy(grid.standby_addresses["shard-1"][0]) as successor, ThreadPoolExecutor(1) as thread:
        shards = with_hosts(grid, silent, frozen, successor.address)
        map = thread.submit(open_resilient, shards=shards, connections={**PATIENT, "tls": tls}).result(30).map("kv")
        written = thread.submit(map.put_if_absent, key, "written")
        while successor.connections < 3 and not written.done():
            time.sleep(0.05)

        successor.lead_to(grid.primary_addresses["shard-1"])

        assert written.result(30) == Decision(True, None)


def test_a_server_on_ipv6_is_reached_and_named_in_brackets(open_resilient: Open, grid: GridUnderTest, key: str):
    with TcpProxy(grid.primary_addresses["shard-1"], ipv6=True) as primary:
        map = open_resilient(shards=with_hosts(grid, primary.address)).map("kv")
        assert map.put_if_absent(key, "written") == Decision(True, None)
    with TcpProxy(grid.standby_addresses["shard-1"][0], ipv6=True) as standby:
        map = open_resilient(shards=with_hosts(grid, standby.address), **IMPATIENT).map("kv")
        with (
            direct_timeout_only_if(lambda failure: "is a standby" in failure),
            pytest.raises(throughline.RefusedError, match=r"\[::1\]:\d+: is a standby or read-only"),
        ):
            map.put_if_absent(key, "refused")


def test_the_primary_is_found_among_the_addresses_of_one_name(grid: GridUnderTest, monkeypatch: pytest.MonkeyPatch):
    with TcpProxy(grid.standby_addresses["shard-1"][0]) as standby:
        port = int(standby.address.rsplit(":", 1)[1])
        resolve = socket.getaddrinfo

        def both(name: str, *arguments: Any, **options: Any) -> list[Any]:
            names = ["127.0.0.1", "::1"] if name == "shard.test" else [name]
            return [address for each in names for address in resolve(each, *arguments, **options)]

        monkeypatch.setattr(socket, "getaddrinfo", both)
        primary = Server(Settings.read(grid.settings_file), "shard-1", [Host("shard.test", port)], "read-write", 5)
        with TcpProxy(grid.primary_addresses["shard-1"], ipv6=True, port=port), ShardConnection.connect(server=primary) as found:
            assert (standby.connections, found.info.hostaddr) == (1, "::1")


def test_another_server_on_an_older_timeline_is_not_taken_for_the_primary(grid: GridUnderTest):
    settings = Settings.read(grid.settings_file)
    primary = Server(settings, "shard-1", settings.shards["shard-1"], "read-write", 5)
    primary.check_timeline(("promoted", 5432), lambda: 1000)

    with pytest.raises(psycopg.OperationalError, match="is a former primary: .* promoted:5432 was on 1000"):
        ShardConnection.connect(server=primary)

    primary.check_timeline(("promoted", 5432), lambda: 1)  # It was restored in place.
    ShardConnection.connect(server=primary).close()


def settings_with_password(grid: GridUnderTest, file: Path) -> Path:
    settings = file.with_name("throughline.yaml")
    settings.write_text(changed_settings(grid, database={"password-file": file.name}))
    return settings


def write_password(file: Path, password: str) -> Path:
    file.touch(0o600)
    file.write_text(password)
    return file


def test_each_connection_logs_in_with_the_password_that_the_file_has_then(grid: GridUnderTest, tmp_path: Path):
    file = write_password(tmp_path / "password", "expired token")
    settings = Settings.read(settings_with_password(grid, file))
    primary = Server(settings, "shard-1", settings.shards["shard-1"], "read-write", 5)
    with pytest.raises(psycopg.OperationalError, match="password authentication failed") as refused:
        ShardConnection.connect(server=primary)

    write_password(file, grid.password)

    with ShardConnection.connect(server=primary) as connection:
        assert connection.execute("SELECT current_user").fetchone() == ("throughline",)
    assert "expired token" not in str(refused.value)


def test_the_last_usable_password_stands_in_while_the_file_is_being_replaced(
    grid: GridUnderTest, tmp_path: Path, caplog: pytest.LogCaptureFixture
):
    link = tmp_path / "password"
    link.symlink_to(write_password(tmp_path / "first", "first secret"))
    settings = Settings.read(settings_with_password(grid, link))

    link.unlink()
    assert [settings.password.current(), settings.password.current()] == ["first secret"] * 2
    link.symlink_to(write_password(tmp_path / "second", "second secret"))
    assert settings.password.current() == "second secret"
    write_password(link, "")
    assert settings.password.current() == "second secret"

    assert caplog.text.count("The password that was last read stays in use") == 2
    assert "second secret" not in caplog.text + repr(settings)


@pytest.mark.parametrize(("in_file", "in_environment"), [("require", "prefer"), ("prefer", "require")])
def test_required_channel_binding_refuses_a_server_without_tls(grid, tmp_path, monkeypatch, in_file, in_environment):
    monkeypatch.setenv("PGCHANNELBINDING", in_environment)
    file = tmp_path / "throughline.yaml"
    file.write_text(changed_settings(grid, connections={"channel-binding": in_file}))
    settings = Settings.read(file)
    with pytest.raises(psycopg.OperationalError, match="channel binding required"):
        ShardConnection.connect(server=Server(settings, "shard-1", settings.shards["shard-1"], "read-write", 5))
