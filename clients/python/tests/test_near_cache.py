"""The resilient map on a client that has a Near Cache: first one that the client has not declared, then the supported one."""

import asyncio
import time
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
import throughline
from conftest import PATIENT, changed_settings, fresh_key, from_new_thread
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.config import InMemoryFormat, NearCacheConfig
from hazelcast.core import HazelcastJsonValue
from hazelcast.future import Future
from hazelcast.proxy.map import BlockingMap, Map
from patience import PATIENCE
from shards import Shards
from test_compact import Customer, CustomerSerializer
from throughline import (
    Reading,
    ResilientGrid,
    ResilientMap,
    ServedBy,
    SettingsError,
    near_copies,
)
from throughline.overlay import Overlay

LABEL = "throughline-near-cache:kv"


@pytest.fixture(scope="module")
def near_cached(grid: GridUnderTest) -> Iterator[throughline.ResilientGrid]:
    # Without invalidations from the members, a stale entry stays, and no test depends on when they arrive.
    near_caches = {"kv": {"invalidate_on_change": False}}
    with throughline.connect(grid.settings_file, grid.members, near_caches=near_caches) as resilient:
        yield resilient


def test_it_reads_each_of_its_own_writes_after_the_key_has_left_the_overlay(near_cached: throughline.ResilientGrid):
    kv = near_cached.map("kv")
    plain = near_cached.hazelcast.get_map("kv").blocking()

    def written(before: str | None, write: Callable[[str], object]) -> str:
        key = fresh_key()
        if before is not None:
            plain.set(key, before)
        assert plain.get(key) == before
        write(key)
        return key

    expected = {
        written(None, lambda key: kv.put_if_absent(key, "new")): "new",
        written("old", lambda key: kv.replace(key, "old", "new")): "new",
        written("old", kv.remove): None,
        written("old", lambda key: kv.put(key, "new")): "new",
        written(None, lambda key: kv.put_all({key: "new"})): "new",
        written(None, lambda key: kv.put_each({key: "new"})): "new",
    }

    deadline = time.monotonic() + 60
    for key, value in expected.items():
        while kv.get(key).served_by is not ServedBy.CACHE:
            assert time.monotonic() < deadline, "the key is still read from its shard"
            time.sleep(0.1)
        assert_every_read_finds(near_cached, key, value)
        assert plain.get(key) == value


def test_it_reads_what_another_client_wrote_while_the_near_cache_is_stale(
    near_cached: throughline.ResilientGrid, kv: BlockingMap, key: str
):
    plain = near_cached.hazelcast.get_map("kv").blocking()
    assert plain.get(key) is None
    kv.set(key, "theirs")

    assert plain.get(key) is None
    assert_every_read_finds(near_cached, key, "theirs")


def assert_every_read_finds(resilient: throughline.ResilientGrid, key: str, value: str | None) -> None:
    kv = resilient.map("kv")
    assert kv.get(key).value == value
    assert kv.get_all([key])[key].value == value
    assert kv.get_each([key])[key].or_raise().value == value
    assert asyncio.run(resilient.async_map("kv").get(key)).value == value


Connect = Callable[..., ResilientGrid]


class Clock:
    """It stands still, so a copy ends only by an invalidation or when a test moves the time."""

    now = 0.0

    def monotonic(self) -> float:
        return self.now


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    monkeypatch.setattr(near_copies, "time", clock)
    return clock


@pytest.fixture
def connect(grid: GridUnderTest, tmp_path: Path, clock: Clock) -> Iterator[Connect]:
    with ExitStack() as stack:

        def connect(*maps: str, fallback: dict[str, str] = PATIENT, **options: Any) -> ResilientGrid:
            file = tmp_path / "throughline.yaml"
            file.write_text(changed_settings(grid, fallback=fallback))
            return stack.enter_context(throughline.connect(file, grid.members, near_cached_maps=maps, **options))

        yield connect


class Gets:
    """Counts the gets that are sent to members, and can delay the answer to one."""

    def __init__(self) -> None:
        self.sent = 0
        self._next: tuple[Future, Future] | None = None

    def send(self, answer: Future) -> Future:
        self.sent += 1
        if self._next is None:
            return answer
        (arrived, released), self._next = self._next, None
        answer.add_done_callback(arrived.set_result)
        return released.continue_with(lambda _: answer.result())

    def delay(self, map: ResilientMap, key: str, meanwhile: Callable[[], object]) -> Any:
        """Reads the key, and calls `meanwhile` after the member has answered and before the map has the answer."""
        arrived, released = self._next = Future(), Future()
        with ThreadPoolExecutor(1) as thread:
            reading = thread.submit(map.get, key)
            try:
                eventually(arrived.done)
                meanwhile()
            finally:
                released.set_result(None)
            return reading.result().value


