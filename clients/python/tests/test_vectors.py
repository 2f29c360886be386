"""What clients in every language have to agree on: clients/vectors, which Hazelcast's own Java has made."""

import json
from pathlib import Path
from typing import Any
from uuid import UUID

import pytest
from hazelcast import HazelcastClient
from hazelcast.config import Config
from hazelcast.core import HazelcastJsonValue
from hazelcast.hash import hash_to_index
from hazelcast.serialization.data import Data
from hazelcast.serialization.service import SerializationServiceV1

from throughline.attempt import Attempt, AttemptEnvelope, AttemptSerializer
from throughline.rows import InvalidRow, KeyType, ValueType
from throughline.settings import KeyFormat, MapSettings, ValueFormat

pytestmark = pytest.mark.gate

VECTORS = Path(__file__).parents[2] / "vectors"
KEYS = json.loads((VECTORS / "keys.json").read_text(encoding="utf-8"))
ENVELOPES = json.loads((VECTORS / "envelopes.json").read_text(encoding="utf-8"))
SERIALIZED = json.loads((VECTORS / "serialized.json").read_text(encoding="utf-8"))

# Every key is written as a string, because many JSON parsers round large numbers. A key without a format is text.
PARSERS = {KeyFormat.TEXT: str, KeyFormat.LONG: int, KeyFormat.INTEGER: int, KeyFormat.UUID: UUID}

# In serialized data, after the partition hash and the type id.
PAYLOAD_AT = 8


@pytest.fixture(scope="module")
def serialization() -> SerializationServiceV1:
    config = Config()
    config.custom_serializers = {AttemptEnvelope: AttemptSerializer}
    return SerializationServiceV1(config, None)


@pytest.mark.parametrize("vector", KEYS, ids=range(len(KEYS)))
def test_a_key_belongs_to_the_partition_of_the_vectors(
    serialization: SerializationServiceV1, client: HazelcastClient, vector: dict[str, Any]
):
    key_format, partitions = KeyFormat(vector.get("format", "text")), vector["partitions"]
    keys = KeyType.of(MapSettings("m", ValueFormat.TEXT, "m", 100, key_format=key_format))
    key = keys.cached(keys.column(PARSERS[key_format](vector["key"])))
    hash = serialization.to_data(key).get_partition_hash()
    assert {count: hash_to_index(hash, int(count)) for count in partitions} == partitions
    assert client.partition_service.get_partition_id(key) == partitions["271"]


def value(vector: dict[str, Any]) -> Any:
    text = vector["value"]
    return {
        "text": lambda: text,
        "json": lambda: HazelcastJsonValue(text),
        "binary": lambda: bytearray.fromhex(text),
    }[vector["format"]]()


@pytest.mark.parametrize("vector", ENVELOPES, ids=range(len(ENVELOPES)))
def test_an_envelope_is_laid_out_as_in_the_vectors(serialization: SerializationServiceV1, vector: dict[str, Any]):
    attempt = Attempt(vector["deadline"], vector["id"])
    data = serialization.to_data(AttemptEnvelope(attempt, value(vector)))
    assert data.buffer[PAYLOAD_AT:].hex() == vector["payload"]
    opened = serialization.to_object(data)
    assert getattr(opened, "to_string", lambda: opened)() == getattr(value(vector), "to_string", lambda: value(vector))()


ANY = MapSettings("m", ValueFormat.ANY, "m", 100, key_format=KeyFormat.ANY)
every_serialized = pytest.mark.parametrize("vector", SERIALIZED, ids=[vector["what"] for vector in SERIALIZED])


@every_serialized
def test_a_serialized_object_has_the_partition_column_and_envelope_of_the_vectors(
    serialization: SerializationServiceV1, vector: dict[str, Any]
):
    data, keys, values = Data(bytearray.fromhex(vector["bytes"])), KeyType.of(ANY), ValueType.of(ANY)

    assert keys.column(data).hex() == vector["bytes"]
    hash = keys.cached(keys.column(data)).get_partition_hash()
    assert {count: hash_to_index(hash, int(count)) for count in vector["partitions"]} == vector["partitions"]

    assert values.column(data).hex() == vector["column"]
    assert values.value(bytes.fromhex(vector["column"])).buffer == bytes(4) + data.buffer[4:]

    envelope = serialization.to_data(AttemptEnvelope(Attempt(vector["deadline"], vector["id"]), data))
    assert envelope.buffer[PAYLOAD_AT:].hex() == vector["envelope"]
    assert serialization.to_object(envelope) == data


@every_serialized
def test_every_flipped_bit_and_every_cut_of_a_column_is_noticed(vector: dict[str, Any]):
    column = bytes.fromhex(vector["column"])
    flipped = [(int(vector["column"], 16) ^ 1 << bit).to_bytes(len(column), "big") for bit in range(8 * len(column))]
    for damaged in [*flipped, *(column[:length] for length in range(len(column)))]:
        with pytest.raises(InvalidRow, match="ROW_DAMAGED"):
            ValueType.of(ANY).value(damaged)


@pytest.mark.parametrize(
    "key, printed",
    [
        ("hello", "hello"),
        ("", "text:"),
        ("long:5", "text:long:5"),
        (-17, "integer:-17"),
        (Data(bytearray.fromhex("00000000fffffff80000000000000011")), "long:17"),
        (UUID(int=5), "uuid:00000000-0000-0000-0000-000000000005"),
        (HazelcastJsonValue("[1]"), "json:[1]"),
        (True, "bytes:AAAAAP////wB"),
        (Data(bytearray.fromhex("00000001fffffff50000000161")), "bytes:AAAAAf////UAAAABYQ=="),
    ],
)
def test_a_serialized_key_is_printed_as_the_commands_take_it(serialization: SerializationServiceV1, key: Any, printed: str):
    assert str(KeyType.of(ANY).column(serialization.to_data(key))) == printed


def test_the_vectors_are_enough():
    assert len(KEYS) >= 40
    assert {vector.get("format", "text") for vector in KEYS} == {each.value for each in KeyFormat} - {"any"}
    assert {len(vector["key"].encode()) for vector in KEYS} >= {1, 511, 512}
    assert {vector["format"] for vector in ENVELOPES if vector["value"] == ""} == {"text", "binary"}
