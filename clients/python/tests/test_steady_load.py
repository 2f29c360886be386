"""At half of its highest rate, the client holds its puts' latency through faults of the members. Run it with -s to see the figures."""

import os
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
import throughline
from grid_under_test import GridUnderTest
from steady_load import Period, SteadyLoad

pytestmark = [pytest.mark.soak, pytest.mark.latency]

DIRECTORY = Path(__file__).resolve().parents[1] / "target" / "load-grid"
RECOVERY_SECONDS = 5


def run(*arguments: str) -> None:
    environment = {**os.environ, "GRID_JVM_OPTIONS": "-XX:TieredStopAtLevel=1"}
    subprocess.run([os.environ["GRID_COMMAND"], *arguments, "--dir", DIRECTORY], check=True, env=environment)


@pytest.fixture(scope="module")
def client() -> Iterator[throughline.ResilientGrid]:
    """It has a grid of its own, because the members are killed."""
    if DIRECTORY.exists():
        run("destroy", "--yes")  # A killed run has left it behind.
    try:
        run("up", "--detach")
        grid = GridUnderTest.of(DIRECTORY)
        with throughline.connect(grid.settings_file, grid.members) as client:
            yield client
    finally:
        run("destroy", "--yes")


@pytest.fixture(scope="module")
def load(client: throughline.ResilientGrid) -> Iterator[SteadyLoad]:
    with closing(SteadyLoad(client.async_map("kv"))) as load:
        yield load


@pytest.fixture(scope="module")
def highest_rate(load: SteadyLoad) -> float:
    load.highest_rate(10)  # The members warm up.
    return load.highest_rate(5)


@pytest.fixture
def members(load: SteadyLoad, highest_rate: float) -> GridUnderTest:
    """The members are well, and the load runs at half of the highest rate, without the backlog of an earlier test."""
    load.set_rate(0)
    load.between(0, time.monotonic())
    load.set_rate(highest_rate / 2)
    return GridUnderTest.of(DIRECTORY)


def when_well(members: GridUnderTest) -> float:
    """Waits until all members are ready, and returns that time."""

    def is_ready(metrics_url: str) -> bool:
        try:
            with urllib.request.urlopen(metrics_url.replace("/metrics", "/health/ready"), timeout=2):
                return True
        except urllib.error.HTTPError as not_ready:
            not_ready.close()
            return False
        except OSError:
            return False

    deadline = time.monotonic() + 180
    while not all(is_ready(url) for url in members.metrics_urls):
        assert time.monotonic() < deadline
        time.sleep(0.5)
    return time.monotonic()


def shown(name: str, period: Period) -> Period:
    print(f"\n{name}: {period}")
    return period


def assert_rate_is_held(load: SteadyLoad, begun: float, well: float) -> None:
    """Takes when the fault began, and when it was over."""
    recovered = well + RECOVERY_SECONDS
    after = load.between(recovered, recovered + 3)
    whole = shown("until recovered", load.between(begun, recovered))
    shown("afterwards", after)
    for period in (whole, after):
        assert period.failures == {}
        assert period.put_seconds(0.99) < 1
    assert after.direct_share < 0.5


def test_with_no_fault(load: SteadyLoad, members: GridUnderTest):
    assert_rate_is_held(load, time.monotonic(), time.monotonic())


def test_with_a_slow_member(load: SteadyLoad, members: GridUnderTest):
    begun = time.monotonic()
    while time.monotonic() < begun + 10:
        with members.stalled(members.members[0]):
            time.sleep(0.6)
        time.sleep(0.1)
    assert_rate_is_held(load, begun, time.monotonic())


def held_by(client: throughline.ResilientGrid) -> int:
    """Counts the calls that wait for a member or for a shard."""
    at_members = len(client.hazelcast._context.invocation_service._pending)
    return at_members + sum(lanes.reads.waiting + lanes.writes.waiting for lanes in client._fallbacks.lanes.values())


@pytest.mark.usefixtures("members")
def test_past_saturation_memory_is_bounded_and_the_client_recovers(client: throughline.ResilientGrid, load: SteadyLoad, highest_rate: float):
    begun, most_held = time.monotonic(), 0
    load.set_rate(2 * highest_rate)
    while time.monotonic() < begun + 10:
        most_held = max(most_held, held_by(client))
        time.sleep(0.1)
    load.set_rate(highest_rate / 2)
    dropped = time.monotonic()
    after = shown("afterwards", load.between(dropped + RECOVERY_SECONDS, dropped + RECOVERY_SECONDS + 3))
    overload = shown("overload", load.between(begun, dropped))
    print(f"the client held at most {most_held} calls")
    assert set(overload.failures) == {"REFUSED OVERLOADED"}
    assert max(call.seconds for call in overload.calls if isinstance(call.outcome, str)) < 1
    # Each of the two shards has a queue for reads and one for writes, and each queue takes up to twice fallback.queue-limit.
    assert most_held < 2 * 2 * 2 * 1000
    assert len(overload.puts) / overload.seconds > 0.8 * highest_rate
    assert after.failures == {}
    assert after.direct_share < 0.5
    assert after.put_seconds(0.99) < 1


def test_with_a_member_frozen_until_it_is_replaced(load: SteadyLoad, members: GridUnderTest):
    begun = time.monotonic()
    members.freeze_for_good(members.members[0])
    time.sleep(20)
    assert_rate_is_held(load, begun, when_well(members))


def test_with_all_members_killed(load: SteadyLoad, members: GridUnderTest):
    begun = time.monotonic()
    with members.all_members_down():
        time.sleep(10)
        down = shown("while they are down", load.between(begun, time.monotonic()))
    time.sleep(2)
    recovered = when_well(members) + RECOVERY_SECONDS
    after = shown("afterwards", load.between(recovered, recovered + 3))
    whole = shown("until recovered", load.between(begun, recovered + 3))
    assert whole.failures == {}
    assert down.put_seconds(0.99) < 1
    assert after.direct_share < 0.5
    assert whole.put_seconds(0.99) < 1
