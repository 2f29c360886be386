"""Checks the values of a map on a user's table, as RowDocuments.java does.

PostgreSQL converts each field to its column's type. This module refuses only what PostgreSQL would misread without an error.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from throughline.rows import InvalidRow, Key
from throughline.table_shape import TableColumn, TableShape

_DATE = r"\d{4,7}-\d\d-\d\d"
_TIME = r"\d\d:\d\d(:\d\d(\.\d+)?)?"
_OFFSET = r"(Z|[+-]\d\d(:?\d\d(:\d\d)?)?)"

# PostgreSQL reads 01/02/2026 by the server's DateStyle, drops the time of a date and the offset of a timestamp, and assumes the
# session's zone where an offset is missing. It would store the letters of Base64 as bytes.
_SPELLINGS = {
    "date": (f"-?infinity|{_DATE}( BC)?", "2026-01-31"),
    "time": (_TIME, "13:30:00"),
    "timestamp": (f"-?infinity|{_DATE}([T ]{_TIME})?( BC)?", "2026-01-31T13:30:00, without an offset"),
    "timestamptz": (f"-?infinity|{_DATE}[T ]{_TIME}{_OFFSET}( BC)?", "2026-01-31T13:30:00+01:00, with an offset or Z"),
    "bytea": (r"\\x[0-9A-Fa-f]*", r"\x00ff, in hexadecimal"),
}

# Numbers stay text, so that none is rounded.
_DECODER = json.JSONDecoder(parse_int=str, parse_float=str)
_SEPARATORS = re.compile(r"[ \t\n\r,:]*")


@dataclass(frozen=True)
class RowFields:
    """The columns that a put writes, and a JSON object with their values by the columns' names."""

    columns: tuple[str, ...] = ()
    document: str = "{}"


def row_fields(shape: TableShape, key: Key, document: str) -> RowFields:
    """Takes valid JSON, and raises InvalidRow. It drops the fields of read-only columns, so that a value can be read and put back."""
    if isinstance(key, str) and 0 < shape.longest_key < len(key):
        # PostgreSQL would cut spaces off the end of a longer key, and so write another key's row.
        raise InvalidRow("KEY_INVALID", f"the key is longer than the {shape.longest_key} characters of the column {shape.key}")
    if not document.lstrip().startswith("{"):
        raise _invalid(f"the value is not a JSON object, and a row of {shape.name} is one")
    columns = {column.field: column for column in shape.columns}
    given: dict[str, str] = {}
    for field, value, text in _fields(document):
        column = columns.get(field)
        if column is None:
            raise _invalid(
                f"the field {field[:80]!r} has no column in {shape.name}, whose fields are {', '.join(columns)}."
                " A client learns of a new column when it connects again"
            )
        if field in given:
            raise _invalid(f"the value has the field {field!r} twice")
        if column.name == shape.key and value is not None and not _is_key(value, key):
            raise _invalid(f"the field {field!r} is {text[:80]}, and it must be the key or be left out")
        if column.writable:
            _check_spelling(column, value)
        given[field] = text
    written = [column for column in shape.columns if column.writable and column.field in given]
    pairs = (f"{json.dumps(column.name, ensure_ascii=False)}:{given[column.field]}" for column in written)
    return RowFields(tuple(column.name for column in written), "{" + ",".join(pairs) + "}")


def _fields(document: str) -> Iterator[tuple[str, Any, str]]:
    """Yields the name, the value and the value's own text for each field of an object."""
    start = _next_token(document, document.index("{") + 1)
    while document[start] != "}":
        field, end = _DECODER.raw_decode(document, start)
        start = _next_token(document, end)
        value, end = _DECODER.raw_decode(document, start)
        yield field, value, document[start:end]
        start = _next_token(document, end)


def _next_token(document: str, start: int) -> int:
    separators = _SEPARATORS.match(document, start)
    return separators.end() if separators else start


def _is_key(value: Any, key: Key) -> bool:
    parse = int if isinstance(key, int) else UUID if isinstance(key, UUID) else str
    try:
        return isinstance(value, str) and parse(value) == key
    except ValueError:
        return False


def _check_spelling(column: TableColumn, value: Any) -> None:
    if column.kind not in _SPELLINGS or value is None:
        return
    pattern, example = _SPELLINGS[column.kind]
    if column.array and isinstance(value, list):
        for element in value:
            _check_spelling(column, element)
    elif not (isinstance(value, str) and re.fullmatch(pattern, value, re.ASCII)):
        raise _invalid(f"the field {column.field!r} has {str(value)[:80]!r}, and its column takes text such as {example}")


def _invalid(fault: str) -> InvalidRow:
    return InvalidRow("VALUE_TYPE", fault)
