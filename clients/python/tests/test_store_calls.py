"""What each call makes the members send to the shards: the table of docs/guides/clients.md."""

import time
from collections.abc import Callable
from typing import Any

import pytest
from hazelcast.predicate import sql
from hazelcast.proxy.map import BlockingMap

from conftest import fresh_key
from counts import Counts, Traffic
from memory import TRIES, may_have_expired, within_ttl
from shards import Shards

ABSENT, COLD, WARM = "absent", "only on the shard", "in memory"

Call = Callable[[BlockingMap, str], Any]

# name, call, then for each state of the key: its answer, rows stored, keys loaded
CALLS: list[tuple[str, Call, dict[str, tuple[Any, int, int]]]] = [
    ("get", lambda kv, key: kv.get(key), {ABSENT: (None, 0, 1), COLD: ("old", 0, 1), WARM: ("old", 0, 0)}),
    ("get_all", lambda kv, key: len(kv.get_all([key])), {ABSENT: (0, 0, 1), COLD: (1, 0, 1), WARM: (1, 0, 0)}),
    ("contains_key", lambda kv, key: kv.contains_key(key), {ABSENT: (False, 0, 1), COLD: (True, 0, 1), WARM: (True, 0, 0)}),
    ("set", lambda kv, key: kv.set(key, "new"), {ABSENT: (None, 1, 0), COLD: (None, 1, 0), WARM: (None, 1, 0)}),
    ("put", lambda kv, key: kv.put(key, "new"), {ABSENT: (None, 1, 1), COLD: ("old", 1, 1), WARM: ("old", 1, 0)}),
    ("put_all", lambda kv, key: kv.put_all({key: "new"}) and None, {ABSENT: (None, 1, 0), COLD: (None, 1, 0), WARM: (None, 1, 0)}),
    ("put_if_absent", lambda kv, key: kv.put_if_absent(key, "new"), {ABSENT: (None, 1, 1), COLD: ("old", 0, 1), WARM: ("old", 0, 1)}),
    ("replace", lambda kv, key: kv.replace(key, "new"), {ABSENT: (None, 0, 1), COLD: ("old", 1, 1), WARM: ("old", 1, 0)}),
    (
        "replace_if_same",
        lambda kv, key: kv.replace_if_same(key, "old", "new"),
        {ABSENT: (False, 0, 1), COLD: (True, 1, 1), WARM: (True, 1, 0)},
    ),
    (
        "replace_if_same, another value",
        lambda kv, key: kv.replace_if_same(key, "another", "new"),
        {ABSENT: (False, 0, 1), COLD: (False, 0, 1), WARM: (False, 0, 1)},
    ),
    ("remove", lambda kv, key: kv.remove(key), {ABSENT: (None, 0, 1), COLD: ("old", 1, 1), WARM: ("old", 1, 0)}),
    (
        "remove_if_same",
        lambda kv, key: kv.remove_if_same(key, "old"),
        {ABSENT: (False, 0, 1), COLD: (True, 1, 1), WARM: (True, 1, 0)},
    ),
    (
        "remove_if_same, another value",
        lambda kv, key: kv.remove_if_same(key, "another"),
        {ABSENT: (False, 0, 1), COLD: (False, 0, 1), WARM: (False, 0, 1)},
    ),
    ("delete", lambda kv, key: kv.delete(key), {ABSENT: (None, 1, 0), COLD: (None, 1, 0), WARM: (None, 1, 0)}),
    ("evict", lambda kv, key: kv.evict(key), {ABSENT: (False, 0, 0), COLD: (False, 0, 0), WARM: (True, 0, 0)}),
    ("set_ttl", lambda kv, key: kv.set_ttl(key, 0), {ABSENT: (False, 0, 1), COLD: (True, 0, 1), WARM: (True, 0, 1)}),
    ("put_transient", lambda kv, key: kv.put_transient(key, "new"), {ABSENT: (None, 0, 0), COLD: (None, 0, 0), WARM: (None, 0, 0)}),
    ("lock", lambda kv, key: kv.lock(key) or kv.unlock(key), {ABSENT: (None, 0, 0), COLD: (None, 0, 0), WARM: (None, 0, 0)}),
    ("get_entry_view", lambda kv, key: kv.get_entry_view(key) is not None, {ABSENT: (False, 0, 1), COLD: (True, 0, 1), WARM: (True, 0, 0)}),
    # With whole-map-calls: memory, these ask memory alone.
    (
        "key_set by predicate",
        lambda kv, key: len(kv.key_set(sql(f"__key = '{key}'"))),
        {ABSENT: (0, 0, 0), COLD: (0, 0, 0), WARM: (1, 0, 0)},
    ),
    (
        "values by predicate",
        lambda kv, key: kv.values(sql(f"__key = '{key}'")),
        {ABSENT: ([], 0, 0), COLD: ([], 0, 0), WARM: (["old"], 0, 0)},
    ),
    (
        "remove_all by predicate",
        lambda kv, key: kv.remove_all(sql(f"__key = '{key}'")),
        {ABSENT: (None, 0, 0), COLD: (None, 0, 0), WARM: (None, 1, 1)},
    ),
]


