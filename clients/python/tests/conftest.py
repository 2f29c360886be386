"""The grid, a stock client of it and its shards, once for all tests. Each test takes keys of its own."""

import os
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
import throughline
import yaml
from hazelcast import HazelcastClient
from hazelcast.proxy.map import BlockingMap

from counts import Counts
from grid_under_test import GridUnderTest
from shards import Shards

PATIENT = {"cache-timeout": "30s", "overlay": "30s"}


@pytest.fixture(scope="session")
def grid() -> GridUnderTest:
    return GridUnderTest.of(Path(os.environ["GRID_DIR"]))


@pytest.fixture(scope="session")
def client(grid: GridUnderTest) -> Iterator[HazelcastClient]:
    client = grid.new_client()
    yield client
    client.shutdown()


@pytest.fixture(scope="session")
def shards(grid: GridUnderTest, client: HazelcastClient) -> Iterator[Shards]:
    with Shards(grid.primaries(), client.partition_service) as shards:
        yield shards


@pytest.fixture
def counts(grid: GridUnderTest, shards: Shards) -> Counts:
    """An earlier test may have left a row that expires, such as a lock's session. The members' purge of it would be counted too."""
    shards.delete_expiring_rows()
    return Counts(grid.metrics_urls)


@pytest.fixture(scope="session")
def kv(client: HazelcastClient) -> BlockingMap:
    return client.get_map("kv").blocking()


@pytest.fixture(scope="session")
def documents(client: HazelcastClient) -> BlockingMap:
    return client.get_map("documents").blocking()


@pytest.fixture(scope="session")
def blobs(client: HazelcastClient) -> BlockingMap:
    return client.get_map("blobs").blocking()


@pytest.fixture(scope="session")
def resilient(grid: GridUnderTest) -> Iterator[throughline.ResilientGrid]:
    with throughline.connect(grid.settings_file, grid.members) as resilient:
        yield resilient


@pytest.fixture(scope="session")
def patient_grid(grid: GridUnderTest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[throughline.ResilientGrid]:
    """It never gives up on a member just because the machine is busy, so other clients see each of its writes at once."""
    file = tmp_path_factory.mktemp("patient") / "throughline.yaml"
    file.write_text(changed_settings(grid, fallback=PATIENT))
    with throughline.connect(file, grid.members) as resilient:
        yield resilient


Open = Callable[..., throughline.ResilientGrid]


@pytest.fixture
def open_resilient(grid: GridUnderTest, tmp_path: Path) -> Iterator[Open]:
    """Opens a grid with changed blocks of throughline.yaml: open_resilient(fallback={"queue-limit": 1})."""
    with ExitStack() as stack:

        def open(**blocks: dict[str, Any]) -> throughline.ResilientGrid:
            file = tmp_path / f"throughline-{uuid.uuid4()}.yaml"
            file.write_text(changed_settings(grid, **blocks))
            return stack.enter_context(throughline.connect(file, grid.members))

        yield open


def changed_settings(grid: GridUnderTest, **blocks: dict[str, Any]) -> str:
    settings = yaml.safe_load(grid.settings_file.read_text())
    settings["database"]["password-file"] = str(grid.directory / "postgres" / "secrets" / "throughline.password")
    for block, changes in blocks.items():
        settings[block] = {**settings.get(block, {}), **changes} if isinstance(changes, dict) else changes
    return yaml.safe_dump(settings)


@pytest.fixture
def key() -> str:
    """A key that no other test uses."""
    return fresh_key()


def fresh_key() -> str:
    return f"python-{uuid.uuid4()}"


def from_new_thread(call: Callable[..., Any], *arguments: Any) -> Any:
    """One thread's calls of a key wait for each other, and those of different threads do not. The thread has ended on return."""
    with ThreadPoolExecutor(1, "caller") as thread:
        return thread.submit(call, *arguments).result()


def fresh_key_where(condition: Callable[[str], bool]) -> str:
    return next(key for key in iter(fresh_key, None) if condition(key))


def pytest_sessionfinish(session: pytest.Session, exitstatus: int) -> None:
    """A test that was skipped or expects to fail has shown nothing. A machine may lack PgBouncer, but CI installs it."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    skipped = [report for kind in ("skipped", "xfailed", "xpassed") for report in reporter.stats.get(kind, [])] if reporter else []
    excuses = ("PgBouncer is not installed", "npm is not installed", "a shallow clone lacks commit")
    if any(all(excuse not in str(report.longrepr) for excuse in excuses) for report in skipped):
        session.exitstatus = pytest.ExitCode.TESTS_FAILED
