"""A client's direct operations are bounded: past the bound one is refused at once, or unknown if the cache was asked."""

import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
import throughline
from throughline import ServedBy
from throughline.loop_lag import LoopLag

from conftest import Open, fresh_key, from_new_thread
from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards
from test_key_formats import eventually

# It switches lock_timeout off, and outlasts statement_timeout, which fires only once.
_WAIT_FOR_EVER = """
    CREATE OR REPLACE FUNCTION kv.wait_for_ever() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0 AS $$
    BEGIN
        PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.key));
        RETURN NEW;
    EXCEPTION WHEN query_canceled THEN
        PERFORM pg_advisory_xact_lock_shared(hashtext(NEW.key));
        RETURN NEW;
    END $$;
    CREATE OR REPLACE TRIGGER wait_for_ever BEFORE INSERT ON kv.entries
    FOR EACH ROW EXECUTE FUNCTION kv.wait_for_ever()
"""


@contextmanager
def held_row(grid: GridUnderTest, shards: Shards, key: str) -> Iterator[None]:
    """Whoever writes this key hangs in the database. Nobody waits for a mere lock of its row for that long."""
    with grid.superuser(shards.owner(key)) as connection:
        connection.execute(_WAIT_FOR_EVER)
        connection.execute("SELECT pg_advisory_lock(hashtext(%s))", (key,))
        try:
            yield
        finally:
            # While a table has a trigger, no write to it may be skipped, which other tests count on.
            connection.execute("SELECT pg_advisory_unlock_all()")
            connection.execute("DROP FUNCTION IF EXISTS kv.wait_for_ever CASCADE")


def await_hanging_client(grid: GridUnderTest, shards: Shards, key: str) -> None:
    """Waits until a client's own write hangs at the held row. A member's does not count."""
    query = "SELECT FROM pg_stat_activity WHERE wait_event = 'advisory' AND application_name = 'throughline resilient client'"
    with grid.superuser(shards.owner(key)) as connection:
        eventually(lambda: connection.execute(query).rowcount > 0)


@contextmanager
def no_timeouts(resilient: throughline.ResilientGrid) -> Iterator[None]:
    """No call gives up on the cache until this ends."""
    go_on = threading.Event()
    resilient._fallbacks.timeouts.start(go_on.wait)
    try:
        yield
    finally:
        go_on.set()


def test_an_operation_past_the_queue_limit_ends_at_once(
    open_resilient: Open, grid: GridUnderTest, key: str, shards: Shards
):
    resilient = open_resilient(connections={"socket-timeout": "40s"}, fallback={"connections": 1, "queue-limit": 2, "direct-timeout": "45s"})
    map = resilient.map("kv")
    map.remove(key)
    lane = resilient._fallbacks.lanes[shards.owner(key)].writes
    with ThreadPoolExecutor(8) as threads:
        with held_row(grid, shards, key):
            waiting = [threads.submit(map.remove, key) for _ in range(3)]
            eventually(lambda: lane.is_full)
            with pytest.raises(throughline.RefusedError) as refused:
                map.remove(key)
            assert not any(answer.done() for answer in waiting), "at once, and not after the wait for the row"
            assert refused.value.code == "OVERLOADED"
            assert f"2 writes of this client wait for {shards.owner(key)} already, which is fallback.queue-limit" in str(
                refused.value
            )
            # The member holds the attempts, which may be written as soon as the row is free. Their fallbacks get twice the room.
            with no_timeouts(resilient):
                *let_in, beyond = (from_new_thread(map._operations.put, key, "late") for _ in range(3))
            waiting += let_in
            with pytest.raises(throughline.UnknownOutcomeError) as unknown:
                beyond.result(PATIENCE)
            assert unknown.value.code == "OVERLOADED"
            assert "the cache gave no answer, and 2 writes" in str(unknown.value)
            with pytest.raises(throughline.RefusedError, match="OVERLOADED"):
                map.put(key, "not even attempted")
        assert [answer.exception(60) for answer in waiting] == [None] * 5
    assert map.remove(key) is ServedBy.SHARD
    shards.assert_written_directly("kv", key, None)


def test_a_call_is_not_refused_for_its_own_size(open_resilient: Open):
    map = open_resilient(fallback={"connections": 1, "queue-limit": 2}).map("kv")
    entries = {fresh_key(): "v" for _ in range(50)}
    for key, value in entries.items():
        assert map.put_if_absent(key, value).applied
    # Which this client reads from the shards for a while.
    found = map.get_all(entries)
    assert {key: reading.value for key, reading in found.items()} == entries
    assert ServedBy.SHARD in {reading.served_by for reading in found.values()}


@pytest.mark.parametrize("client_lags", [False, True], ids=["idle client", "lagging client"])
def test_a_slow_shard_is_not_its_members_fault(
    open_resilient: Open, grid: GridUnderTest, shards: Shards, monkeypatch: pytest.MonkeyPatch, client_lags: bool
):
    """Where the fallback is slow as well, the cache is asked again the next time. A lagging client cannot tell who is slow."""
    monkeypatch.setattr(LoopLag, "is_high", client_lags)
    # A fallback that waits for a connection, and not for the row, is quick at its shard when its turn comes.
    resilient = open_resilient(fallback={"connections": 6})
    map = resilient.map("kv")
    key = fresh_key()
    map.put(key, "before")
    with ThreadPoolExecutor(8) as threads:
        with held_row(grid, shards, key):
            puts = [threads.submit(map.put, key, f"put {number}") for number in range(6)]
            await_hanging_client(grid, shards, key)
            eventually(lambda: resilient._fallbacks.lanes[shards.owner(key)].writes._taken >= len(puts))
            time.sleep(0.4)
            assert not any(put.done() for put in puts)
        for put in puts:
            put.result(PATIENCE)
    assert resilient._fallbacks.breakers.open == int(client_lags)
    eventually(lambda: map.put(key, "after") is ServedBy.CACHE)
