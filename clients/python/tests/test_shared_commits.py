"""Direct puts and removes share commits, and each still has an outcome of its own."""

import threading
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from datetime import timedelta
from typing import Any
from unittest.mock import patch

import pytest
import throughline
from conftest import PATIENT, Open, fresh_key, fresh_key_where, from_new_thread
from grid_under_test import GridUnderTest
from hazelcast.core import HazelcastJsonValue
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap
from shards import Shards
from tcp_proxy import TcpProxy
from test_key_formats import eventually
from test_overload import held_row, no_timeouts
from throughline import Reading, ServedBy
from throughline.attempt import AttemptEnvelope
from throughline.breaker import Breaker
from throughline.map_operations import MapOperations
from throughline.operation import Verb
from throughline.resilient_write import ResilientPut
from throughline.shard import DirectShard
from throughline.statements import Kind

SHARD = "shard-1"
SOON = 60


@pytest.fixture
def resilient(open_resilient: Open) -> throughline.ResilientGrid:
    # With this socket timeout, a busy machine does not make a batch run into its time limit.
    return open_resilient(connections={"socket-timeout": "40s"}, fallback={"direct-timeout": "45s", "overlay": "1m"})


@pytest.fixture
def direct(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every breaker is open, so puts go straight to their shards."""
    monkeypatch.setattr(Breaker, "allows", lambda _: False)


@contextmanager
def piling_up(resilient: throughline.ResilientGrid) -> Iterator[None]:
    """Keeps the threads that send batches busy, so that all writes wait when the first batch is made."""
    go_on = threading.Event()
    for lanes in resilient._fallbacks.lanes.values():
        for _ in range(resilient._settings.connections):
            lanes.batches.submit(go_on.wait)
    try:
        yield
    finally:
        go_on.set()


def keys_of_shard(shards: Shards, count: int) -> list[str]:
    return [fresh_key_where(lambda key: shards.owner(key) == SHARD) for _ in range(count)]


def commits(grid: GridUnderTest, schema: str, keys: list[str]) -> int:
    """Counts the transactions that have last written these rows."""
    with grid.connect(SHARD) as shard:
        query = f"SELECT count(*), count(DISTINCT xmin::text) FROM {schema}.entries WHERE key = ANY (%s)"
        rows, transactions = shard.execute(query, [keys]).fetchone()
    assert rows == len(keys)
    return transactions


def all_from_the_shard(calls: list[Future[Any]]) -> bool:
    return {call.result(SOON) for call in calls} == {ServedBy.SHARD}


@contextmanager
def trigger(grid: GridUnderTest, body: str) -> Iterator[None]:
    with grid.superuser(SHARD) as superuser:
        superuser.execute(
            f"CREATE FUNCTION kv.in_batch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {body}; RETURN NEW; END $$;"
            " CREATE TRIGGER in_batch AFTER INSERT OR UPDATE ON kv.entries FOR EACH ROW EXECUTE FUNCTION kv.in_batch()"
        )
        try:
            yield
        finally:
            superuser.execute("DROP FUNCTION kv.in_batch CASCADE")


def test_the_fallbacks_from_a_frozen_member_share_commits_and_none_is_refused(
    open_resilient: Open, grid: GridUnderTest, shards: Shards
):
    """They are more than fallback.queue-limit, but each has been sent to the cache."""
    resilient = open_resilient(
        connections={"socket-timeout": "40s"}, fallback={"direct-timeout": "45s", "overlay": "1m", "queue-limit": 1000}
    )
    kv = resilient._operations("kv")
    member = resilient.hazelcast.cluster_service.get_members()[0]
    owner = resilient.hazelcast.partition_service.get_partition_owner
    keys = [fresh_key_where(lambda key: shards.owner(key) == SHARD and owner(shards.partition(key)) == member.uuid) for _ in range(1100)]
    with grid.stalled(f"{member.address.host}:{member.address.port}"):
        with piling_up(resilient):
            with no_timeouts(resilient):
                puts = [kv.put(key, key) for key in keys]
            eventually(lambda: resilient._fallbacks.lanes[SHARD].writes._taken == len(keys))
        assert all_from_the_shard(puts)
    assert commits(grid, "kv", keys) <= 20
    assert {key: value for key, (_, _, value) in shards.values("kv", keys).items()} == {key: key for key in keys}


@pytest.mark.usefixtures("direct")
def test_puts_share_a_commit_and_each_keeps_its_time_to_live(
    resilient: throughline.ResilientGrid, grid: GridUnderTest, shards: Shards
):
    keys = keys_of_shard(shards, 3)
    for name in ("codes", "plain_rows"):
        map = resilient._operations(name)
        # Each owner soon updates its rows of a plain map to fill in the max-idle, so xmin does not tell who has inserted them.
        with patch.object(DirectShard, "write_copies", autospec=True, side_effect=DirectShard.write_copies) as sent:
            with piling_up(resilient):
                calls = [map.put(keys[0], "hour", 3600), map.put(keys[1], "permanent"), map.put(keys[2], "day", 86400)]
            assert all_from_the_shard(calls)
        assert {len(batch.args[2]) for batch in sent.call_args_list} == {len(keys)}
        with grid.connect(SHARD) as shard:
            query = f"SELECT value, ceil(extract(epoch FROM expires_at - now()) / 3600) FROM {name}.entries WHERE key = %s"
            assert [shard.execute(query, [key]).fetchone() for key in keys] == [("hour", 1), ("permanent", None), ("day", 24)]


@pytest.mark.usefixtures("direct")
@pytest.mark.parametrize(
    ("name", "key_of", "value"),
    [
        ("kv", lambda number: f'{number} "{{,}}" \\ NULL', "NULL"),
        ("documents", str, HazelcastJsonValue('{"a":  "\\\\ \\" {,}"}')),
        ("blobs", str, b'\0\\"'),
        ("longs", int, ""),
        ("uuids", lambda number: uuid.UUID(int=number << 64), "v"),
        ("objects", lambda number: [str(number), "key"], {"a": 1}),
        ("orders-shared", int, "v"),
        ("results-shared", lambda number: str(number) * (1 + number % 2 * 200), "v"),
    ],
    ids=["text", "json", "binary", "long keys", "uuids", "objects", "pattern", "plain pattern with long and short keys"],
)
def test_batches_write_every_kind_of_map(resilient: throughline.ResilientGrid, name: str, key_of: Any, value: Any):
    map, first = resilient._operations(name), uuid.uuid4().int >> 66
    keys = [key_of(first + number) for number in range(12)]
    with piling_up(resilient):
        puts = [map.put(key, value) for key in keys]
    assert all_from_the_shard(puts)
    assert [map.get(key).result().value for key in keys] == [value] * 12
    with piling_up(resilient):
        removes = [map.remove(key) for key in keys[:6]]
    assert all_from_the_shard(removes)
    stock = resilient.hazelcast.get_map(name).blocking()
    cached_keys = [map._conversions.keys.cached(map._conversions.key_column(key)) for key in keys]
    # On a plain map the gets have made the members load the keys, and with open breakers no remove waits for its eviction.
    eventually(lambda: [stock.contains_key(key) for key in cached_keys] == [False] * 6 + [True] * 6)


@pytest.mark.usefixtures("direct")
def test_of_a_keys_waiting_writes_only_the_newest_is_sent(resilient: throughline.ResilientGrid, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    with piling_up(resilient):
        calls = [from_new_thread(kv.put, key, f"put {number}") for number in range(50)]
    assert all_from_the_shard(calls)
    (row,) = shards.rows("kv", key)
    assert (row.value, len(row.operations)) == ("put 49", 1)


@pytest.mark.usefixtures("direct")
def test_a_trigger_sees_every_value_of_a_key(resilient: throughline.ResilientGrid, grid: GridUnderTest, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    with trigger(grid, "IF new.value = 'bad' THEN RAISE 'bad value'; END IF"):
        with piling_up(resilient):
            bad, good = kv.put(key, "bad"), from_new_thread(kv.put, key, "good")
        assert good.result(SOON) is ServedBy.SHARD
        assert "bad value" in str(bad.exception(SOON))
    assert shards.value("kv", key) == "good"


def attempted(kv: MapOperations[str], key: str, value: str, seconds: float = 30) -> tuple[Callable[[], object], Callable[[], Future[ServedBy]]]:
    """Begins a put, and returns what delivers its attempt and what begins its fallback."""
    route = kv._route(Verb.PUT, key)
    write = kv._write(route, Kind.PUT, value)
    sent = route.shard.attempt(write.id, seconds)
    put = ResilientPut(route, write, kv._cache, kv._invalidations, kv.fallbacks.timeouts, kv._queues)
    return lambda: kv._cache.set(key, AttemptEnvelope(sent.attempt, value), 0).result(), lambda: put._fall_back(sent) or put.result


@pytest.mark.usefixtures("direct")
def test_a_write_is_not_skipped_for_an_older_one_that_falls_back_later(resilient: throughline.ResilientGrid, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    deliver, fall_back = attempted(kv, key, "older")
    deliver()
    with piling_up(resilient):
        calls = [kv.put(key, "newer"), fall_back()]
    assert all_from_the_shard(calls)
    assert shards.value("kv", key) == "newer"


@pytest.mark.usefixtures("direct")
def test_the_attempt_of_a_skipped_write_is_kept_out(resilient: throughline.ResilientGrid, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    deliver, fall_back = attempted(kv, key, "older")
    with piling_up(resilient):
        calls = [fall_back(), kv.put(key, "newer")]
    assert all_from_the_shard(calls)
    with pytest.raises(HazelcastError, match="ATTEMPT_OVERTAKEN"):
        deliver()
    assert shards.value("kv", key) == "newer"


def test_a_fallback_that_postgresql_refuses_is_refused_for_certain(resilient: throughline.ResilientGrid, grid: GridUnderTest, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    deliver, fall_back = attempted(kv, key, "bad")
    with trigger(grid, "IF new.value = 'bad' THEN RAISE 'bad value'; END IF"), pytest.raises(throughline.RefusedError, match="bad value"):
        fall_back().result(SOON)
    with pytest.raises(HazelcastError, match="ATTEMPT_OVERTAKEN"):
        deliver()
    assert shards.value("kv", key) is None


def test_a_fallback_is_unknown_if_postgresql_refuses_its_seal_too(resilient: throughline.ResilientGrid, grid: GridUnderTest, shards: Shards):
    kv, (key,) = resilient._operations("kv"), keys_of_shard(shards, 1)
    _, fall_back = attempted(kv, key, "bad", seconds=0.25)
    body = f"IF new.key = '{key}' THEN RAISE '% value', coalesce(new.value, 'no'); END IF"
    with trigger(grid, body), pytest.raises(throughline.UnknownOutcomeError, match="bad value"):
        fall_back().result(SOON)


@pytest.mark.usefixtures("direct")
def test_a_failing_a_locked_and_a_slow_row_harm_only_themselves(open_resilient: Open, grid: GridUnderTest, shards: Shards):
    resilient = open_resilient(connections={"socket-timeout": "20s"}, fallback={"direct-timeout": "90s"})
    kv, (failing, locked, slow, *others) = resilient._operations("kv"), keys_of_shard(shards, 200)
    kv.put(locked, "before").result()
    body = """IF new.value = 'failing' THEN RAISE 'bad value'; END IF;
        WHILE new.value = 'slow' AND NOT pg_try_advisory_xact_lock(66) LOOP PERFORM pg_sleep(0.01); END LOOP"""
    with trigger(grid, body):
        with grid.connect(SHARD) as psql, psql.transaction():
            psql.execute("SELECT pg_advisory_xact_lock(66) FROM kv.entries WHERE key = %s FOR UPDATE", [locked])
            with piling_up(resilient):
                refused, held = kv.put(failing, "failing"), [kv.put(locked, "after"), kv.put(slow, "slow")]
                calls = [kv.put(key, "v") for key in others]
            assert all_from_the_shard(calls)
            assert refused.exception(SOON).code == "DATABASE_REFUSED"
            assert commits(grid, "kv", others) < len(others) / 2
            eventually(lambda: set(kv._queues._queues[SHARD, Kind.PUT]._suspects) == {locked, slow})

            with piling_up(resilient):
                held.append(from_new_thread(kv.put, locked, "after"))
                calls = [kv.put(key, "w") for key in others]
            assert all_from_the_shard(calls)
            assert commits(grid, "kv", others) == 1, "a later write of the locked key breaks no batch"
            assert not any(call.done() for call in held)
        assert all_from_the_shard(held)
    assert [shards.value("kv", key) for key in (failing, locked, slow)] == [None, "after", "slow"]


@pytest.mark.usefixtures("direct")
def test_the_writes_of_a_locked_key_have_a_queue_limit_of_their_own(open_resilient: Open, grid: GridUnderTest, shards: Shards):
    resilient = open_resilient(fallback={"queue-limit": 10, "direct-timeout": "180s"})
    kv, (locked, other) = resilient._operations("kv"), keys_of_shard(shards, 2)
    kv.put(locked, "before").result()
    with grid.connect(SHARD) as psql, psql.transaction():
        psql.execute("SELECT FROM kv.entries WHERE key = %s FOR UPDATE", [locked])
        calls = []
        for _ in range(20):
            calls.append(from_new_thread(kv.remove, locked))
            assert kv.remove(other).result(SOON) is ServedBy.SHARD
            eventually(lambda: locked in kv._queues._queues[SHARD, Kind.REMOVE]._suspects)
    assert {error.code for call in calls if (error := call.exception(SOON))} == {"OVERLOADED"}


@pytest.mark.usefixtures("direct")
def test_a_batch_whose_answer_is_lost_is_sent_again_and_overwrites_nothing(open_resilient: Open, grid: GridUnderTest, shards: Shards):
    keys = keys_of_shard(shards, 20)
    with TcpProxy(grid.primary_addresses[SHARD]) as proxy:
        hosts = {name: {"hosts": [proxy.address if name == SHARD else address]} for name, address in grid.primary_addresses.items()}
        resilient = open_resilient(shards=hosts, connections={"socket-timeout": "40s"}, fallback={"direct-timeout": "45s"})
        lost = proxy.lose_the_answer_to(keys[0].encode())
        with piling_up(resilient):
            puts = [resilient._operations("kv").put(key, "first") for key in keys]
        assert lost.wait(SOON)
        before = shards.rows("kv", keys[0])[0]
        shards.overwrite("kv", keys[0], "second")
        # The next deadline must be later even if the client's estimate of the shard's clock is set back.
        eventually(lambda: shards.rows("kv", keys[0])[0].age > timedelta(seconds=0.5))
        proxy.heal()
        assert all_from_the_shard(puts)
    (row,) = shards.rows("kv", keys[0])
    assert (row.value, row.attempts) == ("second", before.attempts)
    assert row.not_before > before.not_before
    assert commits(grid, "kv", keys) == 1


@pytest.mark.usefixtures("direct")
def test_a_row_that_is_overtaken_is_sent_again_without_the_others(resilient: throughline.ResilientGrid, grid: GridUnderTest, shards: Shards):
    kv, keys = resilient._operations("kv"), keys_of_shard(shards, 5)
    kv.remove(keys[0]).result()
    with grid.connect(SHARD) as shard:
        shard.execute("UPDATE kv.entries SET not_before = not_before + 50000 WHERE key = %s", [keys[0]])
    with piling_up(resilient):
        puts = [kv.put(key, "v") for key in keys]
    assert all_from_the_shard(puts)
    assert (shards.value("kv", keys[0]), commits(grid, "kv", keys)) == ("v", 2)


def test_put_all_direct_shares_commits_and_drops_the_cached_copies(open_resilient: Open, kv: BlockingMap, shards: Shards):
    entries = {fresh_key(): f"new {number}" for number in range(3000)}
    cached = next(iter(entries))
    kv.set(cached, "old")
    resilient = open_resilient(connections={"socket-timeout": "40s"}, fallback={**PATIENT, "direct-timeout": "45s"})
    map = resilient.map("kv")
    with pytest.raises(throughline.RefusedError, match="VALUE_TYPE"):
        map.put_all_direct({cached: "not sent", "bad": 1})
    assert kv.get(cached) == "old"

    assert map.put_all_direct(entries) == dict.fromkeys(entries, ServedBy.SHARD)

    assert kv.get(cached) == "new 0"
    assert {key: value for key, (_, _, value) in shards.values("kv", entries).items()} == entries
    assert sum(shard.commits.total[0] for shard in resilient._fallbacks.shards.values()) < len(entries) / 5


@pytest.mark.usefixtures("direct")
def test_reads_get_a_connection_and_a_place_while_writes_hang(open_resilient: Open, grid: GridUnderTest, shards: Shards):
    resilient = open_resilient(
        connections={"socket-timeout": "40s"}, fallback={"connections": 2, "queue-limit": 2, "direct-timeout": "45s"}
    )
    kv, (held, other) = resilient._operations("kv"), keys_of_shard(shards, 2)
    kv.put(other, "v").result()
    with held_row(grid, shards, held):
        writes = [kv.remove(held), from_new_thread(kv.put_if_absent, held, "v"), from_new_thread(kv.put_if_absent, held, "v")]
        assert kv.put(other, "w").exception(0).code == "OVERLOADED"
        for _ in range(10):
            assert kv.get(other).result(SOON) == Reading("v", ServedBy.SHARD)
        assert not any(write.done() for write in writes)
    assert [write.exception(SOON) for write in writes] == [None] * 3
