"""What a key and a value must be to become a row. Checked before anything is sent, in the words of the members."""

import json
import re
import struct
from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import Any, ClassVar
from uuid import UUID

from hazelcast.core import HazelcastJsonValue
from hazelcast.serialization.data import Data
from hazelcast.serialization.serialization_const import CONSTANT_TYPE_INTEGER, CONSTANT_TYPE_LONG

from throughline import serialized
from throughline.composite_keys import right_spelling
from throughline.settings import KeyFormat, MapSettings, ValueFormat
from throughline.table_shape import KeyPart, TableShape

MAX_KEY_BYTES = 512
_MAX_SERIALIZED_KEY_BYTES = 2048
_MAX_LONG_KEY_BYTES = 65 << 10
_MAX_JSON_DEPTH = 500

# As the key column holds it.
Key = str | int | UUID | bytes

Value = str | bytes | HazelcastJsonValue | Data
# A str for text and json, bytes for bytea.
Column = str | bytes


class InvalidRow(Exception):
    """A key or value that can't be a row. The caller owes its user the place where it happened."""

    def __init__(self, code: str, fault: str):
        super().__init__(code, fault)
        self.code = code
        self.fault = fault


class KeyType(ABC):
    """One key-format: how its keys are checked, stored and sent to members."""

    column_type: str

    @staticmethod
    def of(settings: MapSettings) -> KeyType:
        if settings.shape and settings.shape.has_composite_key:
            return _CompositeKeys(settings.shape)
        if settings.shape and settings.shape.has_spelt_key:
            return _SpeltKeys(settings.shape.key_parts[0])
        if settings.plain and settings.key_format is KeyFormat.ANY:
            return _ShortOrLongKeys()
        return _KEY_TYPES[settings.key_format]

    @abstractmethod
    def column(self, key: Any) -> Key:
        """Returns the key as psycopg binds and reads it. Raises InvalidRow if it has another type, or no row can have it."""

    def cached(self, column: Key) -> Any:
        """Returns the key as Hazelcast's client must be given it, both to find its partition and to send it."""
        return column


class _TextKeys(KeyType):
    column_type = "text"

    def column(self, key: Any) -> str:
        if not isinstance(key, str):
            raise _wrong_key_type(key, "str (key-format: text)")
        size = len(_utf8(key, "KEY_INVALID", "the key"))
        if not 1 <= size <= MAX_KEY_BYTES:
            raise InvalidRow("KEY_INVALID", f"the key has {size} bytes of UTF-8, and keys have 1 to {MAX_KEY_BYTES}")
        return key


class _CompositeKeys(_TextKeys):
    """The key's bytes choose the partition. A second spelling would give one row two owners, so members refuse it too."""

    def __init__(self, shape: TableShape):
        self._parts = shape.key_parts

    def column(self, key: Any) -> str:
        if not isinstance(key, str):
            raise _wrong_key_type(key, f"strings of the form {self._form()}, which throughline.composite_key makes")
        super().column(key)
        try:
            right = right_spelling([part.kind for part in self._parts], key)
        except ValueError as fault:
            raise InvalidRow("KEY_INVALID", f"the key does not have the form {self._form()}: {fault}") from None
        if right != key:
            raise InvalidRow("KEY_INVALID", f"the key must be spelt {right}, as throughline.composite_key does")
        return key

    def _form(self) -> str:
        return f"[{', '.join(part.name for part in self._parts)}]"


class _SpeltKeys(_TextKeys):
    """The keys of one column whose type has no key format, such as a date. They too have only one spelling."""

    def __init__(self, part: KeyPart):
        self._part = part

    def column(self, key: Any) -> str:
        if not isinstance(key, str):
            raise _wrong_key_type(key, f"strings with the text of the column {self._part.name}")
        super().column(key)
        try:
            right = right_spelling([self._part.kind], key)
        except ValueError as fault:
            raise InvalidRow("KEY_INVALID", f"the key {fault}") from None
        if right != key:
            raise InvalidRow("KEY_INVALID", f"the key must be spelt '{right}', because a row has only one key")
        return key


