"""A direct write whose answer is lost is sent again, and takes effect once."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from queue import SimpleQueue
from typing import Any
from unittest.mock import patch

import pytest
import throughline
from throughline import Decision, ServedBy
from throughline.cutoff import HeldFailures
from throughline.failures import Patience

from conftest import Open, fresh_key_where
from grid_under_test import GridUnderTest
from memory import await_evicted
from patience import PATIENCE, direct_timeout_only_if, no_direct_timeout
from shards import Shards
from tcp_proxy import TcpProxy

pytestmark = pytest.mark.gate


@pytest.fixture
def proxy(grid: GridUnderTest) -> Iterator[TcpProxy]:
    with TcpProxy(grid.primary_addresses["shard-1"]) as proxy:
        yield proxy


@pytest.fixture
def map(open_resilient: Open, grid: GridUnderTest, proxy: TcpProxy) -> throughline.ResilientMap:
    shards = {name: {"hosts": [address]} for name, address in grid.primary_addresses.items()}
    shards["shard-1"]["hosts"] = [proxy.address]
    return open_resilient(shards=shards).map("kv")


@pytest.fixture
def key(shards: Shards) -> str:
    return fresh_key_where(lambda key: shards.owner(key) == "shard-1")


Call = Callable[[throughline.ResilientMap, str], Any]

CALLS: dict[str, tuple[Call, Any, str | None]] = {
    "remove": (lambda map, key: map.remove(key), ServedBy.SHARD, None),
    "put_if_absent": (lambda map, key: map.put_if_absent(key, "new"), Decision(True, None), "new"),
    "replace": (lambda map, key: map.replace(key, "old", "new"), Decision(True, None), "new"),
}


@pytest.mark.parametrize("call, answer, value", CALLS.values(), ids=CALLS)
def test_a_write_whose_answer_is_lost_takes_effect_once(
    map: throughline.ResilientMap, proxy: TcpProxy, key: str, shards: Shards, call: Call, answer: Any, value: str | None
):
    map.remove(key)
    if isinstance(answer, Decision) and call is CALLS["replace"][0]:
        map.put_if_absent(key, "old")
    before = shards.rows("kv", key)[0].operations
    with ThreadPoolExecutor(1) as thread:
        lost = proxy.lose_the_answer_to(key.encode())
        answered = thread.submit(call, map, key)
        assert lost.wait(PATIENCE)
        (sent,) = shards.rows("kv", key)
        assert sent.value == value and sent.operations[1:] == before
        assert not answered.done()
        proxy.heal()
        assert answered.result(PATIENCE) == answer
    (row,) = shards.rows("kv", key)
    assert (row.value, row.attempts) == (value, sent.attempts)
    assert row.not_before > sent.not_before


def test_a_write_whose_answer_is_lost_does_not_overwrite_what_came_after_it(
    map: throughline.ResilientMap, resilient: throughline.ResilientGrid, proxy: TcpProxy, key: str, shards: Shards
):
    map.remove(key)
    with ThreadPoolExecutor(1) as thread:
        lost = proxy.lose_the_answer_to(key.encode())
        answered = thread.submit(map.put_if_absent, key, "first")
        assert lost.wait(PATIENCE)
        assert resilient.map("kv").replace(key, "first", "second").applied
        proxy.heal()
        assert answered.result(PATIENCE) == Decision(True, None)
    assert shards.value("kv", key) == "second"
    assert map.get(key).value == "second"


def test_a_write_that_is_never_answered_is_unknown_and_one_never_sent_is_refused(
    open_resilient: Open, grid: GridUnderTest, proxy: TcpProxy, key: str, shards: Shards
):
    hosts = {name: {"hosts": [address]} for name, address in grid.primary_addresses.items()}
    hosts["shard-1"]["hosts"] = [proxy.address]
    map = open_resilient(
        shards=hosts, connections={"socket-timeout": "1s"}, fallback={"direct-timeout": "2s"}
    ).map("kv")
    with no_direct_timeout():
        map.remove(key)
    lost = proxy.lose_the_answer_to(key.encode())
    with direct_timeout_only_if(lambda _: lost.is_set()), pytest.raises(throughline.UnknownOutcomeError) as unknown:
        map.put_if_absent(key, "may be there")
    assert unknown.value.code == "WRITE_TIMEOUT"
    assert "the shard did not answer within 2000 ms (fallback.direct-timeout); the last failure: " in str(unknown.value)
    assert shards.value("kv", key) == "may be there"

    with pytest.raises(throughline.RefusedError) as refused:
        map.remove(key)
    assert refused.value.code == "SHARD_UNAVAILABLE"
    assert shards.value("kv", key) == "may be there"
    proxy.heal()
    with no_direct_timeout():
        assert map.get(key).value == "may be there"


@pytest.fixture
def abandon(open_resilient, grid, proxy, key):
    """Returns what makes a call fail as unknown, while the proxy keeps its bytes from some words on."""
    hosts = {shard: {"hosts": [address]} for shard, address in grid.primary_addresses.items()}
    hosts["shard-1"]["hosts"] = [proxy.address]
    far = open_resilient(shards=hosts, connections={"socket-timeout": "3s"}).map("kv")

    def abandon(name, words):
        proxy.hold_from(words.encode())
        # The client would give up before the cutoff, as it does if its last try is the one that gets lost.
        with patch.object(Patience, "is_over", lambda _: proxy._held is not None), pytest.raises(throughline.UnknownOutcomeError):
            CALLS[name][0](far, key)

    return abandon


@pytest.mark.parametrize("name", ["remove", "replace"])
def test_a_write_that_has_failed_as_unknown_does_not_overwrite_a_later_put(abandon, kv, proxy, key, shards, name):
    abandon(name, key)
    kv.set(key, "old")
    proxy.deliver()
    assert shards.value("kv", key) == "old"


def test_a_members_delete_waits_for_an_insert_that_has_passed_its_cutoff(abandon, client, grid, proxy, key, shards):
    abandon("put_if_absent", "SET CONSTRAINTS")
    deleted = client.get_map("kv").delete(key)
    with grid.connect("shard-1") as shard:
        while not deleted.done() and not shard.execute("SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND NOT granted").fetchone():
            shard.execute("SELECT pg_sleep(0.005)")
    proxy.deliver()
    deleted.result()
    assert shards.value("kv", key) is None


def test_a_client_that_stalls_before_its_commit_does_not_hold_up_a_members_delete(abandon, kv, proxy, key, shards):
    abandon("put_if_absent", "SET CONSTRAINTS")
    kv.delete(key)
    proxy.deliver()
    assert shards.value("kv", key) is None


def test_the_key_of_an_unknown_write_is_evicted_after_its_cutoff(map, kv, proxy, key):
    map.put_if_absent(key, "old")
    proxy.hold_from(key.encode())
    # The test decides when the failure is reported, so that it can cache the key between the two evictions.
    reports: SimpleQueue[Callable[[], None]] = SimpleQueue()
    with patch.object(Patience, "is_over", lambda _: proxy._held is not None), ThreadPoolExecutor(1) as thread:
        sent = time.monotonic()
        kv.set(key, "old")
        with patch.object(HeldFailures, "report_at", lambda _, moment, report: reports.put(report)):
            call = thread.submit(map.remove, key)
            report = reports.get(timeout=PATIENCE)
        try:
            await_evicted(kv, key, since=sent)
            sent = time.monotonic()
            kv.set(key, "old")
        finally:
            report()
        assert isinstance(call.exception(60), throughline.UnknownOutcomeError)

    await_evicted(kv, key, since=sent)


def test_of_all_connections_to_a_lost_primary_one_alone_is_waited_for(
    open_resilient: Open, grid: GridUnderTest, proxy: TcpProxy, key: str
):
    hosts = {name: {"hosts": [address]} for name, address in grid.primary_addresses.items()}
    hosts["shard-1"]["hosts"] = [proxy.address]
    resilient = open_resilient(shards=hosts, connections={"socket-timeout": "1s"})
    shard = resilient._fallbacks.shards["shard-1"]
    for connection in [shard._pool.getconn(PATIENCE) for _ in range(4)]:
        shard._pool.putconn(connection)
    proxy.fall_silent()
    silent_since = time.monotonic()
    with no_direct_timeout(), patch.object(shard, "after", wraps=shard.after) as after_failure:
        assert resilient.map("kv").put_if_absent(key, "v") == Decision(True, None)
    failed = {call.args[0] for call in after_failure.call_args_list}
    assert sum(connection.opened < silent_since for connection in failed) == 1


def test_hosts_that_lead_to_another_shard_are_noticed(open_resilient: Open, grid: GridUnderTest, key: str, shards: Shards):
    one, two = grid.primary_addresses["shard-1"], grid.primary_addresses["shard-2"]
    map = open_resilient(
        shards={"shard-1": {"hosts": [two]}, "shard-2": {"hosts": [one]}},
        connections={"socket-timeout": "1s"},
        fallback={"direct-timeout": "2s"},
    ).map("kv")
    with (
        direct_timeout_only_if(lambda failure: "lead to shard-2" in failure),
        pytest.raises(throughline.RefusedError, match="the hosts of shard-1 lead to shard-2; correct shards.shard-1.hosts"),
    ):
        map.remove(key)
    shards.assert_no_row("kv", key)
