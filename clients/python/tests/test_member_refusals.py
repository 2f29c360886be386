"""What a put makes of its member's answer, and a decision of an evict that is late: with real shards behind them."""

import time
from collections.abc import Iterator
from concurrent.futures import Future
from dataclasses import replace
from typing import Any
from uuid import uuid4

import psycopg
import pytest
import throughline
from hazelcast import HazelcastClient
from hazelcast.errors import HazelcastError, TargetDisconnectedError
from throughline import ServedBy
from throughline.breaker import Work
from throughline.copies import DirectWrite
from throughline.fallbacks import Fallbacks, Route
from throughline.key_order import Turn
from throughline.operation import Verb
from throughline.resilient_write import ResilientPut, ShardWrite
from throughline.settings import Settings
from throughline.shard_map import first_routes
from throughline.statements import Kind
from throughline.write_queues import WriteQueues

from conftest import fresh_key
from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards
from test_overload import await_hanging_client, held_row

pytestmark = pytest.mark.gate


class Member:
    """Answers each put with this error, and no evict."""

    name = "kv"

    def __init__(self, error: Exception | None = None):
        self._error = error

    def set(self, key: str, value: Any, ttl_millis: int) -> Future[None]:
        answer: Future[None] = Future()
        answer.set_exception(self._error)
        return answer

    def of_all(self, keys: set[str], awaited: set[str], changes: Any) -> dict[str, Future[None]]:
        return {key: Future() for key in keys}


@pytest.fixture
def settings(grid: GridUnderTest, request: pytest.FixtureRequest) -> Settings:
    """The cache-timeout also sets an attempt's deadline, and says how long a quick shard may take. No stall is this long."""
    return replace(Settings.read(grid.settings_file), cache_timeout=getattr(request, "param", 30))


@pytest.fixture
def fallbacks(settings: Settings, client: HazelcastClient) -> Iterator[Fallbacks]:
    fallbacks = Fallbacks(settings, client.partition_service, first_routes(settings))
    yield fallbacks
    fallbacks.close()


def route_of(fallbacks: Fallbacks, verb: Verb, key: str) -> Route:
    return fallbacks.route(verb, fallbacks.settings.maps["kv"], key)


def put(fallbacks: Fallbacks, route: Route, error: Exception) -> ServedBy:
    member = Member(error)
    write = DirectWrite(Kind.PUT, route.operation, fallbacks.settings.maps["kv"], "v", None, 1000)
    queues = WriteQueues(fallbacks.placement, write.map, member)
    return ResilientPut(route, write, member, member, fallbacks.timeouts, queues).start("v", Turn()).result(PATIENCE)


def refusal(code: str) -> HazelcastError:
    return HazelcastError(f"Exception from server: X: [REFUSED {code}] put of key 'a': no.\n\tat Some.java")


@pytest.mark.parametrize("code", ["DATABASE_REFUSED", "OVERLOADED", "SHARD_UNAVAILABLE", "NOT_REPLICATED"])
def test_a_refusal_after_the_partition_has_moved_is_asked_of_the_shard(
    fallbacks: Fallbacks, key: str, shards: Shards, code: str
):
    """The member that had it before may have stored it."""
    route = route_of(fallbacks, Verb.PUT, key)
    assert route.owner_is_the_same()
    with pytest.raises(throughline.RefusedError) as refused:
        put(fallbacks, route, refusal(code))
    assert refused.value.code == code
    shards.assert_no_row("kv", key)
    for moved in (replace(route, member=uuid4()), replace(route, member=None)):
        assert put(fallbacks, moved, refusal(code)) is ServedBy.SHARD
    shards.assert_written_directly("kv", key, "v")


def started_put(fallbacks: Fallbacks, route: Route) -> ResilientPut:
    """Its member has not answered, and its fallback is the test's to play."""
    member = Member()
    write = DirectWrite(Kind.PUT, route.operation, fallbacks.settings.maps["kv"], "v", None, 1000)
    return ResilientPut(route, write, member, member, fallbacks.timeouts, WriteQueues(fallbacks.placement, write.map, member))


def test_a_late_duplicate_ends_a_fallback_that_has_not_reached_the_shard(fallbacks: Fallbacks, key: str):
    late = started_put(fallbacks, route_of(fallbacks, Verb.PUT, key))

    late.failed_late(refusal("DATABASE_REFUSED"))

    assert str(late.result.exception(0)) == "[REFUSED DATABASE_REFUSED] put of key 'a': no."
    assert late.sending.is_called_off


