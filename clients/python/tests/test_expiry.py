"""Memory holds an entry for its time to live; the shard keeps the row, and a read refills memory from it."""

import time

from hazelcast.proxy.map import BlockingMap

from conftest import fresh_key
from counts import Counts, Traffic
from memory import TTL_SECONDS, assert_cached, await_gone, may_have_expired
from shards import Shards


def test_after_the_ttl_a_get_refills_from_the_shard(kv: BlockingMap, key: str, shards: Shards, counts: Counts):
    def set_and_read_until_expired() -> None:
        sent = time.monotonic()
        kv.set(key, "put")
        written = time.monotonic()
        held = fresh_key()
        kv.set(held, "put", ttl=3600)
        assert kv.get(held) == "put"
        kv.evict(held)
        shards.overwrite("kv", key, "changed by SQL")
        # Hazelcast keeps time in whole seconds, from some moment within the set.
        await_gone(kv, key, end=written + TTL_SECONDS + 2)
        assert sent + TTL_SECONDS - 1 <= time.monotonic()

    def read_twice() -> bool:
        asked = time.monotonic()
        assert [kv.get(key), kv.get(key)] == ["changed by SQL"] * 2
        assert_cached(kv, key, "changed by SQL", since=asked)
        return may_have_expired(asked)

    # Reading the members' metrics can take seconds, so none of that falls into an entry's time to live.
    assert counts.during(set_and_read_until_expired) == (None, Traffic(stores=2, loads=0)), "memory served it"
    assert len(shards.rows("kv", key)) == 1
    late, refill = counts.during(read_twice)
    assert refill.stores == 0
    assert 1 <= refill.loads <= (2 if late else 1), "the shard served it once in a TTL"


def test_an_entry_s_own_ttl_ends_its_time_in_memory_and_not_its_row(kv: BlockingMap, key: str, shards: Shards):
    kv.set(key, "short", ttl=1)
    await_gone(kv, key)
    shards.assert_row("kv", key, "short")
    assert kv.get(key) == "short"


def test_what_the_shard_does_not_have_is_asked_for_each_time(kv: BlockingMap, counts: Counts):
    absent = fresh_key()
    for _ in range(3):
        assert counts.during(lambda: kv.get(absent)) == (None, Traffic(stores=0, loads=1))


def test_a_ttl_of_0_is_the_map_s_own(kv: BlockingMap, key: str):
    sent = time.monotonic()
    kv.set(key, "put", ttl=0)

    assert_cached(kv, key, "put", since=sent)


def test_put_transient_is_forgotten_with_its_ttl(kv: BlockingMap, key: str, shards: Shards):
    kv.set(key, "kept")
    kv.put_transient(key, "forgotten", ttl=3600)
    assert kv.get(key) == "forgotten"
    shards.assert_row("kv", key, "kept")
    kv.put_transient(key, "forgotten", ttl=1)
    await_gone(kv, key)
    assert kv.get(key) == "kept"

