"""Compares a row of a user's table with the value that a replace expects, field by field, as ExpectedRow.java does."""

import json
import re
import struct
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Any
from uuid import UUID

from throughline.copies import DirectWrite
from throughline.row_documents import SPELLINGS
from throughline.table_shape import TableColumn

_MOMENT = re.compile(
    r"(?:(\d+)-(\d\d)-(\d\d)[T ]?)?(?:(\d\d):(\d\d)(?::(\d\d)(\.\d+)?)?)?(?:Z|([+-])(\d\d):?(\d\d)?:?(\d\d)?)?( BC)?"
)
_DAYS_IN_400_YEARS = 146_097
_BOOLEANS = {**dict.fromkeys(("true", "t", "yes", "y", "on", "1"), True), **dict.fromkeys(("false", "f", "no", "n", "off", "0"), False)}


@dataclass(frozen=True)
class _Number:
    text: str


_DECODER = json.JSONDecoder(parse_int=_Number, parse_float=_Number)


def respelled(write: DirectWrite, row: object) -> DirectWrite | None:
    """The shard compares texts. If only their spelling differs, this returns the replace that expects the row's own text."""
    shape, expected = write.map.shape, write.expected
    if shape and isinstance(expected, str) and isinstance(row, str) and matches(shape.columns, expected, row):
        return replace(write, expected=row)
    return None


def matches(columns: Sequence[TableColumn], expected: str, row: str) -> bool:
    """Takes two valid JSON documents."""
    one, other = _DECODER.decode(expected), _DECODER.decode(row)
    if not isinstance(one, dict) or one.keys() != other.keys():
        return False
    pairs = [(column.kind, one[column.field], other[column.field]) for column in columns]
    while pairs:
        kind, left, right = pairs.pop()
        if isinstance(left, list) and isinstance(right, list) and len(left) == len(right):
            pairs += [(kind, element, right[index]) for index, element in enumerate(left)]
        elif isinstance(left, dict) and isinstance(right, dict) and left.keys() == right.keys():
            pairs += [(kind, left[name], right[name]) for name in left]
        elif left != right and not _same_scalar(kind, left, right):
            return False
    return True


def _same_scalar(kind: str, one: Any, other: Any) -> bool:
    try:
        if kind in ("json", "jsonb"):
            return isinstance(one, _Number) and isinstance(other, _Number) and Decimal(one.text) == Decimal(other.text)
        return _value(kind, _text(one)) == _value(kind, _text(other))
    except (ValueError, ArithmeticError):
        return False


def _text(scalar: Any) -> str:
    if isinstance(scalar, _Number):
        return scalar.text
    if isinstance(scalar, bool):
        return json.dumps(scalar)
    if isinstance(scalar, str):
        return scalar
    raise ValueError("null, an array or an object has no other spelling as a scalar")


def _value(kind: str, text: str) -> object:
    """Returns the same for all spellings of a value, and raises for a text that is no value of the type."""
    if kind in SPELLINGS:
        if not re.fullmatch(SPELLINGS[kind][0], text, re.ASCII):
            raise ValueError(text)
        return text.lower() if kind == "bytea" else _microseconds(text)
    if kind in ("int2", "int4", "int8", "numeric", "float4", "float8"):
        return _number(kind, Decimal(text))
    if kind == "bool":
        return _BOOLEANS.get(text.lower(), text)
    return UUID(text) if kind == "uuid" else text


def _number(kind: str, number: Decimal) -> object:
    """Rounds as a put would. A number that is too large or too small for the type stays as it is, and so equals no value."""
    if number.is_nan():
        return "NaN"
    if not kind.startswith("float"):
        return number
    held = Decimal(struct.unpack("f", struct.pack("f", float(number)))[0] if kind == "float4" else float(number))
    return held if held and held.is_finite() else number


def _microseconds(text: str) -> int:
    parts = _MOMENT.fullmatch(text)
    if parts is None:
        raise ValueError(text)
    year, month, day, hour, minute, second, fraction, sign, *offset, era = parts.groups("0")
    seconds = _seconds(hour, minute, second) - _seconds(*offset) * (-1 if sign == "-" else 1)
    if parts[1]:
        # Python's years end at 9999, but the calendar repeats every 400 years.
        cycles, rest = divmod(1 - int(year) if era == " BC" else int(year), 400)
        seconds += (date(400 + rest, int(month), int(day)).toordinal() + cycles * _DAYS_IN_400_YEARS) * 86_400
    return seconds * 1_000_000 + round(float(fraction) * 1e6)


def _seconds(hour: str, minute: str, second: str) -> int:
    """PostgreSQL accepts the time 24:00 and the second 60."""
    seconds = int(hour) * 3_600 + int(minute) * 60 + int(second)
    if int(minute) > 59 or int(second) > 60 or seconds > 86_400:
        raise ValueError("no time of day")
    return seconds
