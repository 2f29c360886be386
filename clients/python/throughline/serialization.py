"""Converts the keys and values of the format `any` with the serializers of the application's Hazelcast client.

Hazelcast's API does not offer its serialization, so this module uses the context that the client gives to its own proxies.
"""

import sys
import threading
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from typing import Any

from hazelcast.client import HazelcastClient
from hazelcast.serialization.api import FieldKind
from hazelcast.serialization.compact import (
    FieldDescriptor,
    Schema,
    SchemaNotFoundError,
    SchemaNotReplicatedError,
)
from hazelcast.serialization.data import Data

from throughline import main_thread
from throughline.rows import InvalidRow
from throughline.workers import on_new_thread


class Serialization:
    """Thread-safe."""

    def __init__(self, client: HazelcastClient):
        context: Any = client._context
        self.is_big_endian: bool = context.config.is_big_endian
        self._service = context.serialization_service
        self._schemas = context.compact_schema_service
        self._lock = threading.Lock()
        self._registrations: dict[type, Future[None]] = {}

    def key(self, key: object) -> Data:
        """Raises InvalidRow, or SchemaNotReplicatedError for a Compact class that must be registered first."""
        return self._serialize(key, "KEY_TYPE", "key")

    def value(self, value: object) -> Data:
        """Raises the same errors as `key`."""
        return self._serialize(value, "VALUE_TYPE", "value")

    def value_now(self, value: object) -> object:
        """Returns what stands for the value on another thread: its bytes, its fault, or the value itself if its schema is still unknown.

        A value may belong to the caller's thread, as a lazy query belongs to its transaction. So the main thread does this step itself.
        """
        earlier = sys.exc_info()[1]
        try:
            return self.value(value)
        except (InvalidRow, SchemaNotReplicatedError) as fault:
            interruption = main_thread.interruption_in(fault, earlier)
            if interruption is None:
                return fault if isinstance(fault, InvalidRow) else value
        raise interruption

    def _serialize(self, thing: object, code: str, role: str) -> Data:
        if isinstance(thing, InvalidRow):
            raise thing
        if thing is None:
            raise InvalidRow(code, f"the {role} is None")
        try:
            data: Data = self._service.to_data(thing)
        except SchemaNotReplicatedError:
            raise
        except Exception as error:
            fault = f"Hazelcast's client cannot serialize the {role}, of type {type(thing).__name__} ({_cause(error)})"
            raise InvalidRow(code, fault) from error
        return data

    def deserialize(self, data: Data | None) -> Any:
        """Raises InvalidRow, or SchemaNotFoundError for a Compact schema that this client has not seen yet."""
        try:
            return self._service.to_object(data)
        except SchemaNotFoundError:
            raise
        except Exception as error:
            raise InvalidRow("VALUE_TYPE", f"this client cannot deserialize the value ({_cause(error)})") from error

    def register(self, unknown: SchemaNotReplicatedError, then: Callable[[Future[None]], None]) -> None:
        """Sends a Compact schema to the members, which store it durably before they answer.

        Concurrent calls for one class share a registration. It has a thread of its own, because what follows it may take too long
        for Hazelcast's only I/O thread.
        """

        def send() -> None:
            self._schemas.send_schema_and_retry(unknown, lambda: None).result()

        with self._lock:
            registration = self._registrations.get(unknown.clazz)
            if registration is None or registration.done():
                registration = self._registrations[unknown.clazz] = on_new_thread(send, "throughline-schema")
        registration.add_done_callback(then)

    def learn(self, type_name: str, field_names: Sequence[str], field_kinds: Sequence[str]) -> int | None:
        """Makes a Compact schema that was read from a shard known to this client. Returns the id of its content, if it is valid."""
        if not set(field_kinds) <= FieldKind.__members__.keys():
            return None
        schema = Schema(type_name, [FieldDescriptor(name, FieldKind[kind]) for name, kind in zip(field_names, field_kinds)])
        self._service.compact_stream_serializer.register_schema_to_id(schema)
        return schema.schema_id


def _cause(error: BaseException) -> str:
    """Hazelcast keeps only the first argument of a serializer's exception, which is often meaningless alone."""
    while error.__context__ is not None and type(error).__module__ == "hazelcast.errors":
        error = error.__context__
    return f"{type(error).__name__}: {error}".splitlines()[0]
