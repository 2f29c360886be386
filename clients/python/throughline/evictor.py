"""Sends evictions to the members. clients/vectors/evictions.json has the bytes of the message that takes many keys."""

from collections.abc import Callable, Sequence
from enum import IntEnum
from typing import Any
from uuid import UUID

from hazelcast.future import Future
from hazelcast.invocation import Invocation
from hazelcast.protocol.builtin import ByteArrayCodec, DataCodec, StringCodec
from hazelcast.protocol.client_message import (
    REQUEST_HEADER_SIZE,
    InboundMessage,
    OutboundMessage,
    create_initial_buffer,
)
from hazelcast.protocol.codec.map_evict_codec import decode_response
from hazelcast.serialization.data import Data

from throughline.copy_eviction import drop_copy, drop_near_copy
from throughline.rows import Key

# Hazelcast's codecs have no annotations.
# mypy: allow-untyped-calls

MOST_KEYS = 1024

_ATTRIBUTE = "throughline.member-evictions"
_REQUEST = 0x740200

_NOTICE_ATTRIBUTE = "throughline.notices"
_NOTICE = 0x740300


class Evicted(IntEnum):
    """What a member says about each key. Any other number means that it has failed."""

    FAILED = 0
    DONE = 1
    WAITING = 2
    HEARD = 256
    """It is done, and the map has listeners. No byte of an answer says so, but a further frame."""


class Evictor:
    """Of one map. Thread-safe."""

    def __init__(self, proxy: Any, serialized: Callable[[Key], Data]):
        self.name: str = proxy.name
        self._proxy = proxy
        self._context = proxy._context
        self._serialized = serialized

    def prepare(self, key: Key) -> tuple[Data, int]:
        """Drops the key from this client's Near Cache, and returns its serialized form and its partition."""
        serialized = self._serialized(key)
        drop_near_copy(self._proxy, serialized)
        return serialized, self._context.partition_service.get_partition_id(serialized)

    def partition(self, key: Key) -> int:
        partition: int = self._context.partition_service.get_partition_id(self._serialized(key))
        return partition

    def owner(self, partition: int) -> UUID | None:
        owner: UUID | None = self._context.partition_service.get_partition_owner(partition)
        return owner

    @property
    def is_connected(self) -> bool:
        return bool(self._context.connection_manager.active_connections)

    def takes_many(self, member: UUID | None) -> bool:
        """A member without the speed-up member-evictions does not. No member forwards the message to another."""
        if member is None or self._context.connection_manager.get_connection(member) is None:
            return False
        known = self._context.cluster_service.get_member(member)
        return known is not None and _ATTRIBUTE in known.attributes

    def is_out_of_reach(self, member: UUID | None) -> bool:
        """Tells whether this client should have a connection to the member, and has none."""
        return bool(self._context.config.smart_routing) and self._context.connection_manager.get_connection(member) is None

    def evict(self, key: Data) -> Future[Sequence[int]]:
        return drop_copy(self._proxy, key).continue_with(lambda answer: [Evicted.HEARD if answer.result() else Evicted.DONE])

    def evict_partition_of(self, key: Data) -> Future[bool]:
        return drop_copy(self._proxy, key, whole_partition=True)

    def evict_many(self, member: UUID | None, keys: Sequence[Data]) -> Future[Sequence[int]]:
        """The call is bound to the member's connection, so Hazelcast neither repeats it nor sends it elsewhere."""
        connection = self._context.connection_manager.get_connection(member)
        if connection is None:
            raise ConnectionError(f"there is no connection to member {member}")
        invocation = Invocation(request(self.name, keys), connection=connection, response_handler=outcomes)
        self._context.invocation_service.invoke(invocation)
        answer: Future[Sequence[int]] = invocation.future
        return answer

    def takes_notices(self, owner: UUID) -> bool:
        """A member of an earlier release does not. Without a connection to the owner, any member may have to pass the notice on."""
        is_connected = self._context.connection_manager.get_connection(owner) is not None
        members = self._context.cluster_service.get_members()
        return all(_NOTICE_ATTRIBUTE in member.attributes for member in members if member.uuid == owner or not is_connected)

    def send_notice(self, partition: int, body: bytes) -> Future[bool]:
        """The answer says whether the map has listeners."""
        frames = create_initial_buffer(REQUEST_HEADER_SIZE, _NOTICE)
        StringCodec.encode(frames, self.name)
        ByteArrayCodec.encode(frames, body, True)
        answer: Future[bool] = self._proxy._invoke_on_partition(OutboundMessage(frames, False), partition, decode_response)
        return answer


def request(map: str, keys: Sequence[Data]) -> OutboundMessage:
    frames = create_initial_buffer(REQUEST_HEADER_SIZE, _REQUEST)
    StringCodec.encode(frames, map)
    for number, key in enumerate(keys, 1):
        DataCodec.encode(frames, key, number == len(keys))
    return OutboundMessage(frames, False, True)


def outcomes(answer: InboundMessage) -> Sequence[int]:
    answer.next_frame()
    each = bytes(answer.next_frame().buf)
    return [Evicted.HEARD if outcome == Evicted.DONE else outcome for outcome in each] if answer.has_next_frame() else each
