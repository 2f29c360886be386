"""Debian's PgBouncer between the client and a shard."""

import os
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest
import throughline
from conftest import changed_settings
from grid_under_test import GridUnderTest
from throughline.connection import ShardConnection
from throughline.pooler import SharedSessions
from throughline.server import Server
from throughline.settings import Settings

SHARD = "shard-1"

SHARING = {
    "transaction": "pool_mode = transaction",
    "statement": "pool_mode = statement",
    "a new session each time": "pool_mode = transaction\nserver_lifetime = 0",
}


@contextmanager
def behind_pgbouncer(grid: GridUnderTest, setting: str, server: str | None = None) -> Iterator[Path]:
    """Yields a throughline.yaml in which a pooler is the only host of the first shard. By default it leads to the primary."""
    program = shutil.which("pgbouncer", path=f"{os.environ['PATH']}:/usr/sbin")
    if program is None:
        pytest.skip("PgBouncer is not installed (Debian: apt-get install pgbouncer)")
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        host, server_port = (server or grid.primary_addresses[SHARD]).rsplit(":", 1)
        (folder / "users.txt").write_text(f'"throughline" "{grid.password}"\n')
        (folder / "pgbouncer.ini").write_text(
            f"[databases]\n* = host={host} port={server_port}\n[pgbouncer]\nlisten_addr = 127.0.0.1\n"
            f"listen_port = {port}\nunix_socket_dir =\nauth_type = scram-sha-256\n"
            f"auth_file = {folder}/users.txt\n{setting}\n"
        )
        file = folder / "throughline.yaml"
        shards = {SHARD: {"hosts": [f"127.0.0.1:{port}"]}}
        file.write_text(changed_settings(grid, shards=shards))
        user = "nobody" if os.geteuid() == 0 else None
        if user:
            shutil.chown(folder, user)
        command = [program, str(folder / "pgbouncer.ini")]
        with subprocess.Popen(command, user=user, stderr=subprocess.PIPE, text=True) as pooler:
            try:
                assert any("process up" in line for line in pooler.stderr or ())
                yield file
            finally:
                pooler.kill()


def server_of(file: Path) -> Server:
    settings = Settings.read(file)
    return Server(settings, SHARD, settings.shards[SHARD], "read-write", settings.socket_timeout)


@pytest.mark.parametrize("setting", SHARING.values(), ids=SHARING)
def test_a_pooler_that_shares_sessions_is_refused_and_keeps_no_settings(grid: GridUnderTest, setting: str):
    with behind_pgbouncer(grid, setting) as file:
        with pytest.raises(throughline.SettingsError, match=r"shard-1: 127.* is a connection pooler in transaction"):
            throughline.connect(file, grid.members)
        server = server_of(file)
        with pytest.raises(SharedSessions):
            ShardConnection.connect(server=server)
        with psycopg.connect(server.conninfo(server.likely), autocommit=True) as other:
            assert other.execute("SHOW lock_timeout").fetchone() == ("0",)


@pytest.mark.parametrize("setting", ["", "default_pool_size = 1", "max_client_conn = 1"])
def test_session_mode_is_accepted_even_without_room_for_a_second_connection(grid: GridUnderTest, setting: str):
    with behind_pgbouncer(grid, setting) as file, ShardConnection.connect(server=server_of(file)) as connection:
        assert connection.execute("SHOW lock_timeout").fetchone() == ("100ms",)
