"""Maps whose keys are numbers or UUIDs, through the resilient map and through plain clients."""

import asyncio
import random
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from enum import IntEnum
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest
import throughline
from conftest import PATIENT, Open, changed_settings
from grid_errors import GridError
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.config import IntType
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap
from patience import PATIENCE
from shards import Shards
from test_stalled_member import owner
from throughline import Decision, Reading, ServedBy

FRESH_KEY: dict[str, Callable[[], Any]] = {
    # These would fit into 32 bits too, so only the map can tell their width.
    "longs": lambda: random.randrange(-(2**31), 2**31),
    "integers": lambda: random.randrange(-(2**31), 2**31),
    "uuids": uuid4,
}
EDGE_KEYS = {
    "longs": [0, -1, 1, 200, 2**31, -(2**31) - 1, 2**63 - 1, -(2**63)],
    "integers": [0, -1, 1, 200, 40_000, 2**31 - 1, -(2**31)],
    "uuids": [UUID(int=0), UUID(int=2**63), UUID(int=2**127), UUID(int=2**128 - 1)],
}
every_map = pytest.mark.parametrize("name", FRESH_KEY)

Clients = dict[str, HazelcastClient]


@pytest.fixture(scope="module")
def clients(grid: GridUnderTest, client: HazelcastClient) -> Iterator[Clients]:
    """For each map, a plain client that sends its keys in the right width."""
    wide = HazelcastClient(cluster_name="throughline", cluster_members=grid.members, default_int_type=IntType.LONG)
    yield {"longs": wide, "integers": client, "uuids": client}
    wide.shutdown()


@pytest.fixture
def plain(clients: Clients, name: str) -> BlockingMap:
    return clients[name].get_map(name).blocking()


@pytest.fixture
def rows(grid: GridUnderTest, clients: Clients, name: str) -> Iterator[Shards]:
    """The shards, with the partitions that the plain client computes."""
    with Shards(grid.primaries(), clients[name].partition_service) as rows:
        yield rows


