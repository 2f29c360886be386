"""What a map holds in memory. A query asks that alone, so looking doesn't refill."""

import time
from collections.abc import Callable
from typing import Any

import pytest
from hazelcast.predicate import sql
from hazelcast.proxy.map import BlockingMap

TTL_SECONDS = 5
TRIES = 5


def copies_of(map: BlockingMap, key: str) -> list[Any]:
    return list(map.values(sql(f"__key = '{key}'")))


def is_held(map: BlockingMap, key: str) -> bool:
    return bool(map.key_set(sql(f"__key = '{key}'")))


def may_have_expired(since: float) -> bool:
    """Whether an entry that got the map's TTL after this moment may be gone by now. Hazelcast keeps time in whole seconds."""
    return time.monotonic() - since >= TTL_SECONDS - 1


def within_ttl[T](steps: Callable[[], T]) -> T:
    """Returns the result of steps that need their copies to stay in memory. They are repeated if they took too long for that."""
    for _ in range(TRIES):
        began = time.monotonic()
        result = steps()
        if not may_have_expired(began):
            break
    return result


def assert_cached(map: BlockingMap, key: str, value: str, since: float) -> None:
    """Memory holds the value. It may be missing only if the map's TTL has passed."""
    copies = copies_of(map, key)
    assert copies == [value] or (not copies and may_have_expired(since)), f"memory has {copies} for {key}"


def await_evicted(map: BlockingMap, key: str, since: float) -> None:
    """The copy that was written after this moment must leave memory before it would expire."""
    await_gone(map, key, end=since + TTL_SECONDS - 1)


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