class _NumberKeys(KeyType):
    def __init__(self, key_format: KeyFormat, column_type: str, type_id: int, layout: str):
        self.column_type = column_type
        self._setting = f"key-format: {key_format.value}"
        self._type_id = type_id
        # Serialized data holds a partition hash, which is 0 if the key itself is to be hashed, a type id and the number.
        self._data = struct.Struct(">ii" + layout)
        self._limit = 1 << (8 * struct.calcsize(">" + layout) - 1)

    def column(self, key: Any) -> int:
        if not isinstance(key, int) or isinstance(key, bool):
            raise _wrong_key_type(key, f"int ({self._setting})")
        if not -self._limit <= key < self._limit:
            raise InvalidRow("KEY_INVALID", f"the key is outside {-self._limit} to {self._limit - 1} ({self._setting})")
        # psycopg would bind a member of an IntEnum by its name.
        return int(key)

    def cached(self, column: Key) -> Data:
        """Serializes the number in the map's width.

        Hazelcast's client would choose the width by its default_int_type, which is one setting for all maps, and each width
        hashes to another partition.
        """
        return _data(self._data.pack(0, self._type_id, column))


class _UuidKeys(KeyType):
    column_type = "uuid"

    def column(self, key: Any) -> UUID:
        if not isinstance(key, UUID):
            raise _wrong_key_type(key, "uuid.UUID (key-format: uuid)")
        # Hazelcast's client would pickle an instance of a subclass, and hash the pickle.
        return key if type(key) is UUID else UUID(int=key.int)


class _SerializedKeys(KeyType):
    column_type = "bytea"

    def column(self, key: Data) -> bytes:
        if len(key.buffer) > _MAX_SERIALIZED_KEY_BYTES:
            way_out = f". A map with semantics: plain takes keys of up to {_MAX_LONG_KEY_BYTES} bytes"
            raise _too_long(key, _MAX_SERIALIZED_KEY_BYTES, way_out)
        return serialized.SerializedKey(key.buffer)

    def cached(self, column: Any) -> Data:
        return _data(column.whole if isinstance(column, serialized.LongKey) else column)


class _ShortOrLongKeys(_SerializedKeys):
    def column(self, key: Data) -> bytes:
        if len(key.buffer) > _MAX_LONG_KEY_BYTES:
            raise _too_long(key, _MAX_LONG_KEY_BYTES)
        whole = serialized.SerializedKey(key.buffer)
        return whole if len(whole) <= _MAX_SERIALIZED_KEY_BYTES else serialized.LongKey.of(whole)


def _too_long(key: Data, limit: int, way_out: str = "") -> InvalidRow:
    return InvalidRow("KEY_INVALID", f"the serialized key has {len(key.buffer)} bytes, and keys have at most {limit}{way_out}")


def _data(buffer: bytes) -> Data:
    """Hazelcast's client passes a Data on unchanged (SerializationServiceV1.to_data)."""
    return Data(bytearray(buffer))  # type: ignore[no-untyped-call]


_KEY_TYPES: dict[KeyFormat, KeyType] = {
    KeyFormat.TEXT: _TextKeys(),
    KeyFormat.LONG: _NumberKeys(KeyFormat.LONG, "bigint", CONSTANT_TYPE_LONG, "q"),
    KeyFormat.INTEGER: _NumberKeys(KeyFormat.INTEGER, "integer", CONSTANT_TYPE_INTEGER, "i"),
    KeyFormat.UUID: _UuidKeys(),
    KeyFormat.ANY: _SerializedKeys(),
}


def _wrong_key_type(key: Any, expected: str) -> InvalidRow:
    return InvalidRow("KEY_TYPE", f"the key is a {type(key).__name__}, and keys are {expected}")


@dataclass(frozen=True)
class ValueType(ABC):
    """One value-format: how its values are checked, stored and read."""

    max_bytes: int

    column_type: ClassVar[str]
    # The cast that makes the column comparable byte for byte, and keeps psycopg from parsing it.
    as_written: ClassVar[str] = ""

    @staticmethod
    def of(settings: MapSettings) -> ValueType:
        return _TYPES[settings.value_format](settings.max_value_bytes)

    @property
    def declared_type(self) -> str:
        """The type of the column in the table's definition, which may be a domain over column_type."""
        return self.column_type

    @abstractmethod
    def column(self, value: Any) -> Column:
        """Raises InvalidRow if the value has another type, is too large, or is malformed."""

    @abstractmethod
    def value(self, found: Any) -> Value:
        """Converts what a column or the cache holds."""

    def cached(self, column: Column) -> Any:
        """Returns the value as the cache takes it."""
        return self.value(column)

    def _text(self, text: str) -> str:
        self._check_size(len(_utf8(text, "VALUE_TEXT_INVALID", "the value")))
        return text

    def _check_size(self, size: int) -> None:
        if size > self.max_bytes:
            raise InvalidRow(
                "VALUE_TOO_LARGE", f"the value has {size} bytes, and max-value-bytes is {self.max_bytes}"
            )


