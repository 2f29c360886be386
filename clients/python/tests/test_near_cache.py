"""The resilient map on a client that has a Near Cache."""

import asyncio
import time
from collections.abc import Callable, Iterator

import pytest
import throughline
from conftest import fresh_key
from grid_under_test import GridUnderTest
from hazelcast.proxy.map import BlockingMap
from throughline import ServedBy


@pytest.fixture(scope="module")
def near_cached(grid: GridUnderTest) -> Iterator[throughline.ResilientGrid]:
    # Without invalidations from the members, a stale entry stays, and no test depends on when they arrive.
    near_caches = {"kv": {"invalidate_on_change": False}}
    with throughline.connect(grid.settings_file, grid.members, near_caches=near_caches) as resilient:
        yield resilient


def test_it_reads_each_of_its_own_writes_after_the_key_has_left_the_overlay(near_cached: throughline.ResilientGrid):
    kv = near_cached.map("kv")
    plain = near_cached.hazelcast.get_map("kv").blocking()

    def written(before: str | None, write: Callable[[str], object]) -> str:
        key = fresh_key()
        if before is not None:
            plain.set(key, before)
        assert plain.get(key) == before
        write(key)
        return key

    expected = {
        written(None, lambda key: kv.put_if_absent(key, "new")): "new",
        written("old", lambda key: kv.replace(key, "old", "new")): "new",
        written("old", kv.remove): None,
        written("old", lambda key: kv.put(key, "new")): "new",
        written(None, lambda key: kv.put_all({key: "new"})): "new",
        written(None, lambda key: kv.put_each({key: "new"})): "new",
    }

    deadline = time.monotonic() + 60
    for key, value in expected.items():
        while kv.get(key).served_by is not ServedBy.CACHE:
            assert time.monotonic() < deadline, "the key is still read from its shard"
            time.sleep(0.1)
        assert_every_read_finds(near_cached, key, value)
        assert plain.get(key) == value


def test_it_reads_what_another_client_wrote_while_the_near_cache_is_stale(
    near_cached: throughline.ResilientGrid, kv: BlockingMap, key: str
):
    plain = near_cached.hazelcast.get_map("kv").blocking()
    assert plain.get(key) is None
    kv.set(key, "theirs")

    assert plain.get(key) is None
    assert_every_read_finds(near_cached, key, "theirs")


def assert_every_read_finds(resilient: throughline.ResilientGrid, key: str, value: str | None) -> None:
    kv = resilient.map("kv")
    assert kv.get(key).value == value
    assert kv.get_all([key])[key].value == value
    assert kv.get_each([key])[key].or_raise().value == value
    assert asyncio.run(resilient.async_map("kv").get(key)).value == value
