"""The stock client's calls on a whole map with whole-map-calls: stored, when no entry is in memory."""

from uuid import uuid4

import pytest
from hazelcast.aggregator import count
from hazelcast.predicate import paging, sql, true

ENTRIES = {f"k{number:02}": f"v{number:02}" for number in range(30)}


@pytest.fixture
def scanned(client):
    entries = client.get_map(f"scanned-{uuid4()}").blocking()
    entries.put_all(ENTRIES)
    entries.evict_all()
    return entries


def test_reads_see_all_rows(scanned):
    second_page = paging(true(), 4)
    second_page.next_page()

    assert scanned.size() == scanned.aggregate(count()) == len(ENTRIES)
    assert dict(scanned.entry_set()) == ENTRIES
    assert scanned.contains_value("v03")
    assert list(scanned.values(sql("__key = 'k07'"))) == ["v07"]
    assert list(scanned.values(second_page)) == ["v04", "v05", "v06", "v07"]


def test_writes_reach_all_rows(scanned):
    scanned.remove_all(sql("this > 'v09'"))
    assert sorted(scanned.key_set()) == sorted(ENTRIES)[:10]

    scanned.evict_all()
    scanned.clear()
    assert scanned.is_empty()
    assert scanned.get("k00") is None