class _TextValues(ValueType):
    column_type = "text"

    def column(self, value: Any) -> str:
        if not isinstance(value, str):
            raise _wrong_type(value, "str (value-format: text)")
        return self._text(value)

    def value(self, found: Any) -> str:
        return str(found)

    def cached(self, column: Column) -> Any:
        return column


class _JsonValues(ValueType):
    column_type = "json"
    as_written = "::text"

    def column(self, value: Any) -> str:
        if not isinstance(value, HazelcastJsonValue):
            raise _wrong_type(value, "HazelcastJsonValue, dict or list (value-format: json)")
        text = self._text(value.to_string())
        _check_json(text)
        return text

    def value(self, found: Any) -> HazelcastJsonValue:
        return found if isinstance(found, HazelcastJsonValue) else HazelcastJsonValue(found)


class _BinaryValues(ValueType):
    column_type = "bytea"

    def column(self, value: Any) -> bytes:
        if not isinstance(value, (bytes, bytearray)):
            raise _wrong_type(value, "bytes or bytearray (value-format: binary)")
        self._check_size(len(value))
        return bytes(value)

    def value(self, found: Any) -> bytes:
        return bytes(found)

    def cached(self, column: Column) -> Any:
        """Hazelcast's client would pickle bytes, which no member can read."""
        return bytearray(self.value(column))


class _SerializedValues(ValueType):
    column_type = "bytea"

    @property
    def declared_type(self) -> str:
        return "serialized"

    def column(self, value: Data) -> bytes:
        self._check_size(len(value.buffer) - serialized.HASH_BYTES)
        return serialized.to_column(bytes(value.buffer))

    def value(self, found: Any) -> Data:
        try:
            return _data(serialized.from_column(found))
        except serialized.Damaged as damage:
            raise InvalidRow("ROW_DAMAGED", f"the stored value is damaged: {damage}") from None


_TYPES: dict[ValueFormat, type[ValueType]] = {
    ValueFormat.TEXT: _TextValues,
    ValueFormat.JSON: _JsonValues,
    ValueFormat.BINARY: _BinaryValues,
    ValueFormat.ANY: _SerializedValues,
}


def _wrong_type(value: Any, expected: str) -> InvalidRow:
    return InvalidRow("VALUE_TYPE", f"the value is a {type(value).__name__}, and this map's values are {expected}")


def _utf8(text: str, code: str, what: str) -> bytes:
    """PostgreSQL refuses a NUL, and UTF-8 has no lone surrogates."""
    nul = text.find("\0")
    if nul >= 0:
        raise InvalidRow(code, f"{what} holds a NUL at index {nul}")
    try:
        return text.encode("utf-8")
    except UnicodeEncodeError as error:
        raise InvalidRow(code, f"{what} holds a lone surrogate at index {error.start}") from None


# A string, also one without its end, or a bracket.
_NESTING = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"?|[\[\]{}]', re.DOTALL)


def _check_json(text: str) -> None:
    if not text.strip(" \t\n\r"):
        raise _bad_json("the value is empty, and an empty text is no JSON")
    # Before it is parsed: the parser would end in a RecursionError.
    depth = 0
    for token in _NESTING.finditer(text):
        depth += {"[": 1, "{": 1, "]": -1, "}": -1}.get(token.group(), 0)
        if depth > _MAX_JSON_DEPTH:
            raise _bad_json(f"the value is nested deeper than {_MAX_JSON_DEPTH}")
    try:
        # Numbers stay text: Python refuses to read very long ones.
        json.loads(text, parse_int=str, parse_float=str, parse_constant=_refuse_constant)
    except ValueError as error:
        raise _bad_json(f"the value is no JSON: {error}") from None


def _refuse_constant(name: str) -> None:
    raise ValueError(f"{name} is no JSON")


def _bad_json(fault: str) -> InvalidRow:
    return InvalidRow("VALUE_JSON_INVALID", fault)