def eventually(condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


@every_map
@pytest.mark.parametrize("int_type", [IntType.INT, IntType.LONG, IntType.VAR])
def test_every_call_agrees_with_the_members_whatever_the_default_int_type(
    grid: GridUnderTest, plain: BlockingMap, rows: Shards, name: str, int_type: int, tmp_path: Path
):
    keys = [*EDGE_KEYS[name], *(FRESH_KEY[name]() for _ in range(4))]
    file = tmp_path / "throughline.yaml"
    file.write_text(changed_settings(grid, fallback=PATIENT))
    with throughline.connect(file, grid.members, default_int_type=int_type) as resilient:
        map = resilient.map(name)
        key = FRESH_KEY[name]()
        eventually(lambda: map.put(key, "put") is ServedBy.CACHE)
        eventually(lambda: map.get(key) == Reading("put", ServedBy.CACHE))

        assert list(map.put_all(dict.fromkeys(keys, "all"))) == keys
        for key in keys:
            assert plain.get(key) == "all"
            assert map.put_if_absent(key, "too late") == Decision(False, "all")
            assert map.replace(key, "all", "replaced").applied
            rows.assert_written_directly(name, key, "replaced")
        assert map.get_all(keys) == dict.fromkeys(keys, Reading("replaced", ServedBy.SHARD))

        for key in keys:
            map.remove(key)
            assert map.put_if_absent(key, "direct").applied
        eventually(lambda: plain.get_all(keys) == dict.fromkeys(keys, "direct"))


@every_map
def test_asyncio_has_the_same_calls(resilient: throughline.ResilientGrid, name: str):
    map = resilient.async_map(name)
    one, other = FRESH_KEY[name](), FRESH_KEY[name]()

    async def calls() -> None:
        await map.put(one, "a")
        assert (await map.replace(one, "a", "b")).applied
        assert (await map.get(one)).value == "b"
        await map.remove(one)
        assert (await map.put_if_absent(one, "c")).applied
        await map.put_all({other: "d"})
        assert {key: found.value for key, found in (await map.get_all([one, other])).items()} == {one: "c", other: "d"}
        (await map.put_each({other: "e"}))[other].or_raise()
        assert (await map.get_each([other]))[other].or_raise().value == "e"

    asyncio.run(calls())


@pytest.mark.parametrize("name", ["longs"])
def test_a_direct_write_evicts_the_key_from_its_member(open_resilient: Open, plain: BlockingMap, name: str):
    map = open_resilient(fallback={"cache-timeout": "30s"}).map(name)
    key = FRESH_KEY[name]()
    plain.set(key, "old")
    assert map.replace(key, "old", "new").applied
    assert plain.get(key) == "new"


def test_a_direct_write_drops_the_key_from_the_near_cache(grid: GridUnderTest):
    options = {"default_int_type": IntType.LONG, "near_caches": {"longs": {"invalidate_on_change": False}}}
    with throughline.connect(grid.settings_file, grid.members, **options) as resilient:
        near_cached, key = resilient.hazelcast.get_map("longs").blocking(), FRESH_KEY["longs"]()
        assert near_cached.get(key) is None
        assert resilient.map("longs").put_if_absent(key, "new").applied
        assert near_cached.get(key) == "new"


def test_a_stalled_member_is_bypassed(grid: GridUnderTest, open_resilient: Open, clients: Clients):
    resilient, member = open_resilient(), grid.members[0]
    keys = {
        name: next(key for key in iter(fresh, None) if owner(clients[name], key) == member)
        for name, fresh in FRESH_KEY.items()
    }
    for name, key in keys.items():
        resilient.map(name).put(key, "before")

    with grid.stalled(member):
        for name, key in keys.items():
            assert resilient.map(name).get(key) == Reading("before", ServedBy.SHARD)
            assert resilient.map(name).put(key, "after") is ServedBy.SHARD
            assert resilient.map(name).get(key) == Reading("after", ServedBy.SHARD)

    eventually(lambda: all(clients[name].get_map(name).get(key).result() == "after" for name, key in keys.items()))


@every_map
def test_standbys_answer(open_resilient: Open, name: str):
    resilient = open_resilient(read={"from": "standby"})
    keys = EDGE_KEYS[name]
    resilient.map(name).put_all(dict.fromkeys(keys, "there"))
    settings = resilient._settings.maps[name]

    def on_standbys() -> dict[Any, Any]:
        found = {}
        for shard in resilient._fallbacks.shards.values():
            with shard._pool.connection() as primary:
                found.update(shard.standbys.read(primary, settings, keys) or {})
        return found

    eventually(lambda: on_standbys() == dict.fromkeys(keys, "there"))


class Colour(IntEnum):
    RED = 77


class OwnUuid(UUID):
    pass


@pytest.mark.parametrize(
    "name, key, same", [("longs", Colour.RED, 77), ("uuids", OwnUuid(int=77), UUID(int=77))], ids=["int", "UUID"]
)
def test_an_instance_of_a_subclass_is_the_same_key(
    resilient: throughline.ResilientGrid, rows: Shards, name: str, key: Any, same: Any
):
    map = resilient.map(name)
    map.put(key, "put")
    assert map.replace(key, "put", "replaced").applied
    rows.assert_written_directly(name, same, "replaced")
    assert map.get_all([key])[key].value == "replaced"


BAD_KEYS = {
    "a bool": ("longs", True, "KEY_TYPE", "the key is a bool, and keys are int (key-format: long)"),
    "a float": ("integers", 5.0, "KEY_TYPE", "the key is a float, and keys are int (key-format: integer)"),
    "digits": ("longs", "5", "KEY_TYPE", "the key is a str, and keys are int"),
    "a printed UUID": ("uuids", str(UUID(int=5)), "KEY_TYPE", "and keys are uuid.UUID (key-format: uuid)"),
    "a UUID for text": ("kv", UUID(int=5), "KEY_TYPE", "and keys are str (key-format: text)"),
    "above integer": ("integers", 2**31, "KEY_INVALID", "is outside -2147483648 to 2147483647 (key-format: integer)"),
    "below integer": ("integers", -(2**31) - 1, "KEY_INVALID", "is outside"),
    "above long": ("longs", 2**63, "KEY_INVALID", "is outside -9223372036854775808 to 9223372036854775807"),
    "below long": ("longs", -(2**63) - 1, "KEY_INVALID", "is outside"),
    "too long to print": ("longs", 10**5000, "KEY_INVALID", "is outside"),
}


@pytest.mark.parametrize("case", BAD_KEYS)
def test_a_bad_key_is_refused_before_anything_is_sent(resilient: throughline.ResilientGrid, case: str):
    name, key, code, story = BAD_KEYS[case]
    map = resilient.map(name)
    for call in (map.get, map.remove, lambda key: map.put(key, "v"), lambda key: map.put_all({key: "v"})):
        with pytest.raises(throughline.RefusedError) as refused:
            call(key)
        assert refused.value.code == code
        assert story in str(refused.value) and "Nothing was sent" in str(refused.value)
    assert map.get_each([key])[key].error.code == code


@every_map
def test_a_plain_client_writes_through(plain: BlockingMap, rows: Shards, name: str):
    key = FRESH_KEY[name]()
    plain.set(key, "plain")
    rows.assert_row(name, key, "plain")


@pytest.mark.parametrize("name, other, setting", [("longs", "integers", "LONG"), ("integers", "longs", "INT")])
def test_a_plain_client_with_the_wrong_width_is_told_what_to_set(clients: Clients, name: str, other: str, setting: str):
    with pytest.raises(HazelcastError) as refused:
        clients[other].get_map(name).blocking().set(5, "v")
    error = GridError.read(refused.value)
    assert (error.outcome, error.code) == ("REFUSED", "KEY_TYPE")
    assert f"default_int_type=IntType.{setting}" in error.story


@pytest.mark.parametrize(
    "name, key_format, column", [("longs", "integer", "bigint"), ("integers", "long", "integer"), ("uuids", "text", "uuid")]
)
def test_a_key_format_that_is_not_the_tables_is_refused(open_resilient: Open, name: str, key_format: str, column: str):
    with pytest.raises(throughline.SettingsError, match=f"maps.{name} has key-format {key_format}, .* type {column}"):
        open_resilient(maps={name: {"key-format": key_format, "value-format": "text"}})


PROGRAM = """
from uuid import UUID, uuid4
from throughline import Reading, ResilientMap, ServedBy

def use(map: ResilientMap[str]) -> None:
    texts: dict[str, ServedBy] = map.put_all({"a": "v"})
    numbers: dict[int, Reading[str]] = map.get_all([1, 2])
    uuids: dict[UUID, ServedBy] = map.put_all({uuid4(): "v"})
    value: "str | None" = map.get(5).value
    pairs: dict[tuple[str, int], ServedBy] = map.put_all({("a", 1): "v"})
    map.put(5, 5)  # type: ignore[arg-type]
"""


def test_the_type_parameter_is_that_of_the_values_and_results_keep_the_type_of_the_keys(tmp_path: Path):
    folder, program = Path(__file__).parents[1], tmp_path / "program.py"
    program.write_text(PROGRAM)
    command = [sys.executable, "-m", "mypy", "--cache-dir", folder / "target" / "mypy", program]
    answer = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert answer.returncode == 0, answer.stdout + answer.stderr
