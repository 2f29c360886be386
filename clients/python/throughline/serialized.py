"""Hazelcast's serialized bytes, as the columns of the format `any` hold them.

Hazelcast's bytes are a partition hash (4 bytes), a type id (4 bytes) and the payload. A key column holds all of them. A value
column holds a version (1 byte), the type id, the payload, and a CRC-32 of those three. clients/vectors holds the Java and
Python clients to the same layouts.
"""

import base64
import hashlib
import struct
import zlib
from uuid import UUID

from hazelcast.serialization import serialization_const as type_ids

HASH_BYTES = 4
HEADER_BYTES = 8

_VERSION = b"\x01"
_CHECKSUM_BYTES = 4
_DIGEST = struct.Struct(">ii32s")
_NO_HASH = bytes(HASH_BYTES)
_PREFIXES = ("long:", "integer:", "uuid:", "json:", "text:", "bytes:")


class Damaged(Exception):
    """A value column does not hold what a member or a client wrote."""


def to_column(serialized: bytes) -> bytes:
    content = _VERSION + serialized[HASH_BYTES:]
    return content + _checksum(content)


def from_column(column: bytes) -> bytes:
    """Returns Hazelcast's bytes, with a partition hash of 0. Raises Damaged."""
    content, checksum = column[:-_CHECKSUM_BYTES], column[-_CHECKSUM_BYTES:]
    serialized = _NO_HASH + content[len(_VERSION) :]
    if len(serialized) < HEADER_BYTES:
        raise Damaged(f"it has only {len(column)} bytes")
    if checksum != _checksum(content):
        raise Damaged("its checksum does not match its bytes")
    if not content.startswith(_VERSION):
        raise Damaged(f"it has the layout version {content[0]}, which this client does not know")
    return serialized


def _checksum(content: bytes) -> bytes:
    return zlib.crc32(content).to_bytes(_CHECKSUM_BYTES, "big")


class SerializedKey(bytes):
    """A key column. It prints in the form that members show and that the grid's commands accept."""

    def __str__(self) -> str:
        readable = _readable(self) if self.startswith(_NO_HASH) else None
        return readable or "bytes:" + base64.b64encode(self).decode()


class LongKey(bytes):
    """The key column of a key that is too long for an index: its length, the type id of null, and its SHA-256 (LongKey.java)."""

    whole: SerializedKey

    @classmethod
    def of(cls, whole: SerializedKey) -> LongKey:
        digest = cls(_DIGEST.pack(len(whole), type_ids.CONSTANT_TYPE_NULL, hashlib.sha256(whole).digest()))
        digest.whole = whole
        return digest

    def __str__(self) -> str:
        return str(self.whole)


def _readable(key: bytes) -> str | None:
    type_id, payload = _number(key[HASH_BYTES:HEADER_BYTES]), key[HEADER_BYTES:]
    if (type_id, len(payload)) == (type_ids.CONSTANT_TYPE_LONG, 8):
        return f"long:{_number(payload)}"
    if (type_id, len(payload)) == (type_ids.CONSTANT_TYPE_INTEGER, 4):
        return f"integer:{_number(payload)}"
    if (type_id, len(payload)) == (type_ids.CONSTANT_TYPE_UUID, 16):
        return f"uuid:{UUID(bytes=payload)}"
    text = _text(payload)
    if text is not None and type_id == type_ids.JAVASCRIPT_JSON_SERIALIZATION_TYPE:
        return f"json:{text}"
    if text is not None and type_id == type_ids.CONSTANT_TYPE_STRING:
        return f"text:{text}" if not text or text.startswith(_PREFIXES) else text
    return None


def _number(big_endian: bytes) -> int:
    return int.from_bytes(big_endian, "big", signed=True)


def _text(payload: bytes) -> str | None:
    """Reads a length and that many bytes of UTF-8 without a NUL. Returns None if the payload is anything else."""
    length, utf8 = payload[:4], payload[4:]
    try:
        return utf8.decode() if length == struct.pack(">i", len(utf8)) and b"\0" not in utf8 else None
    except UnicodeDecodeError:
        return None
