"""Memory holds a copy for the map's time to live, and a read refills it from the shard. An entry's own lifetime ends its row."""

import time

import pytest
from hazelcast import HazelcastClient
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap

from conftest import fresh_key
from counts import Counts, Traffic
from memory import TTL_SECONDS, assert_cached, await_gone, may_have_expired, within_ttl
from shards import Shards


def test_after_the_ttl_a_get_refills_from_the_shard(kv: BlockingMap, key: str, shards: Shards, counts: Counts):
    def set_and_read_until_expired() -> None:
        sent = time.monotonic()
        kv.set(key, "put")
        written = time.monotonic()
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
    assert counts.during(set_and_read_until_expired) == (None, Traffic(stores=1, loads=0))
    assert len(shards.rows("kv", key)) == 1
    late, refill = counts.during(read_twice)
    assert refill.stores == 0
    assert 1 <= refill.loads <= (2 if late else 1), "the shard served it once in a TTL"


@pytest.mark.parametrize("lifetime", ["ttl", "max_idle"])
def test_an_entry_s_own_lifetime_ends_the_entry(client: HazelcastClient, key: str, lifetime: str):
    codes = client.get_map("codes").blocking()
    codes.set(key, "long", **{lifetime: 3600})
    codes.evict(key)
    view = codes.get_entry_view(key)
    assert (view.value, getattr(view, lifetime)) == ("long", 3_600_000)

    codes.set(key, "short", **{lifetime: 0.1})
    time.sleep(1)  # A short max-idle time may end half a second late.
    assert codes.get(key) is None


@pytest.mark.parametrize("lifetime", ["ttl", "max_idle"])
def test_a_map_whose_rows_cannot_expire_refuses_a_lifetime(kv: BlockingMap, key: str, shards: Shards, lifetime: str):
    with pytest.raises(HazelcastError, match="EXPIRY_UNSUPPORTED.*entry-ttl: row"):
        kv.set(key, "short", **{lifetime: 1})
    shards.assert_no_row("kv", key)
    assert kv.get(key) is None


def test_what_the_shard_does_not_have_is_asked_for_each_time(kv: BlockingMap, counts: Counts):
    absent = fresh_key()
    for _ in range(3):
        assert counts.during(lambda: kv.get(absent)) == (None, Traffic(stores=0, loads=1))


def test_a_ttl_of_0_is_no_lifetime(kv: BlockingMap, key: str, shards: Shards):
    sent = time.monotonic()
    kv.set(key, "put", ttl=0)

    assert_cached(kv, key, "put", since=sent)
    shards.assert_row("kv", key, "put")


def test_put_transient_is_forgotten_with_its_ttl(kv: BlockingMap, key: str, shards: Shards):
    kv.set(key, "kept")
    assert within_ttl(lambda: kv.put_transient(key, "forgotten") or kv.get(key)) == "forgotten"
    shards.assert_row("kv", key, "kept")
    kv.put_transient(key, "forgotten", ttl=1)
    await_gone(kv, key, end=time.monotonic() + 2)
    assert kv.get(key) == "kept"

