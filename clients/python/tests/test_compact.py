"""Compact keys and values in a map of the format `any`. Each test has a type name of its own, which no member knows yet."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

import pytest
import throughline
from conftest import fresh_key
from grid_under_test import GridUnderTest
from hazelcast.serialization.api import (
    CompactReader,
    CompactSerializer,
    CompactWriter,
    FieldKind,
)
from hazelcast.serialization.compact import FieldDescriptor, Schema
from shards import Shards
from test_any_format import refusal
from throughline import Decision, ResilientGrid


@dataclass(frozen=True)
class Customer:
    name: str
    age: int = 0


class CustomerSerializer(CompactSerializer[Customer]):
    def __init__(self, type_name: str, with_age: bool):
        self._type_name = type_name
        self._with_age = with_age

    def read(self, reader: CompactReader) -> Customer:
        has_age = reader.get_field_kind("age") == FieldKind.INT32
        return Customer(reader.read_string("name"), reader.read_int32("age") if has_age else 0)

    def write(self, writer: CompactWriter, obj: Customer) -> None:
        writer.write_string("name", obj.name)
        if self._with_age:
            writer.write_int32("age", obj.age)

    def get_class(self) -> type[Customer]:
        return Customer

    def get_type_name(self) -> str:
        return self._type_name


Connect = Callable[..., ResilientGrid]


@pytest.fixture
def type_name() -> str:
    return f"customer-{uuid4()}"


@pytest.fixture
def connect(grid: GridUnderTest, type_name: str) -> Iterator[Connect]:
    with ExitStack() as stack:

        def connect(with_age: bool = True) -> ResilientGrid:
            serializers = [CustomerSerializer(type_name, with_age)]
            return stack.enter_context(throughline.connect(grid.settings_file, grid.members, compact_serializers=serializers))

        yield connect


FIRST_USES: dict[str, Callable[[Any, Customer], object]] = {
    "put": lambda map, customer: map.put(customer, customer),
    "put_if_absent": lambda map, customer: map.put_if_absent(customer, customer),
    "put_all": lambda map, customer: map.put_all({fresh_key(): 1, customer: customer}),
    "put_each": lambda map, customer: map.put_each({customer: customer})[customer].or_raise(),
}


def shards_with(grid: GridUnderTest, type_name: str) -> list[str]:
    def has_it(shard: str) -> bool:
        with grid.connect(shard) as primary:
            return primary.execute("SELECT FROM throughline.compact_schema WHERE type_name = %s", (type_name,)).rowcount == 1

    return list(filter(has_it, grid.primary_addresses))


@pytest.mark.parametrize("first_use", FIRST_USES.values(), ids=FIRST_USES)
def test_the_first_write_of_a_class_stores_its_schema(connect: Connect, grid: GridUnderTest, type_name: str, first_use: Any):
    ada = Customer(fresh_key(), 36)
    first_use(connect().map("objects"), ada)

    assert shards_with(grid, type_name)
    assert connect().map("objects").get_all(iter([ada]))[ada].value == ada


def test_tasks_that_use_a_new_class_at_once_all_succeed(connect: Connect):
    objects = connect().async_map("objects")
    customers = [Customer("Ada", age) for age in range(50)]

    async def calls() -> list[Any]:
        await asyncio.gather(*(objects.put(customer, customer) for customer in customers))
        return [reading.value for reading in await asyncio.gather(*map(objects.get, customers))]

    assert asyncio.run(calls()) == customers


@pytest.mark.parametrize("in_key", [True, False], ids=["key", "value"])
def test_a_put_that_waits_for_its_schema_is_not_overtaken(connect: Connect, key: str, in_key: bool):
    objects, customer = connect().async_map("objects"), Customer(key, 36)
    place = customer if in_key else key

    async def calls() -> Any:
        await asyncio.gather(objects.put(place, customer), objects.remove(place), objects.put(place, "last"))
        return (await objects.get(place)).value

    assert asyncio.run(calls()) == "last"


def test_an_older_schema_is_read_from_the_shard_while_no_member_answers(connect: Connect, grid: GridUnderTest, key: str):
    connect(with_age=False).map("objects").put(key, Customer("Ada"))
    objects = connect().map("objects")

    with ExitStack() as stalls:
        for member in grid.members:
            stalls.enter_context(grid.stalled(member))
        assert objects.put_if_absent(key, "too late") == Decision(False, Customer("Ada"))


@pytest.mark.parametrize("damaged_kind", ["INT32", "NO_SUCH_KIND"])
def test_a_schema_is_taken_from_any_shard_that_has_it_intact(
    connect: Connect, grid: GridUnderTest, shards: Shards, type_name: str, key: str, damaged_kind: str
):
    # The writer skips the registration, so that no member stores the schema while this test does.
    writer, schema = connect(with_age=False), Schema(type_name, [FieldDescriptor("name", FieldKind.STRING)])
    writer.hazelcast._context.serialization_service.compact_stream_serializer.register_schema_to_type(schema, Customer)
    assert writer.map("objects").put_if_absent(key, Customer("Ada")).applied
    objects = connect().map("objects")

    def store(shard: str, kind: str) -> None:
        with grid.connect(shard) as primary:
            row = (schema.schema_id, type_name, ["name"], [kind])
            primary.execute("INSERT INTO throughline.compact_schema VALUES (%s, %s, %s, %s)", row)

    store(shards.owner(key), damaged_kind)
    assert f"schema {schema.schema_id}, which no shard has" in refusal("SCHEMA_MISSING", objects.put_if_absent, key, 1)

    (other_shard,) = grid.primary_addresses.keys() - {shards.owner(key)}
    store(other_shard, "STRING")
    assert objects.put_if_absent(key, 1) == Decision(False, Customer("Ada"))


def test_a_closed_client_refuses_a_new_class(connect: Connect):
    resilient = connect()
    objects = resilient.map("objects")
    resilient.close()

    refusal("CLIENT_CLOSED", objects.put, Customer("Ada"), 1)
