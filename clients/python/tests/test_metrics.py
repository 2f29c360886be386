"""What a client counts, as Prometheus would scrape it."""

import re
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import throughline
from conftest import changed_settings, fresh_key
from grid_under_test import GridUnderTest
from patience import PATIENCE
from prometheus_client import CollectorRegistry

pytestmark = pytest.mark.gate

PROMISED = Path(__file__).parents[3] / "docs" / "public" / "metrics.txt"


@pytest.fixture
def registry() -> CollectorRegistry:
    return CollectorRegistry(auto_describe=True)


@pytest.fixture
def resilient(grid: GridUnderTest, registry: CollectorRegistry, tmp_path: Path) -> Iterator[throughline.ResilientGrid]:
    # On a busy machine the cache may need longer than the default, and the shard is counted instead.
    patient = tmp_path / "throughline.yaml"
    patient.write_text(changed_settings(grid, fallback={"cache-timeout": "30s"}), encoding="utf-8")
    with throughline.connect(patient, grid.members, registry=registry) as resilient:
        yield resilient


def counts(registry: CollectorRegistry) -> dict[tuple[str, str, str], float]:
    return {
        (
            sample.labels["operation"],
            sample.labels["served"],
            sample.labels["outcome"],
        ): sample.value
        for metric in registry.collect()
        for sample in metric.samples
        if sample.name == "throughline_client_operation_seconds_count"
    }


def test_operations_are_counted_by_way_and_outcome(registry: CollectorRegistry, resilient: throughline.ResilientGrid):
    kv, key = resilient.map("kv"), fresh_key()
    kv.put(key, "v")
    for _ in range(2):
        kv.get(key)
    kv.put_if_absent(key, "w")
    with pytest.raises(throughline.RefusedError):
        kv.put("", "no key")

    expected = {
        ("put", "cache", "done"): 1,
        ("put", "none", "refused"): 1,
        ("get", "cache", "done"): 2,
        ("put_if_absent", "shard", "done"): 1,
    }
    # Who waits for an operation is told a moment before it is counted.
    deadline = time.monotonic() + PATIENCE
    while counts(registry) != expected and time.monotonic() < deadline:
        time.sleep(0.01)
    assert counts(registry) == expected
    assert registry.get_sample_value("throughline_client_overlay_keys") == 1


def test_they_have_the_names_of_a_java_clients_until_the_grid_is_closed(
    registry: CollectorRegistry, resilient: throughline.ResilientGrid
):
    promised = [
        line for line in PROMISED.read_text(encoding="utf-8").splitlines() if line.startswith("throughline.client")
    ]
    names = {re.sub(r"\{.*", "", line).replace(".", "_").replace("operation", "operation_seconds") for line in promised}

    assert {metric.name for metric in registry.collect()} == names
    resilient.close()
    assert not list(registry.collect())


def test_a_registry_that_has_another_grids_leaves_nothing_open(
    grid: GridUnderTest,
    registry: CollectorRegistry,
    resilient: throughline.ResilientGrid,
):
    before = set(threading.enumerate())
    with pytest.raises(ValueError, match="Duplicated"):
        throughline.connect(grid.settings_file, grid.members, registry=registry)
    left = {thread.name for thread in set(threading.enumerate()) - before}
    assert not [name for name in left if name.startswith(("throughline", "shard-"))]
