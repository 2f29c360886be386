"""Maps with key-format and value-format `any`, through the resilient map and through a plain client."""

import asyncio
import threading
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import uuid4

import pytest
import throughline
from conftest import Open, fresh_key
from grid_errors import GridError
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.core import HazelcastJsonValue
from hazelcast.errors import HazelcastError
from hazelcast.proxy.map import BlockingMap
from shards import Shards
from test_key_formats import eventually
from test_listeners import events_of
from test_stalled_member import owner
from throughline import Decision, Reading, RefusedError, ResilientMap, ServedBy


@dataclass(frozen=True)
class OrderLine:
    """Hazelcast puts it into the partition of its order."""

    order: str
    line: int

    def get_partition_key(self) -> str:
        return self.order


@pytest.fixture
def objects(resilient: throughline.ResilientGrid) -> ResilientMap[Any]:
    return resilient.map("objects")


@pytest.fixture
def patient(patient_grid: throughline.ResilientGrid) -> ResilientMap[Any]:
    return patient_grid.map("objects")


@pytest.fixture(scope="module")
def plain(client: HazelcastClient) -> BlockingMap:
    return client.get_map("objects").blocking()


def column_of(client: HazelcastClient, key: object) -> bytes:
    return bytes(client._context.serialization_service.to_data(key).buffer)


def change_value(grid: GridUnderTest, shards: Shards, client: HazelcastClient, key: object, expression: str) -> None:
    with grid.connect(shards.owner(key)) as primary:
        query = f"UPDATE objects.entries SET value = {expression} WHERE key = %s"
        assert primary.execute(query, (column_of(client, key),)).rowcount == 1


def refusal(code: str, call: Any, *arguments: object) -> str:
    with pytest.raises(RefusedError) as refused:
        call(*arguments)
    assert refused.value.code == code
    return str(refused.value)


VALUES = {
    "dict": {"name": "Ada", "born": 1815, "tags": ["a", {"b": None}]},
    "instance": OrderLine("an order", 1),
    "list": [1, "two", 3.0],
    "bytes": b"\x00\x01",
    "bytearray": bytearray(b"\x00\xff"),
    "text with a NUL": "a\0b",
    "empty text": "",
    "zero": 0,
    "false": False,
    "decimal": Decimal("1.50"),
    "date": date(1815, 12, 10),
}


@pytest.mark.parametrize("value", VALUES.values(), ids=VALUES)
def test_members_and_the_client_read_each_others_rows(patient: ResilientMap[Any], plain: BlockingMap, value: Any):
    by_member, direct = fresh_key(), fresh_key()

    eventually(lambda: patient.put(by_member, value) is ServedBy.CACHE)
    eventually(lambda: patient.get(by_member) == Reading(value, ServedBy.CACHE))
    stored = patient.put_if_absent(by_member, "too late")
    assert stored == Decision(False, value) and type(stored.current) is type(value)
    assert patient.replace(by_member, value, "replaced").applied

    assert patient.put_if_absent(direct, value).applied
    assert plain.get(direct) == value


KEYS = {
    "text": fresh_key,
    "uuid": uuid4,
    "int": lambda: uuid4().int % 2**31,
    "tuple": lambda: (fresh_key(), 1),
    "dict": lambda: {"id": fresh_key()},
    "list": lambda: [fresh_key(), 1],
    "json": lambda: HazelcastJsonValue({"id": fresh_key()}),
    "partition-aware": lambda: OrderLine(fresh_key(), 1),
}


@pytest.mark.parametrize("fresh", KEYS.values(), ids=KEYS)
def test_members_and_the_client_find_a_key_in_the_same_row(patient: ResilientMap[Any], plain: BlockingMap, fresh: Any):
    key = fresh()
    plain.set(key, "plain")
    assert patient.replace(key, "plain", "direct").applied
    assert patient.get(key).value == "direct"
    assert plain.get(key) == "direct"

    patient.remove(key)
    assert plain.get(key) is None


