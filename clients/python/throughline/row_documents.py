"""Checks the values of a map on a user's table, as RowDocuments.java does.

PostgreSQL converts each field to its column's type. This module refuses only what PostgreSQL would misread without an error.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from throughline.composite_keys import part_of
from throughline.rows import InvalidRow, Key
from throughline.table_shape import KeyPart, TableColumn, TableShape

_DATE = r"\d{4,7}-\d\d-\d\d"
_TIME = r"\d\d:\d\d(:\d\d(\.\d+)?)?"
_OFFSET = r"(Z|[+-]\d\d(:?\d\d(:\d\d)?)?)"

# PostgreSQL reads 01/02/2026 by the server's DateStyle, drops the time of a date and the offset of a timestamp, and assumes the
# session's zone where an offset is missing. It would store the letters of Base64 as bytes.
SPELLINGS = {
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
    parts = json.loads(str(key)) if shape.has_composite_key else [key]
    of_key = {each.name: part for each, part in zip(shape.key_parts, parts)}
    kinds = {each.name: each.kind for each in shape.key_parts}
    for each in shape.key_parts:
        _check_fits(each, of_key[each.name], "a part of the key" if shape.has_composite_key else "the key")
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
        if column.name in of_key and value is not None and not _is_part(value, kinds[column.name], of_key[column.name]):
            must = "agree with" if shape.has_composite_key else "be"
            raise _invalid(f"the field {field!r} is {text[:80]}, and it must {must} the key or be left out")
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


def _check_fits(column: KeyPart, part: Key, subject: str) -> None:
    """PostgreSQL would cut spaces off the end of a longer text and round a finer time, and so write another key's row."""
    if column.limit is None or not isinstance(part, str):
        return
    if column.kind in ("varchar", "bpchar"):
        size, unit = len(part), "characters"
    else:
        size, unit = len(part.partition(".")[2].partition("+")[0]), "digits after the second"
    if size > column.limit:
        raise InvalidRow("KEY_INVALID", f"{subject} has more than the {column.limit} {unit} of the column {column.name}")


def _is_part(value: Any, kind: str, part: Key) -> bool:
    text = json.dumps(value) if isinstance(value, bool) else value
    try:
        return isinstance(text, str) and part_of(kind, text) == part_of(kind, part if isinstance(part, str) else str(part))
    except ValueError:
        return False


def _check_spelling(column: TableColumn, value: Any) -> None:
    if column.kind not in SPELLINGS or value is None:
        return
    pattern, example = SPELLINGS[column.kind]
    if column.array and isinstance(value, list):
        for element in value:
            _check_spelling(column, element)
    elif not (isinstance(value, str) and re.fullmatch(pattern, value, re.ASCII)):
        raise _invalid(f"the field {column.field!r} has {str(value)[:80]!r}, and its column takes text such as {example}")


def _invalid(fault: str) -> InvalidRow:
    return InvalidRow("VALUE_TYPE", fault)