@pytest.fixture
def gets(monkeypatch: pytest.MonkeyPatch) -> Gets:
    gets, send = Gets(), Map._get_internal
    monkeypatch.setattr(Map, "_get_internal", lambda proxy, key: gets.send(send(proxy, key)))
    return gets


def eventually(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, "it never happened"
        time.sleep(0.005)


def await_copy(map: ResilientMap, key: object, value: object, gets: Gets) -> None:
    """The invalidation of an earlier write may still drop the first copy."""

    def is_a_hit() -> bool:
        sent = gets.sent
        return map.get(key) == Reading(value, ServedBy.CACHE) and gets.sent == sent

    eventually(is_a_hit)


def losing_invalidations(resilient: ResilientGrid) -> ResilientGrid:
    resilient.hazelcast.get_map("kv")._handle_invalidation = lambda *_: None
    resilient.hazelcast.get_map("kv")._handle_batch_invalidation = lambda *_: None
    return resilient


@pytest.mark.parametrize("value", ["stored", None])
def test_a_hit_sends_no_message_and_sets_up_no_timer(
    connect: Connect, gets: Gets, kv: BlockingMap, key: str, value: str | None, monkeypatch: pytest.MonkeyPatch
):
    if value is not None:
        kv.set(key, value)
    resilient = losing_invalidations(connect("kv"))
    assert resilient.map("kv").get(key).value == value
    monkeypatch.setattr(resilient._fallbacks.timeouts, "start", lambda _: pytest.fail("a timer was set up"))

    assert_every_read_finds(resilient, key, value)
    assert gets.sent == 1


def test_only_the_named_maps_have_copies(connect: Connect, gets: Gets, key: str):
    options = throughline.near_cache_options(["blobs"])
    blobs = connect("kv", near_caches=options["near_caches"]).map("blobs")
    blobs.get(key)
    blobs.get(key)
    assert gets.sent == 2


@pytest.mark.parametrize(
    ("write", "value"),
    [
        (lambda grid, key: grid.map("kv").put(key, "new"), "new"),
        (lambda grid, key: grid.map("kv").put_all({key: "new"}), "new"),
        (lambda grid, key: grid.map("kv").replace(key, "old", "new"), "new"),
        (lambda grid, key: grid.map("kv").remove(key), None),
        (lambda grid, key: grid.hazelcast.get_map("kv").blocking().set(key, "new"), "new"),
    ],
    ids=["put", "put_all", "replace", "remove", "stock set"],
)
def test_it_reads_its_own_write_without_an_invalidation_from_a_member(
    connect: Connect, kv: BlockingMap, key: str, write: Callable[[ResilientGrid, str], object], value: str | None
):
    kv.set(key, "old")
    resilient = losing_invalidations(connect("kv"))
    assert resilient.map("kv").get(key).value == "old"
    write(resilient, key)
    assert_every_read_finds(resilient, key, value)


def test_a_get_while_its_own_put_waits_for_a_lock_leaves_no_old_copy(
    connect: Connect, gets: Gets, kv: BlockingMap, key: str
):
    kv.set(key, "old")
    map = losing_invalidations(connect("kv")).map("kv")
    kv.lock(key)
    try:
        put = from_new_thread(map._operations.put, key, "new")
        await_copy(map, key, "old", gets)
    finally:
        kv.unlock(key)
    assert put.result() is ServedBy.CACHE
    assert map.get(key).value == "new"


def test_it_reads_its_own_writes_while_other_threads_read_the_key(connect: Connect, key: str):
    resilient = losing_invalidations(connect("kv"))
    map, plain = resilient.map("kv"), resilient.hazelcast.get_map("kv").blocking()

    def write() -> None:
        for value in range(100):
            map.put(key, str(value))
            assert map.get(key).value == str(value)

    def read(get: Callable[[str], object]) -> None:
        while not writer.done():
            get(key)
            time.sleep(0.0005)

    with ThreadPoolExecutor(4) as threads:
        writer = threads.submit(write)
        list(threads.map(read, [map.get, map.get, plain.get]))
        writer.result()


def test_an_answer_that_its_own_put_has_overtaken_does_not_become_a_copy(connect: Connect, gets: Gets, key: str):
    map = losing_invalidations(connect("kv")).map("kv")
    assert gets.delay(map, key, lambda: map.put(key, "new")) is None
    assert map.get(key).value == "new"


def test_an_answer_that_an_invalidation_has_overtaken_does_not_become_a_copy(
    connect: Connect, gets: Gets, kv: BlockingMap, key: str
):
    map = connect("kv").map("kv")

    def overtake() -> None:
        kv.set(key, "theirs")
        await_copy(map, key, "theirs", gets)

    assert gets.delay(map, key, overtake) is None
    assert map.get(key).value == "theirs"


def test_the_overlay_comes_before_a_copy(connect: Connect, kv: BlockingMap, key: str):
    map = losing_invalidations(connect("kv")).map("kv")
    assert map.get(key).value is None
    kv.set(key, "theirs")
    assert map.put_if_absent(key, "mine").current == "theirs"
    assert map.get(key) == Reading("theirs", ServedBy.SHARD)


def test_a_copy_does_not_answer_just_after_its_key_has_left_the_overlay(connect: Connect, kv: BlockingMap, key: str):
    map = losing_invalidations(connect("kv")).map("kv")
    overlay, overlay_clock = map._operations._overlay, Clock()
    overlay._clock = overlay_clock.monotonic
    assert map.get(key).value is None
    kv.set(key, "theirs")
    assert map.put_if_absent(key, "mine").current == "theirs"

    overlay_clock.now = overlay._seconds  # The copy's own clock stands still, as if it had been made just now.

    assert map.get(key) == Reading("theirs", ServedBy.CACHE)


@pytest.mark.parametrize("note", [Overlay.add, Overlay.read_again, Overlay.release_partition])
def test_copies_are_distrusted_for_the_overlay_and_their_time_to_live(note: Callable[[Overlay, int], None]):
    clock = Clock()
    overlay = Overlay(7, clock.monotonic, lambda _: 1, near_seconds=5)
    note(overlay, 1)

    clock.now = 11.9
    note(overlay, 2)  # Old keys are forgotten when another comes.
    assert 1 not in overlay
    assert not overlay.trusts_near_cache(1)
    clock.now = 12
    assert overlay.trusts_near_cache(1)


def test_it_sees_the_put_and_the_delete_of_another_client(connect: Connect, gets: Gets, kv: BlockingMap, key: str):
    map = connect("kv").map("kv")
    for value in ("first", "second"):
        kv.set(key, value)
        await_copy(map, key, value, gets)
    kv.delete(key)
    await_copy(map, key, None, gets)


def test_an_absent_key_is_invalidated_by_the_direct_write_of_another_client(
    connect: Connect, gets: Gets, patient_grid: ResilientGrid, key: str
):
    map = connect("kv").map("kv")
    await_copy(map, key, None, gets)
    assert patient_grid.map("kv").put_if_absent(key, "theirs").applied
    await_copy(map, key, "theirs", gets)


def test_evict_all_drops_every_copy(connect: Connect, gets: Gets, key: str):
    resilient = connect("kv")
    await_copy(resilient.map("kv"), key, None, gets)
    resilient.hazelcast.get_map("kv").blocking().evict_all()
    resilient.map("kv").get(key)
    assert gets.sent == 2


@pytest.mark.parametrize(("given", "seconds"), [({}, 5), ({"time_to_live": 2}, 2)])
def test_a_copy_whose_invalidation_is_lost_ends_one_time_to_live_after_its_get_was_sent(
    connect: Connect, gets: Gets, clock: Clock, kv: BlockingMap, key: str, given: dict[str, int], seconds: int
):
    map = losing_invalidations(connect("kv", near_caches={"kv": given})).map("kv")

    def write_and_wait() -> None:
        kv.set(key, "theirs")
        clock.now = seconds - 0.1

    assert gets.delay(map, key, write_and_wait) is None
    assert map.get(key).value is None
    clock.now = seconds
    assert map.get(key).value == "theirs"


def test_the_copy_that_was_used_longest_ago_is_evicted(connect: Connect, gets: Gets):
    map = losing_invalidations(connect("kv", near_caches={"kv": {"eviction_max_size": 2}})).map("kv")
    used, unused, third = fresh_key(), fresh_key(), fresh_key()
    for key in (used, unused, used, third, used):
        map.get(key)
    assert gets.sent == 3
    map.get(unused)
    assert gets.sent == 4


@pytest.mark.parametrize(
    ("name", "new_key", "values"),
    [
        ("kv", fresh_key, ["", "ü"]),
        ("documents", fresh_key, [HazelcastJsonValue("1"), HazelcastJsonValue('{"a": 2}')]),
        ("blobs", fresh_key, [b"", b"\x00\xff"]),
        ("longs", lambda: uuid.uuid4().int >> 98, ["a", "b"]),
        ("integers", lambda: uuid.uuid4().int >> 98, ["a", "b"]),
        ("uuids", uuid.uuid4, ["a", "b"]),
        ("objects", lambda: {"id": fresh_key()}, [0, {"orders": ["tea"]}]),
        ("customers", lambda: Customer(fresh_key()), [Customer("Ada"), Customer("Grace")]),
        ("orders-near", lambda: uuid.uuid4().int >> 65, ["a", "b"]),
    ],
)
def test_every_format_is_copied_and_invalidated(
    connect: Connect, gets: Gets, name: str, new_key: Callable[[], object], values: list[object]
):
    serializers = [CustomerSerializer(fresh_key(), True)]
    map = connect(name, compact_serializers=serializers).map(name)
    theirs, key = connect(compact_serializers=serializers).map(name), new_key()
    await_copy(map, key, None, gets)
    for value in values:
        theirs.put(key, value)
        await_copy(map, key, value, gets)
    theirs.remove(key)
    await_copy(map, key, None, gets)


def test_a_caller_that_changes_a_value_does_not_change_the_copy(connect: Connect, gets: Gets, key: str):
    objects = connect("objects").map("objects")
    objects.put(key, bytearray(b"tea"))
    await_copy(objects, key, bytearray(b"tea"), gets)
    objects.get(key).value[0] = 0
    assert objects.get(key).value == b"tea"


def test_the_options_work_on_a_client_that_the_application_makes(grid: GridUnderTest, tmp_path: Path, gets: Gets, key: str):
    file = tmp_path / "throughline.yaml"
    file.write_text(changed_settings(grid, fallback=PATIENT))
    options = {"cluster_name": "throughline", "cluster_members": grid.members, "custom_serializers": throughline.SERIALIZERS}
    client = HazelcastClient(**throughline.near_cache_options(["kv"], **options))
    try:
        with ResilientGrid.open(client, file) as first, ResilientGrid.open(client, file) as second:
            await_copy(first.map("kv"), key, None, gets)
            second.map("kv").put(key, "new")
            assert first.map("kv").get(key).value == "new"
    finally:
        client.shutdown()


@pytest.mark.parametrize("form", [dict, NearCacheConfig.from_dict])
def test_the_options_keep_what_the_application_may_choose_and_correct_the_rest(form: Callable[[dict[str, Any]], Any]):
    wrong = {"time_to_live": 60, "invalidate_on_change": False, "in_memory_format": "OBJECT", "eviction_max_size": 7}
    given = {"labels": ["mine"], "near_caches": {"kv": form(wrong), "other": wrong}}

    options = throughline.near_cache_options("kv", **given)

    kv = options["near_caches"]["kv"]
    assert (kv.time_to_live, kv.invalidate_on_change, kv.in_memory_format) == (5, True, InMemoryFormat.BINARY)
    assert kv.eviction_max_size == 7
    assert options["near_caches"]["other"] == wrong
    assert options["labels"] == ["mine", LABEL]
    assert given["labels"] == ["mine"]
    assert given["near_caches"]["kv"] is not kv


@pytest.mark.parametrize(
    ("settings", "fault"),
    [
        ({}, "time_to_live is None"),
        ({"time_to_live": 0}, "time_to_live is 0"),
        ({"time_to_live": 6}, "time_to_live is 6"),
        ({"time_to_live": 5, "invalidate_on_change": False}, "invalidate_on_change is False"),
        ({"time_to_live": 5, "in_memory_format": "OBJECT"}, "in_memory_format is OBJECT"),
    ],
)
@pytest.mark.parametrize("label", [LABEL, "throughline-near-cache:k*"])
def test_a_declared_near_cache_with_other_settings_is_refused(
    connect: Connect, settings: dict[str, Any], fault: str, label: str
):
    with pytest.raises(SettingsError, match=f"Near Cache of kv: {fault}"):
        connect(labels=[label], near_caches={"kv": settings})


def test_a_time_to_live_above_the_overlay_is_refused(connect: Connect):
    with pytest.raises(SettingsError, match="time_to_live is 5 and should be at most fallback.overlay, which is 2 s"):
        connect("kv", fallback={"overlay": "2s"})


def test_a_pattern_is_refused(connect: Connect):
    with pytest.raises(SettingsError, match=r"'orders-\*'.*Name each map"):
        connect("orders-*")


def test_a_stock_near_cache_without_a_time_to_live_sees_an_insert(grid: GridUnderTest, shards: Shards, key: str):
    client = HazelcastClient(cluster_name="throughline", cluster_members=grid.members, near_caches={"kv": {}})
    try:
        kv = client.get_map("kv").blocking()
        assert kv.get(key) is None
        with grid.connect(shards.owner(key)) as sql:
            sql.execute(
                "INSERT INTO kv.entries (key, partition, value, written_at) VALUES (%s, %s, 'by SQL', now())",
                [key, shards.partition(key)],
            )
        deadline = time.monotonic() + PATIENCE
        while kv.get(key) != "by SQL":
            assert time.monotonic() < deadline, "the Near Cache still remembers the key as absent"
            time.sleep(0.1)
    finally:
        client.shutdown()
