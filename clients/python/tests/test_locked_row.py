"""Somebody has locked a row in psql, or a table, and forgotten it."""

import asyncio
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

import pytest
import throughline
from conftest import Open, fresh_key_where
from grid_under_test import GridUnderTest
from patience import PATIENCE, direct_timeout_only_if, latency_bound, no_direct_timeout
from shards import Shards
from throughline import ServedBy


@latency_bound(2)
def test_it_holds_up_no_other_keys_direct_write_and_its_own_says_who_has_locked_it(
    open_resilient: Open, grid: GridUnderTest, key: str, shards: Shards, within: float
):
    map = open_resilient(fallback={"direct-timeout": "10m"}).map("kv")
    impatient = open_resilient(fallback={"direct-timeout": "9s"}).map("kv")
    map.put(key, "before")
    shard = shards.owner(key)
    with ThreadPoolExecutor(18) as threads, grid.connect(shard) as psql:
        with psql.transaction(force_rollback=True):
            psql.execute("SELECT FROM kv.entries WHERE key = %s FOR UPDATE", (key,))
            # Twice as many as there are connections, and one that the cache is asked for first.
            held, given_up = (
                [threads.submit(each.remove, key) for _ in range(8)] + [threads.submit(each.put, key, "new")] for each in (map, impatient)
            )
            time.sleep(0.3)  # they have met the lock
            for _ in range(50):
                other = fresh_key_where(lambda other: shards.owner(other) == shard)
                begun = time.monotonic()
                map.put_if_absent(other, "v")
                assert time.monotonic() - begun < within
            for each in given_up:
                with pytest.raises((throughline.RefusedError, throughline.UnknownOutcomeError)) as refused:
                    each.result(PATIENCE)
                assert refused.value.code == "ROW_LOCKED"
                assert f"its row is locked by session {psql.info.backend_pid} (" in str(refused.value)
                assert f"SELECT pg_terminate_backend({psql.info.backend_pid})" in str(refused.value)
            assert not any(each.done() for each in held)
        for each in held:
            each.result(PATIENCE)
        assert map.remove(key) is ServedBy.SHARD


type Begin = Callable[..., Future[Any]]


@pytest.fixture(params=["blocking", "asyncio"])
def begin(request: pytest.FixtureRequest) -> Iterator[Begin]:
    """Begins an operation of a map, in this form of it."""
    if request.param == "blocking":
        with ThreadPoolExecutor(20) as threads:
            yield lambda grid, map, name, *given: threads.submit(getattr(grid.map(map), name), *given)
        return
    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever)
    thread.start()
    yield lambda grid, map, name, *given: asyncio.run_coroutine_threadsafe(
        getattr(grid.async_map(map), name)(*given), loop
    )
    loop.call_soon_threadsafe(loop.stop)
    thread.join()
    loop.close()


# As ALTER TABLE does.
LOCK = "LOCK TABLE kv.entries IN ACCESS EXCLUSIVE MODE"


def test_reads_of_a_locked_table_hold_up_no_other_map_and_are_answered_when_it_is_free(
    open_resilient: Open, grid: GridUnderTest, shards: Shards, begin: Begin
):
    # What was written directly is read directly for as long as that.
    resilient = open_resilient(fallback={"overlay": "10m", "direct-timeout": "10m"})
    keys = [fresh_key_where(lambda key: shards.owner(key) == "shard-1") for _ in range(8)]
    for key in keys:
        assert resilient.map("kv").put_if_absent(key, "v").applied
        assert resilient.map("blobs").put_if_absent(key, b"v").applied
    with grid.connect("shard-1") as psql, psql.transaction():
        psql.execute(LOCK)
        held = [begin(resilient, "kv", "get", key) for key in keys]
        time.sleep(0.3)  # they have met the lock
        for key in keys:
            assert begin(resilient, "blobs", "get", key).result(PATIENCE).value == b"v"
            assert begin(resilient, "blobs", "replace", key, b"v", b"w").result(PATIENCE).applied
            begin(resilient, "blobs", "put", key, b"x").result(PATIENCE)
        assert not any(each.done() for each in held)
    assert [each.result(PATIENCE).value for each in held] == ["v"] * len(keys)


@latency_bound(4)
def test_a_read_of_a_table_that_stays_locked_fails_in_time(
    open_resilient: Open, grid: GridUnderTest, shards: Shards, begin: Begin, within: float
):
    resilient = open_resilient(connections={"socket-timeout": "1s"}, fallback={"direct-timeout": "2s", "overlay": "1m"})
    keys = [fresh_key_where(lambda key: shards.owner(key) == "shard-1") for _ in range(8)]
    with no_direct_timeout():
        for key in keys:
            assert resilient.map("kv").put_if_absent(key, "v").applied
    with grid.connect("shard-1") as psql, psql.transaction(), direct_timeout_only_if(lambda failure: "due to lock" in failure):
        psql.execute(LOCK)
        for each in [begin(resilient, "kv", "get", key) for key in keys]:
            with pytest.raises(throughline.RefusedError) as refused:
                each.result(within)
            assert refused.value.code == "SHARD_UNAVAILABLE"
            assert "within 2000 ms (fallback.direct-timeout); the last failure: canceling statement due to lock" in str(
                refused.value
            )
