"""The request that drops a key's copy from memory. Hazelcast's own evict would delete the row of a plain map."""

from typing import Any

from hazelcast.future import Future
from hazelcast.protocol.builtin import DataCodec, FixSizedTypesCodec, StringCodec
from hazelcast.protocol.client_message import (
    REQUEST_HEADER_SIZE,
    OutboundMessage,
    create_initial_buffer,
)
from hazelcast.protocol.codec.map_evict_codec import decode_response
from hazelcast.proxy.map import MapFeatNearCache
from hazelcast.serialization.bits import LONG_SIZE_IN_BYTES
from hazelcast.serialization.data import Data
from hazelcast.util import thread_id

# Hazelcast's codecs have no annotations.
# mypy: allow-untyped-calls

_MAP_EVICT = 0x011E00

# As in Java's CopyEviction, this frame follows those of an ordinary evict.
_MARK = "throughline-copy"

# As in Java's CopyEviction, this thread id asks for all copies of the key's partition.
_WHOLE_PARTITION = -(2**63) + 1_953_000_002


def drop_copy(proxy: Any, key: Data, *, whole_partition: bool = False) -> Future[bool]:
    """Also drops the key from the proxy's Near Cache, as Hazelcast's evict does. The answer is true if the map has listeners."""
    drop_near_copy(proxy, key)
    frames = create_initial_buffer(REQUEST_HEADER_SIZE + LONG_SIZE_IN_BYTES, _MAP_EVICT)
    FixSizedTypesCodec.encode_long(frames, REQUEST_HEADER_SIZE, _WHOLE_PARTITION if whole_partition else thread_id())
    StringCodec.encode(frames, proxy.name)
    DataCodec.encode(frames, key)
    StringCodec.encode(frames, _MARK, True)
    dropped: Future[bool] = proxy._invoke_on_key(OutboundMessage(frames, False, True), key, decode_response)
    return dropped


def drop_near_copy(proxy: Any, key: Data) -> None:
    if isinstance(proxy, MapFeatNearCache):
        proxy._invalidate_cache(key)
