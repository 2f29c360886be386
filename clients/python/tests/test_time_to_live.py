"""The resilient map on a map with entry-ttl: row."""

import asyncio
from datetime import timedelta

import pytest
import throughline
from conftest import Open
from grid_under_test import GridUnderTest
from shards import Shards
from throughline import Decision, ServedBy, time_to_live

HOUR = 3600


@pytest.fixture
def sql(grid: GridUnderTest, shards: Shards, key: str):
    with grid.connect(shards.owner(key)) as connection:
        yield lambda query: connection.execute(query + " WHERE key = %s", (key,))


def row(sql):
    """Returns the row's value, and its time to live in minutes."""
    return sql("SELECT value, round(extract(epoch FROM expires_at - written_at) / 60) FROM codes.entries").fetchone()


def expire(sql) -> None:
    sql("UPDATE codes.entries SET expires_at = now() - interval '1 second'")


def test_a_put_through_a_member_stores_the_ttl_and_a_put_without_one_removes_it(open_resilient: Open, key: str, sql):
    patient = open_resilient(fallback={"cache-timeout": "30s"})
    codes = patient.map("codes")

    assert codes.put(key, "first", ttl=HOUR) is ServedBy.CACHE
    assert row(sql) == ("first", 60)

    asyncio.run(patient.async_map("codes").put(key, "second", ttl=timedelta(hours=2)))
    assert row(sql) == ("second", 120)

    codes.put(key, "third")
    assert row(sql) == ("third", None)


def test_a_fallback_does_the_same(open_resilient: Open, key: str, sql):
    alone = open_resilient()
    codes = alone.map("codes")
    alone.hazelcast.shutdown()

    assert codes.put(key, "first", ttl=HOUR) is ServedBy.SHARD
    assert row(sql) == ("first", 60)
    assert codes.get(key).value == "first"

    codes.put(key, "second")
    assert row(sql) == ("second", None)

    expire(sql)
    assert codes.get(key).value is None


def test_conditions_treat_an_expired_entry_as_absent(resilient: throughline.ResilientGrid, key: str, sql):
    codes = resilient.map("codes")
    assert codes.put_if_absent(key, "first", ttl=HOUR).applied
    assert codes.put_if_absent(key, "other", ttl=5 * HOUR) == Decision(False, "first")
    assert row(sql) == ("first", 60)

    expire(sql)

    assert codes.replace(key, "first", "other") == Decision(False, None)
    assert asyncio.run(resilient.async_map("codes").put_if_absent(key, "second", ttl=2 * HOUR)).applied
    assert row(sql) == ("second", 120)


def test_a_map_whose_rows_do_not_expire_refuses_a_ttl(resilient: throughline.ResilientGrid, key: str, shards: Shards):
    for write in (resilient.map("kv").put, resilient.map("kv").put_if_absent):
        with pytest.raises(throughline.RefusedError, match="EXPIRY_UNSUPPORTED.*entry-ttl: row"):
            write(key, "v", ttl=HOUR)
    shards.assert_no_row("kv", key)


@pytest.mark.parametrize("ttl", [0, -1, float("nan"), timedelta(0), "60", True])
def test_a_ttl_is_a_positive_time(resilient: throughline.ResilientGrid, key: str, shards: Shards, ttl):
    with pytest.raises((ValueError, TypeError), match="ttl is"):
        resilient.map("codes").put(key, "v", ttl=ttl)
    shards.assert_no_row("codes", key)


@pytest.mark.parametrize("ttl, millis", [(1e-9, 1), (1.001, 1001), (2**31 - 1, 0), (float("inf"), 0)])
def test_a_tiny_ttl_is_not_rounded_to_permanent_and_an_endless_one_is(ttl: float, millis: int):
    assert time_to_live.millis(ttl) == millis


@pytest.mark.parametrize("name, entry_ttl", [("codes", "memory"), ("kv", "row")])
def test_a_file_that_disagrees_with_the_table_is_refused(open_resilient: Open, name: str, entry_ttl: str):
    with pytest.raises(throughline.SettingsError, match=f"maps.{name} has entry-ttl: {entry_ttl}, .* expires_at"):
        open_resilient(maps={name: {"value-format": "text", "entry-ttl": entry_ttl}})
