"""A map that is marked as having interceptors. Members set that mark in SerializedMapsTest of grid-client."""

import time
from concurrent.futures import Future
from unittest.mock import Mock

import pytest
from conftest import PATIENT, fresh_key
from memory import assert_cached
from throughline import Decision, Reading, RefusedError, ServedBy
from throughline.running import Running


def on_all_shards(grid, statement):
    for primary in grid.primaries().values():
        with primary:
            primary.execute(statement)


@pytest.fixture(scope="module", autouse=True)
def marked(grid):
    on_all_shards(grid, "INSERT INTO throughline.intercepted_map VALUES ('kv')")
    yield
    on_all_shards(grid, "DELETE FROM throughline.intercepted_map")


def test_members_serve_every_value(open_resilient, kv, key):
    map = open_resilient(fallback=PATIENT).map("kv")
    map.remove(key)
    assert map.get(key) == Reading(None, ServedBy.SHARD)

    sent = time.monotonic()
    assert map.put_if_absent(key, "one") == Decision(True, None)
    assert_cached(kv, key, "one", since=sent)  # A direct write would have evicted it.
    assert map.put_if_absent(key, "two") == Decision(False, "one")
    assert map.replace(key, "other", "two") == Decision(False, "one")
    assert map.replace(key, "one", "two") == Decision(True, None)
    assert map.get(key) == Reading("two", ServedBy.CACHE)


def test_direct_puts_and_gets_go_through_the_members(open_resilient, shards):
    entries = {fresh_key(): "seen" for _ in range(10)}
    assert open_resilient().map("kv").put_all_direct(entries) == dict.fromkeys(entries, ServedBy.CACHE)
    assert {key: value for key, (_, _, value) in shards.values("kv", entries).items()} == entries
    assert open_resilient().map("kv").get_all_direct(entries) == dict.fromkeys(entries, Reading("seen", ServedBy.CACHE))


def test_a_put_that_no_member_takes_is_refused_and_never_stored(open_resilient, kv, shards, key):
    map = open_resilient(attempts={"max-clock-skew": "3s"}).map("kv")
    kv.lock(key)
    try:
        with pytest.raises(RefusedError, match=r"MAP_INTERCEPTED.*did not answer"):
            map.put(key, "late")
    finally:
        kv.force_unlock(key)

    assert kv.get(key) is None
    assert shards.value("kv", key) is None


def test_a_call_that_is_turned_back_twice_goes_to_its_member_once():
    call, answer = Running(Mock()), Future()
    call.if_intercepted = Mock(return_value=answer)
    for _ in range(2):
        call.fail(RefusedError("MAP_INTERCEPTED", "the map has an interceptor"))
    answer.set_result("from the member")
    assert call.result.result(0) == "from the member"
    call.if_intercepted.assert_called_once()
