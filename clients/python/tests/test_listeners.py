"""Entry events: one for each write that was stored, none for one that was refused."""

import queue
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from hazelcast import HazelcastClient
from hazelcast.core import HazelcastJsonValue
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap

from memory import await_gone
from patience import PATIENCE
from throughline import ResilientGrid


class Events:
    def __init__(self) -> None:
        self._queue: queue.Queue[tuple[str, Any, Any, Any]] = queue.Queue()

    def take(self, kind: str):
        return lambda event: self._queue.put((kind, event.key, event.value, event.old_value))

    def next(self) -> tuple[str, Any, Any, Any]:
        return self._queue.get(timeout=PATIENCE)

    def assert_none_left(self) -> None:
        assert self._queue.empty()


@contextmanager
def events_of(map: BlockingMap, key: str) -> Iterator[Events]:
    events = Events()
    listener = map.add_entry_listener(
        include_value=True,
        key=key,
        added_func=events.take("added"),
        updated_func=events.take("updated"),
        removed_func=events.take("removed"),
        evicted_func=events.take("evicted"),
        expired_func=events.take("expired"),
        loaded_func=events.take("loaded"),
    )
    try:
        yield events
    finally:
        map.remove_entry_listener(listener)


def test_each_write_that_was_stored_has_its_event(kv: BlockingMap, key: str):
    with events_of(kv, key) as events:
        kv.set(key, "one")
        assert events.next() == ("added", key, "one", None)
        kv.put(key, "two")
        assert events.next() == ("updated", key, "two", "one")
        with pytest.raises(HazelcastError):
            kv.put(key, 5)
        kv.replace_if_same(key, "two", "three")
        assert events.next() == ("updated", key, "three", "two")
        kv.remove(key)
        assert events.next() == ("removed", key, None, "three")
        kv.put_all({key: "four"})
        assert events.next() == ("added", key, "four", None)
        kv.evict(key)
        kv.set(key, "five")
        assert events.next() == ("updated", key, "five", "four")
        kv.evict(key)
        kv.delete(key)
        assert events.next() == ("removed", key, None, None)
        events.assert_none_left()


def test_nobody_hears_of_a_copy_that_leaves_or_enters_memory(documents: BlockingMap, key: str):
    document = HazelcastJsonValue('{"a": 1}')
    with events_of(documents, key) as events:
        documents.set(key, document)
        assert events.next() == ("added", key, document, None)
        await_gone(documents, key)
        assert documents.get(key) == document
        documents.remove(key)
        assert events.next() == ("removed", key, None, document)


def test_an_entry_that_ends_has_its_event(client: HazelcastClient, key: str):
    codes = client.get_map("codes").blocking()
    with events_of(codes, key) as events:
        codes.set(key, "short", ttl=0.1)
        assert [events.next(), events.next()] == [("added", key, "short", None), ("expired", key, None, "short")]


def test_each_direct_write_has_its_event(kv: BlockingMap, patient_grid: ResilientGrid, key: str):
    resilient = patient_grid.map("kv")
    with events_of(kv, key) as events:
        resilient.remove(key)
        resilient.put_if_absent(key, "one")
        resilient.put_if_absent(key, "not absent")
        resilient.replace(key, "one", "twö")
        resilient.put_all_direct({key: "three"})
        resilient.remove(key)
        resilient.remove(key)
        resilient.put_all_direct({key: "four"})
        assert [events.next() for _ in range(5)] == [
            ("added", key, "one", None),
            ("updated", key, "twö", "one"),
            ("updated", key, "three", None),
            ("removed", key, None, None),
            ("added", key, "four", None),
        ]
