"""Attempts: tries to write through the cache that may be given up.

A value travels to its member in an envelope, with its attempt. The member's serializer reads not an envelope but the plain
value inside, and notes the attempt for the store. The layout is the same in every language: clients/vectors/envelopes.json.
"""

from dataclasses import dataclass
from typing import Any, NoReturn

from hazelcast.errors import HazelcastSerializationError
from hazelcast.serialization.api import ObjectDataInput, ObjectDataOutput, StreamSerializer
from hazelcast.serialization.data import Data

# Of the envelope, on every client and member.
TYPE_ID = 1_953_000_001

# Version 1 holds an object, which the member deserializes. Version 2 holds the bytes of a value of the format `any`.
_WITH_OBJECT = 1
_WITH_BYTES = 2


@dataclass(frozen=True)
class Attempt:
    """One try to write through the cache.

    Attributes:
        deadline: milliseconds since 1970 on the shard's clock, above 0: a row that has taken a later one refuses this.
        id: of the operation, random, 64 bits with sign, odd where a condition decides: a row takes each operation once,
            however often it is sent.
    """

    deadline: int
    id: int


@dataclass(frozen=True)
class SentAttempt:
    """An attempt that was sent through the cache, and may arrive at its row.

    Attributes:
        sent_at: milliseconds since 1970 on the shard's clock: it was taken no earlier.
    """

    attempt: Attempt
    sent_at: int


@dataclass(frozen=True)
class AttemptEnvelope:
    attempt: Attempt
    value: Any

    def __reduce__(self) -> NoReturn:
        """A client without the serializer would pickle it, and no member can read that."""
        raise HazelcastSerializationError(
            "[REFUSED ENVELOPE_INVALID] this client has no serializer for the envelope of an attempt. Nothing was sent."
            " Make it with custom_serializers=throughline.SERIALIZERS."
        )


class AttemptSerializer(StreamSerializer):
    def write(self, out: ObjectDataOutput, obj: AttemptEnvelope) -> None:
        is_serialized = isinstance(obj.value, Data)
        out.write_byte(_WITH_BYTES if is_serialized else _WITH_OBJECT)
        out.write_long(obj.attempt.deadline)
        out.write_long(obj.attempt.id)
        if is_serialized:
            out.write_byte_array(obj.value.buffer)
        else:
            out.write_object(obj.value)

    def read(self, inp: ObjectDataInput) -> Any:
        """The plain value. No member sends envelopes."""
        version = inp.read_byte()
        inp.read_long()
        inp.read_long()
        if version == _WITH_BYTES:
            return Data(inp.read_byte_array())  # type: ignore[no-untyped-call]
        return inp.read_object()

    def get_type_id(self) -> int:
        return TYPE_ID