def test_a_partition_aware_key_is_stored_in_the_partition_of_its_partition_key(
    objects: ResilientMap[Any], client: HazelcastClient, shards: Shards, key: str
):
    for line in (OrderLine(key, number) for number in range(4)):
        assert objects.put_if_absent(line, "direct").applied
        rows = shards.rows("objects", column_of(client, line))
        assert [(row.shard, row.partition) for row in rows] == [(shards.owner(key), shards.partition(key))]


def test_asyncio_and_the_calls_on_many_keys_take_objects(resilient: throughline.ResilientGrid, key: str):
    objects = resilient.async_map("objects")
    entries = {OrderLine(key, number): {"amount": number} for number in range(20)}

    async def calls() -> None:
        assert list(await objects.put_all(entries)) == list(entries)
        assert {line: found.value for line, found in (await objects.get_all(entries)).items()} == entries
        await objects.put({"id": key}, [1])
        assert (await objects.replace({"id": key}, [1], [2])).applied
        assert (await objects.get({"id": key})).value == [2]

    asyncio.run(calls())


def test_a_stalled_member_is_bypassed(grid: GridUnderTest, open_resilient: Open, client: HazelcastClient, plain: BlockingMap):
    objects, member = open_resilient().map("objects"), grid.members[0]
    key = next(key for key in iter(KEYS["partition-aware"], None) if owner(client, key) == member)
    objects.put(key, {"state": "before"})

    with grid.stalled(member):
        assert objects.get(key) == Reading({"state": "before"}, ServedBy.SHARD)
        assert objects.put(key, {"state": "after"}) is ServedBy.SHARD

    eventually(lambda: plain.get(key) == {"state": "after"})


def test_keys_and_replace_compare_bytes_and_not_python_equality(patient: ResilientMap[Any], key: str):
    one, equal = {"id": key, "n": 1}, {"n": 1, "id": key}
    patient.put(one, one)

    assert patient.get(equal).value is None
    assert patient.replace(one, equal, "new") == Decision(False, one)


def test_keys_that_a_result_could_not_hold_are_refused(objects: ResilientMap[Any]):
    for call in (objects.get_all, objects.get_each):
        assert "unhashable dict" in refusal("KEY_TYPE", call, ["a", {"id": 1}])
        assert "equals an earlier one" in refusal("KEY_INVALID", call, [1, 1.0])
        assert list(call(key for key in ["a", "a"])) == ["a"]


def test_a_key_has_at_most_2048_bytes_for_members_and_the_client(objects: ResilientMap[Any], plain: BlockingMap, key: str):
    longest = key.ljust(2048 - 12, "x")
    assert objects.put_if_absent(longest, 1).applied
    assert plain.get(longest) == 1

    assert "has 2049 bytes" in refusal("KEY_INVALID", objects.put, longest + "x", 1)
    with pytest.raises(HazelcastError, match="REFUSED KEY_INVALID"):
        plain.set(longest + "x", 1)


def test_max_value_bytes_counts_the_same_for_members_and_the_client(objects: ResilientMap[Any], plain: BlockingMap, key: str):
    largest = "x" * (10_000 - 8)
    plain.set(key, largest)
    objects.put(key, largest)

    assert "has 10001 bytes" in refusal("VALUE_TOO_LARGE", objects.put, key, largest + "x")
    with pytest.raises(HazelcastError, match="REFUSED VALUE_TOO_LARGE"):
        plain.set(key, largest + "x")


UNSERIALIZABLE = {
    "None": (None, "is None"),
    "a lock": (threading.Lock(), "pickle"),
    "an int beyond default_int_type": (2**40, "cannot serialize the"),
    # Hazelcast's client decodes a pickle of protocol 0 as UTF-8, although it is Latin-1.
    "a Latin-1 letter in a pickle": ({"name": "Müller"}, "UnicodeDecodeError"),
}


