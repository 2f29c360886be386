"""A resilient client evicts in order to drop a copy, which must never delete the row of a plain map."""

import os
import subprocess
import sys
import time
from pathlib import Path

import pytest
import yaml
from conftest import PATIENT, Open, changed_settings
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from patience import PATIENCE
from shards import Shards
from throughline import Decision, ServedBy

MAP = "plain_rows"


def test_conditional_writes_and_the_overlay_keep_the_row(open_resilient: Open, client: HazelcastClient, shards: Shards, key: str) -> None:
    resilient = open_resilient(fallback={"cache-timeout": "30s", "overlay": "1s"}).map(MAP)
    stock = client.get_map(MAP).blocking()
    assert resilient.put_if_absent(key, "first").applied
    assert stock.get(key) == "first"
    assert resilient.replace(key, "first", "second").applied
    assert stock.get(key) == "second"

    deadline = time.monotonic() + PATIENCE
    while resilient.get(key).served_by != ServedBy.CACHE:
        assert time.monotonic() < deadline
        time.sleep(0.05)
    assert shards.value(MAP, key) == "second"

    assert stock.evict(key)
    assert shards.value(MAP, key) is None


def test_a_fallback_keeps_the_row(open_resilient: Open, client: HazelcastClient, shards: Shards, key: str) -> None:
    impatient = open_resilient()
    stock = client.get_map(MAP).blocking()
    stock.lock(key)
    try:
        assert impatient.map(MAP).put(key, "direct") is ServedBy.SHARD
        # This eviction ends no earlier than the fallback's own.
        behind = impatient._operations(MAP)._invalidations.of(key)
    finally:
        stock.unlock(key)
    behind.result()
    assert shards.value(MAP, key) == "direct"


def test_a_condition_that_a_member_decides_keeps_the_row(open_resilient: Open, grid: GridUnderTest, shards: Shards, key: str) -> None:
    resilient = open_resilient(fallback=PATIENT).map(MAP)
    resilient.put(key, "first")
    with grid.connect(shards.owner(key)) as shard:
        shard.execute("INSERT INTO throughline.intercepted_map VALUES (%s)", (MAP,))
        try:
            assert resilient.put_if_absent(key, "other") == Decision(False, "first")
        finally:
            shard.execute("DELETE FROM throughline.intercepted_map WHERE map = %s", (MAP,))


@pytest.mark.parametrize(
    ("name", "idle"),
    [
        (MAP, "max_idle_ms = 10800000, ttl_ms = 0"),
        ("codes", "lifetime = ARRAY[round(date_part('epoch', now() + '1 hour') * 1e6), 0, 10800000, 0]"),
    ],
    ids=["plain", "cache"],
)
def test_a_direct_read_lets_the_idle_time_begin_anew(
    open_resilient: Open, grid: GridUnderTest, shards: Shards, key: str, name: str, idle: str
) -> None:
    resilient = open_resilient(fallback=PATIENT).map(name)
    resilient.put_if_absent(key, "value")
    with grid.connect(shards.owner(key)) as shard:
        shard.execute(f"UPDATE {name}.entries SET {idle}, expires_at = now() + '1 hour' WHERE key = %s", (key,))
        assert resilient.get(key).served_by is ServedBy.SHARD

        deadline = time.monotonic() + PATIENCE
        while shard.execute(f"SELECT 1 FROM {name}.entries WHERE key = %s AND expires_at < now() + '2 hours'", (key,)).fetchone():
            assert time.monotonic() < deadline
            time.sleep(0.05)


@pytest.mark.parametrize("release", ["6f123ea", "25e2933", "d63f366"])
def test_a_client_of_an_earlier_release_cannot_start(release: str, grid: GridUnderTest, tmp_path: Path) -> None:
    library = tmp_path / "client.zip"
    archive = ["git", "archive", "--output", str(library), f"{release}:clients/python", "throughline"]
    if subprocess.run(archive, cwd=Path(__file__).parents[3], check=False).returncode:
        pytest.skip(f"a shallow clone lacks commit {release}")
    settings = yaml.safe_load(changed_settings(grid))
    file = tmp_path / "throughline.yaml"
    own = {"maps": {"kv": {"value-format": "text"}}, "connections": {"start-timeout": "1s"}}
    file.write_text(yaml.safe_dump({"database": settings["database"], "shards": settings["shards"], **own}))

    program = "import sys, throughline; throughline.connect(sys.argv[1], sys.argv[2:]).close()"
    started = subprocess.run(
        [sys.executable, "-c", program, str(file), *grid.members],
        cwd=tmp_path,
        env={**os.environ, "PYTHONPATH": str(library)},
        capture_output=True,
        text=True,
        check=False,
    )
    assert "Throughline 0.2.0 or earlier cannot use this grid. Stop everything, migrate, and start" in started.stderr
