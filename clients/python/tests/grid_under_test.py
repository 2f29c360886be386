"""Where the grid is that run-tests started: ./grid status --json says it."""

import json
import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

import psycopg
from hazelcast import HazelcastClient

from patience import PATIENCE


@dataclass(frozen=True)
class GridUnderTest:
    directory: Path
    members: list[str]
    member_pids: dict[str, int]
    metrics_urls: list[str]
    primary_addresses: dict[str, str]
    standby_addresses: dict[str, list[str]]
    password: str

    @staticmethod
    def of(directory: Path) -> GridUnderTest:
        status = _status(directory)
        return GridUnderTest(
            directory=directory,
            members=[member["address"] for member in status["members"]],
            member_pids={member["address"]: member["pid"] for member in status["members"]},
            metrics_urls=[member["health"] + "/metrics" for member in status["members"]],
            primary_addresses={
                shard["name"]: node["address"]
                for shard in status["shards"]
                for node in shard["nodes"]
                if node["role"].lower() == "primary"
            },
            standby_addresses={
                shard["name"]: [node["address"] for node in shard["nodes"] if node["role"].lower() == "standby"]
                for shard in status["shards"]
            },
            password=_password(directory, "throughline"),
        )

    @contextmanager
    def stalled(self, member: str) -> Iterator[None]:
        self._signal(member, signal.SIGSTOP)
        try:
            _await_stopped(self.member_pids[member])
            yield
        finally:
            self._signal(member, signal.SIGCONT)

    def freeze_for_good(self, member: str) -> None:
        """With the default settings the member is expelled and ended, and the grid's supervisor starts it again."""
        self._signal(member, signal.SIGSTOP)

    def kill_members(self) -> None:
        """The grid's supervisor starts them again."""
        for member in self.members:
            self._signal(member, signal.SIGKILL)

    @contextmanager
    def all_members_down(self) -> Iterator[None]:
        """Kills the members, and holds the grid's supervisor meanwhile, which is their parent."""
        member = self.member_pids[self.members[0]]
        supervisor = int(subprocess.run(["ps", "-o", "ppid=", "-p", str(member)], capture_output=True, check=True).stdout)
        self._signal_process(supervisor, signal.SIGSTOP)
        try:
            self.kill_members()
            yield
        finally:
            self._signal_process(supervisor, signal.SIGCONT)

    def _signal(self, member: str, number: signal.Signals) -> None:
        self._signal_process(self.member_pids[member], number)

    def _signal_process(self, pid: int, number: signal.Signals) -> None:
        """Ids are given again: this one must still belong to this grid."""
        command = subprocess.run(["ps", "-ww", "-o", "args=", "-p", str(pid)], capture_output=True, text=True).stdout
        assert str(self.directory) in command, f"process {pid} is no part of {self.directory} any more: {command!r}"
        os.kill(pid, number)

    @property
    def settings_file(self) -> Path:
        """The members' own throughline.yaml."""
        return self.directory / "config" / "throughline.yaml"

    def new_client(self) -> HazelcastClient:
        """As config/hazelcast-client.yaml has it, in Python's names."""
        return HazelcastClient(
            cluster_name="throughline",
            cluster_members=self.members,
            heartbeat_interval=1,
            heartbeat_timeout=8,
            connection_timeout=2,
            cluster_connect_timeout=30,
            fail_on_indeterminate_operation_state=True,
        )

    def primaries(self) -> dict[str, psycopg.Connection]:
        return {shard: self.connect(shard) for shard in self.primary_addresses}

    def connect(self, shard: str) -> psycopg.Connection:
        return _connect(self.primary_addresses[shard], "throughline", self.password)

    def superuser(self, shard: str) -> psycopg.Connection:
        return _connect(self.primary_addresses[shard], "postgres", _password(self.directory, "postgres"))

    @contextmanager
    def standbys_not_replaying(self, shard: str) -> Iterator[None]:
        """They go on receiving, so that commits are acknowledged."""
        self._on_standbys(shard, "SELECT pg_wal_replay_pause()")
        try:
            yield
        finally:
            self._on_standbys(shard, "SELECT pg_wal_replay_resume()")

    def _on_standbys(self, shard: str, query: str) -> None:
        for address in self.standby_addresses[shard]:
            with _connect(address, "postgres", _password(self.directory, "postgres")) as standby:
                standby.execute(query)


def _await_stopped(pid: int) -> None:
    """Linux gives SIGSTOP to one thread, and the others go on answering calls until that one gets a processor."""
    deadline = time.monotonic() + PATIENCE
    while not (states := _thread_states(pid)) <= set("TtZX"):
        assert time.monotonic() < deadline, f"process {pid} does not stop; its threads are in the states {states}"
        time.sleep(0.002)


def _thread_states(pid: int) -> set[str]:
    """The set is empty on a system without /proc."""
    states = set()
    for thread in Path(f"/proc/{pid}/task").glob("*"):
        with suppress(OSError):  # The thread has just ended.
            states.add((thread / "stat").read_text(errors="replace").rpartition(") ")[2][0])
    return states


def _connect(address: str, user: str, password: str) -> psycopg.Connection:
    host, port = address.rsplit(":", 1)
    return psycopg.connect(
        host=host, port=int(port), dbname="throughline", user=user, password=password, autocommit=True
    )


def _password(directory: Path, user: str) -> str:
    return (directory / "postgres" / "secrets" / f"{user}.password").read_text().strip()


def _status(directory: Path) -> dict:
    grid = os.environ["GRID_COMMAND"]
    answer = subprocess.run(
        [grid, "status", "--json", "--dir", str(directory)], check=True, capture_output=True, text=True
    )
    return json.loads(answer.stdout)