@pytest.mark.parametrize("thing, story", UNSERIALIZABLE.values(), ids=UNSERIALIZABLE)
def test_what_cannot_be_serialized_is_refused(objects: ResilientMap[Any], key: str, thing: object, story: str):
    assert story in refusal("KEY_TYPE", objects.put, thing, 1)
    assert story in refusal("VALUE_TYPE", objects.put, key, thing)
    assert objects.put_each({key: thing})[key].error.code == "VALUE_TYPE"
    assert objects.get(key).value is None


class NeedsAnAbsentModule:
    def __reduce__(self) -> tuple[Any, ...]:
        return __import__, ("a_module_that_is_absent",)


def test_a_value_that_cannot_be_deserialized_fails_alone_and_does_not_blame_the_member(open_resilient: Open, key: str):
    resilient = open_resilient(fallback={"cache-timeout": "30s"})
    objects, other = resilient.map("objects"), fresh_key()
    objects.put_all({key: NeedsAnAbsentModule(), other: 1})

    for _ in range(5):
        assert "a_module_that_is_absent" in refusal("VALUE_TYPE", objects.get, key)
    assert resilient._fallbacks.breakers.open == 0

    assert "a_module_that_is_absent" in refusal("VALUE_TYPE", objects.put_if_absent, key, 1)
    found = objects.get_each([key, other])
    assert (found[key].error.code, found[other].answer.value) == ("VALUE_TYPE", 1)


@pytest.mark.parametrize("damage", ["set_bit(value, 90, 1 - get_bit(value, 90))", "substr(value, 1, 12)", "''::bytea"])
@pytest.mark.parametrize("repair", ["put", "remove"])
def test_a_damaged_row_fails_alone_until_it_is_written_again(
    grid: GridUnderTest,
    shards: Shards,
    client: HazelcastClient,
    patient: ResilientMap[Any],
    plain: BlockingMap,
    damage: str,
    repair: str,
):
    key, other = fresh_key(), fresh_key()
    patient.put_all({key: {"n": 1}, other: {"n": 2}})
    change_value(grid, shards, client, key, damage)
    plain.evict(key)

    with pytest.raises(HazelcastError) as by_member:
        plain.get(key)
    assert GridError.read(by_member.value).code == "ROW_DAMAGED"
    refusal("ROW_DAMAGED", patient.get, key)
    assert f"'{key}' in map 'objects'" in refusal("ROW_DAMAGED", patient.put_if_absent, key, 1)
    found = patient.get_each([key, other])
    assert (found[key].error.code, found[other].answer.value) == ("ROW_DAMAGED", {"n": 2})

    if repair == "put":
        patient.put(key, {"n": 3})
    else:
        patient.remove(key)
    assert patient.get(key).value == ({"n": 3} if repair == "put" else None)


@pytest.mark.parametrize(
    "name, formats, story",
    [
        ("objects", ("any", "binary"), "value-format binary, .* type serialized"),
        ("objects", ("text", "any"), "key-format text, .* type bytea"),
        ("blobs", ("text", "any"), "value-format any, .* type bytea"),
        ("kv", ("any", "text"), "key-format any, .* type text"),
    ],
)
def test_a_format_that_is_not_the_tables_is_refused(open_resilient: Open, name: str, formats: tuple[str, str], story: str):
    with pytest.raises(throughline.SettingsError, match=f"maps.{name} has {story}"):
        open_resilient(maps={name: dict(zip(("key-format", "value-format"), formats))})


def test_a_little_endian_client_is_refused(grid: GridUnderTest):
    with pytest.raises(throughline.SettingsError, match="little-endian"):
        throughline.connect(grid.settings_file, grid.members, is_big_endian=False)


def test_listeners_hear_the_objects_of_direct_writes(patient: ResilientMap[Any], plain: BlockingMap, key: str):
    with events_of(plain, key) as events:
        patient.put_if_absent(key, 1)
        patient.replace(key, 1, [2])
        assert [events.next(), events.next()] == [("added", key, 1, None), ("updated", key, [2], 1)]
