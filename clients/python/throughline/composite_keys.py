"""Spells and reads the keys of a table whose key has several columns, as KeyParts.java does.

The spelling is that of jsonb_build_array(...)::text in the time zone UTC, so that PostgreSQL can print a row's key.
"""

import json
import re
from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta, timezone
from string import whitespace
from uuid import UUID

# A part stands in JSON's quotes, in SQL's, or in none.
_PART = re.compile(r"""\s*(?:("(?:[^"\\]|\\.)*")\s*|'((?:[^']|'')*)'\s*|([^\s,"'][^,]*))(?:(,)|\Z)""", re.DOTALL | re.ASCII)
_NUMBER = re.compile(r"[+-]?[0-9]{1,100}")
_UUID = re.compile(r"\{?[0-9a-fA-F]{8}(-?[0-9a-fA-F]{4}){3}-?[0-9a-fA-F]{12}}?")
_TIME = re.compile(
    r"(\d{4})-(\d\d)-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,6})0{0,3})?)? ?(Z|[+-]\d\d(?::?[0-5]\d(?::[0-5]\d)?)?)?)?", re.ASCII
)
_BITS = {"int2": 32, "int4": 32, "int8": 64}
_BOOLEANS = {"true": True, "t": True, "1": True, "false": False, "f": False, "0": False}
_EXPECTED = {
    "bool": "boolean",
    "int2": "smallint",
    "int4": "integer",
    "int8": "bigint",
    "uuid": "uuid",
    "date": "date such as 2026-01-31",
    "timestamp": "timestamp such as 2026-01-31T13:30:00, without an offset",
    "timestamptz": "timestamp such as 2026-01-31T13:30:00+00:00, with an offset",
}


def composite_key(*parts: int | str | UUID | date | datetime) -> str:
    """Returns the key of a row whose key has several columns. For example, composite_key(17, "a") is '[17, "a"]'.

    The parts have the order of the key's columns. An enum takes its label, and a char(n) its text without the padding.
    A timestamptz takes a datetime with a time zone, and a timestamp takes one without.

    Raises:
        TypeError: there are fewer than two parts, or a part has another type.
        ValueError: a time is finer than a microsecond, or is not in the years 1 to 9999 in UTC.
    """
    if len(parts) < 2:
        raise TypeError("Such a key has at least two parts, each in an argument of its own. A key of one column is that column's value.")
    return json.dumps([_in_json(part) for part in parts], ensure_ascii=False)


def _in_json(part: object) -> int | str:
    if isinstance(part, (int, str)):
        return part
    if isinstance(part, UUID):
        return str(part)
    if isinstance(part, datetime):
        return _time_text(part)
    if isinstance(part, date):
        return date.isoformat(part)
    raise TypeError(f"A part of a key is an int, a bool, a str, a UUID, a date or a datetime, and not a {type(part).__name__}.")


def _time_text(time: datetime) -> str:
    # The Timestamp of pandas is a datetime with nanoseconds.
    if getattr(time, "nanosecond", 0):
        raise ValueError(f"{time} is finer than the microseconds that PostgreSQL keeps. Truncate it to those.")
    aware = time.utcoffset() is not None
    try:
        local = time.astimezone(UTC) if aware else time
    except OverflowError:
        raise ValueError(f"{time} is not in the years 1 to 9999 in UTC.") from None
    text = datetime.isoformat(local.replace(tzinfo=None), timespec="microseconds").rstrip("0").rstrip(".")
    return text + "+00:00" if aware else text


def right_spelling(kinds: Sequence[str], key: str) -> str:
    """Takes the base types of the key's columns, and any reasonable spelling of a key. Raises ValueError."""
    if len(kinds) == 1:
        part = part_of(kinds[0], key)
        return part if isinstance(part, str) else json.dumps(part)
    texts = _split(key)
    if len(texts) != len(kinds):
        raise ValueError(f"it has {len(texts)} part{'' if len(texts) == 1 else 's'}")
    return composite_key(*map(part_of, kinds, texts))


def _split(key: str) -> list[str]:
    rest = key.strip(whitespace)
    if rest[:1] + rest[-1:] in ("[]", "()"):
        rest = rest[1:-1]
    texts: list[str] = []
    while True:
        part = _PART.match(rest)
        if not part or (part[3] or "").strip().lower() == "null":
            raise ValueError("a part is missing, null or badly quoted")
        in_json, in_sql, bare, comma = part.groups()
        texts.append(json.loads(in_json, strict=False) if in_json else bare.strip(whitespace) if bare else in_sql.replace("''", "'"))
        if not comma:
            return texts
        rest = rest[part.end() :]


def part_of(kind: str, text: str) -> int | str:
    """Returns what the key's JSON has for a text in a column of this base type. Raises ValueError."""
    if kind not in _EXPECTED:
        if re.search("[\0\ud800-\udfff]", text):
            raise ValueError("a part holds a NUL or a lone surrogate")
        return text.rstrip(" ") if kind == "bpchar" else text
    try:
        return _in_json(_parsed(kind, text.strip()))
    except ValueError:
        raise ValueError(f"{text[:80]!r} is no {_EXPECTED[kind]}") from None


def _parsed(kind: str, text: str) -> object:
    if kind in _BITS:
        if _NUMBER.fullmatch(text) and -(1 << _BITS[kind] - 1) <= int(text) < 1 << _BITS[kind] - 1:
            return int(text)
    elif kind == "bool":
        if text.lower() in _BOOLEANS:
            return _BOOLEANS[text.lower()]
    elif kind == "uuid":
        if _UUID.fullmatch(text):
            return UUID(text)
    elif text in ("infinity", "-infinity"):
        return text
    elif time := _TIME.fullmatch(text):
        year, month, day, hour, minute, second = (int(number or 0) for number in time.groups()[:6])
        if kind == "date" and not time[4]:
            return date(year, month, day)
        if kind == ("timestamptz" if time[8] else "timestamp"):
            return datetime(year, month, day, hour, minute, second, int((time[7] or "").ljust(6, "0")), _zone(time[8]))
    raise ValueError(text)


def _zone(offset: str | None) -> timezone | None:
    if not offset:
        return None
    digits = offset[1:].replace(":", "").ljust(6, "0")
    ahead = timedelta(hours=int(digits[:2]), minutes=int(digits[2:4]), seconds=int(digits[4:]))
    return timezone(-ahead if offset[0] == "-" else ahead)