@pytest.mark.parametrize("state", [ABSENT, COLD, WARM])
@pytest.mark.parametrize("call, outcomes", [(call, outcomes) for _, call, outcomes in CALLS], ids=[name for name, _, _ in CALLS])
def test_a_call_loads_and_stores_as_documented(
    kv: BlockingMap, counts: Counts, call: Call, outcomes: dict[str, tuple[Any, int, int]], state: str
):
    def prepare_and_call() -> tuple[Any, bool]:
        kv.evict_all()
        key, sent = fresh_key(), time.monotonic()
        if state != ABSENT:
            kv.set(key, "old")
        if state == COLD:
            kv.evict(key)
        return call(kv, key), may_have_expired(sent)

    # Reading the members' metrics can take seconds, so the set is counted too, and none of that falls into the copy's time.
    for _ in range(TRIES):
        (answer, late), traffic = counts.during(prepare_and_call)
        if not late:
            break
    expected, stores, loads = outcomes[state]
    assert (answer, traffic) == (expected, Traffic(stores=stores + (state != ABSENT), loads=loads))


def test_clear_deletes_the_rows_of_what_is_in_memory_and_no_others(
    kv: BlockingMap, key: str, shards: Shards, counts: Counts
):
    cold = fresh_key()
    kv.set(cold, "stays")
    kv.evict_all()
    within_ttl(lambda: kv.set(key, "goes") or kv.clear())
    shards.assert_no_row("kv", key)
    shards.assert_row("kv", cold, "stays")
    assert kv.get_all([key, cold]) == {cold: "stays"}


def test_size_and_values_count_what_is_in_memory(kv: BlockingMap, key: str):
    def set_and_count() -> tuple[Any, ...]:
        kv.set(key, "v")
        return kv.size(), kv.is_empty(), kv.values(), kv.key_set(), kv.contains_value("v")

    kv.clear()
    assert within_ttl(set_and_count) == (1, False, ["v"], [key], True)
    kv.evict(key)
    assert (kv.size(), kv.is_empty(), kv.values(), kv.key_set(), kv.contains_value("v")) == (0, True, [], [], False)
    assert kv.contains_key(key)


def test_set_ttl_leaves_the_row_as_it_is(kv: BlockingMap, key: str, shards: Shards):
    kv.set(key, "cached")
    shards.overwrite("kv", key, "changed by SQL")
    assert kv.set_ttl(key, 0)
    shards.assert_row("kv", key, "changed by SQL")


def test_evict_drops_the_cached_value_alone(kv: BlockingMap, key: str, shards: Shards):
    def read_around_evict() -> tuple[str, bool, str]:
        kv.set(key, "cached")
        shards.overwrite("kv", key, "changed by SQL")
        return kv.get(key), kv.evict(key), kv.get(key)

    assert within_ttl(read_around_evict) == ("cached", True, "changed by SQL")
