"""Converts between the application's objects and the columns of one map."""

from contextlib import suppress
from typing import Any

from hazelcast.serialization.compact import SchemaNotReplicatedError
from hazelcast.serialization.data import Data

from throughline import main_thread
from throughline.documents import as_document
from throughline.exact_numbers import loading_exactly
from throughline.rows import Column, InvalidRow, Key, KeyType, ValueType
from throughline.serialization import Serialization
from throughline.settings import KeyFormat, MapSettings, ValueFormat


class Conversions:
    """Its methods raise InvalidRow, and Hazelcast's errors about Compact schemas (see Serialization). Thread-safe."""

    def __init__(self, settings: MapSettings, serialization: Serialization):
        self.keys = KeyType.of(settings)
        self.values = ValueType.of(settings)
        self._serialization = serialization
        self._any_keys = settings.key_format is KeyFormat.ANY
        self._any_values = settings.value_format is ValueFormat.ANY
        self._json_values = settings.value_format is ValueFormat.JSON
        self._rows = self._json_values and settings.shape is not None

    def key_column(self, key: object) -> Key:
        return self.keys.column(self._serialization.key(key) if self._any_keys else key)

    def value_column(self, value: object) -> Column:
        return self.values.column(self._serialization.value(value) if self._any_values else self.document(value))

    def document(self, value: object) -> object:
        """Turns a dict or a list of a JSON map into a Document, and returns any other value as it is."""
        return as_document(value, self._rows) if self._json_values else value

    def for_stand_in(self, value: object) -> Any:
        return self._serialization.value_now(value) if self._any_values and main_thread.is_current() else value

    def snapshots(self, key: object, *values: object) -> list[Any]:
        return [self._snapshot(key, self._any_keys), *(self._snapshot(value, self._any_values) for value in values)]

    def _snapshot(self, thing: object, is_any: bool) -> object:
        if is_any:
            # Hazelcast's client passes a Data on unchanged. The call itself deals with what cannot be serialized.
            with suppress(InvalidRow, SchemaNotReplicatedError):
                return self._serialization.value(thing)
        with suppress(InvalidRow):
            thing = self.document(thing)
        return thing.copy() if isinstance(thing, bytearray) else thing

    def from_column(self, column: Column | None) -> Any:
        if column is None:
            return None
        value = self._value(column)
        return (
            self._serialization.deserialize(value) if isinstance(value, Data) else value
        )

    def from_cache(self, data: Data | None) -> Any:
        value = self._serialization.deserialize(data)
        return value if value is None or self._any_values else self._value(value)

    def _value(self, found: Any) -> Any:
        value: Any = self.values.value(found)
        return loading_exactly(value) if self._rows else value
