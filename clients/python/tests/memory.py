"""What a map holds in memory. A query asks that alone, so looking doesn't refill."""

import time

import pytest
from hazelcast.predicate import sql
from hazelcast.proxy.map import BlockingMap

TTL_SECONDS = 5


def is_held(map: BlockingMap, key: str) -> bool:
    return bool(map.key_set(sql(f"__key = '{key}'")))


def may_have_expired(since: float) -> bool:
    """Whether an entry that got the map's TTL after this moment may be gone by now. Hazelcast keeps time in whole seconds."""
    return time.monotonic() - since >= TTL_SECONDS - 1


def assert_cached(map: BlockingMap, key: str, value: str, since: float) -> None:
    """Memory holds the value with the map's TTL. The entry may be missing only if that time has passed."""
    view = map.get_entry_view(key)
    if view is None:
        assert may_have_expired(since), f"{key} is not in memory"
    else:
        assert (view.value, view.ttl) == (value, TTL_SECONDS * 1000)


def await_gone(map: BlockingMap, key: str, end: float | None = None) -> None:
    """Fails if a query that began after the entry's end still finds it. A slow machine only makes the queries later."""
    asked = time.monotonic()
    if end is None:
        end = asked + 3 * TTL_SECONDS
    while is_held(map, key):
        if asked > end:
            pytest.fail(f"{key} is still in memory")
        time.sleep(0.05)
        asked = time.monotonic()