@pytest.mark.parametrize(
    ("code", "sent", "expected"),
    [
        ("NOT_REPLICATED", False, "[REFUSED NOT_REPLICATED] put of key 'a': no."),
        ("DATABASE_REFUSED", True, "[UNKNOWN DATABASE_REFUSED] put of key 'a': no. Another try"),
        ("NOT_REPLICATED", True, "[UNKNOWN WRITE_TIMEOUT]"),
    ],
)
def test_a_fallback_that_times_out_keeps_the_refusal(fallbacks: Fallbacks, key: str, code: str, sent: bool, expected: str):
    route = route_of(fallbacks, Verb.PUT, key)
    late = started_put(fallbacks, route)
    if sent:
        late.sending.begin()

    late.failed_late(refusal(code))
    late.not_written(route.shard.patience(route.operation).timed_out(may_be_stored=True))

    assert str(late.result.exception(0)).startswith(expected)


def test_a_duplicate_stays_the_reason_if_the_shard_fails_before_the_next_try(fallbacks: Fallbacks, key: str):
    route = route_of(fallbacks, Verb.PUT, key)
    patience = route.shard.patience(route.operation)
    patience.duplicate = psycopg.errors.UniqueViolation("duplicate key")

    assert "[REFUSED DATABASE_REFUSED]" in str(patience.timed_out(may_be_stored=False))
    assert "23505" in str(patience.timed_out(may_be_stored=False))


def test_a_refusal_of_the_value_holds_wherever_the_partition_is(fallbacks: Fallbacks, key: str, shards: Shards):
    moved = replace(route_of(fallbacks, Verb.PUT, key), member=uuid4())
    with pytest.raises(throughline.RefusedError) as refused:
        put(fallbacks, moved, refusal("VALUE_TOO_LARGE"))
    assert refused.value.code == "VALUE_TOO_LARGE"
    shards.assert_no_row("kv", key)


@pytest.mark.parametrize(
    "error, is_well",
    [(refusal("CLOCK_SKEW"), True), (refusal("ATTEMPT_OVERTAKEN"), True), (TargetDisconnectedError("gone"), False)],
    ids=["clock skew", "overtaken", "gone"],
)
def test_a_member_that_refuses_an_attempt_as_it_should_is_asked_again(
    fallbacks: Fallbacks, shards: Shards, error: Exception, is_well: bool
):
    keys = [fresh_key() for _ in range(6)]
    member = route_of(fallbacks, Verb.PUT, keys[0]).member
    routes = [replace(route_of(fallbacks, Verb.PUT, key), member=member) for key in keys]
    for route in routes:
        assert put(fallbacks, route, error) is ServedBy.SHARD
        shards.assert_written_directly("kv", route.operation.key, "v")
    assert any(route.breaker(Work.WRITE).is_open for route in routes) is not is_well


def test_an_attempt_of_a_wrong_clock_seals_nothing(fallbacks: Fallbacks, key: str, shards: Shards):
    """Its deadline may be minutes ahead; the direct write has the right one, as by then the shard has told the time."""
    route = route_of(fallbacks, Verb.PUT, key)
    put(fallbacks, route, refusal("CLOCK_SKEW"))
    (row,) = shards.rows("kv", key)
    assert row.not_before < route.shard.now() + 100
    overtaken = route_of(fallbacks, Verb.PUT, fresh_key())
    put(fallbacks, overtaken, refusal("ATTEMPT_OVERTAKEN"))
    (row,) = shards.rows("kv", overtaken.operation.key)
    assert row.not_before > overtaken.shard.now() + 100


@pytest.mark.parametrize("settings", [0.25], ids=["usual timeout"], indirect=True)
@pytest.mark.parametrize("shard_is_slow", [False, True], ids=["quick shard", "slow shard"])
def test_an_evict_that_is_late_counts_only_where_the_shard_was_quick(
    fallbacks: Fallbacks, grid: GridUnderTest, key: str, shards: Shards, shard_is_slow: bool
):
    queues = WriteQueues(fallbacks.placement, fallbacks.settings.maps["kv"], Member())
    route = route_of(fallbacks, Verb.REMOVE, key)

    def remove() -> Future[ServedBy]:
        write = DirectWrite(Kind.REMOVE, route.operation, fallbacks.settings.maps["kv"], None, None, 1000)
        return ShardWrite(route, fallbacks.timeouts).start(write, queues, Turn())

    remove().result(PATIENCE)
    for _ in range(3):
        if shard_is_slow:
            with held_row(grid, shards, key):
                removed = remove()
                await_hanging_client(grid, shards, key)
                with pytest.raises(TimeoutError):
                    removed.result(0.4)
        else:
            removed = remove()
        removed.result(PATIENCE)
    if not shard_is_slow:
        # A busy machine makes the shard slow now and then, and such a removal rightly does not count.
        deadline = time.monotonic() + PATIENCE
        while not route.breaker(Work.WRITE).is_open and time.monotonic() < deadline:
            remove().result(PATIENCE)
    assert route.breaker(Work.WRITE).is_open is not shard_is_slow
