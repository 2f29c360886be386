"""Java, Python and PostgreSQL agree on the one spelling of a key of several columns. KeySpellings.java is Java's side."""

import json
import os
import re
import subprocess
from collections.abc import Iterator
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from enum import Enum, IntEnum
from pathlib import Path
from random import Random
from uuid import UUID

import psycopg
import pytest
from grid_under_test import GridUnderTest
from patience import PATIENCE
from throughline import composite_key
from throughline.key_sql import SpeltColumns
from throughline.rows import InvalidRow, KeyType
from throughline.settings import MapSettings, ValueFormat
from throughline.table_shape import KeyPart, TableShape

JAVA_KINDS = {
    "bool": "BOOLEAN",
    "bpchar": "OTHER",
    "int2": "SMALLINT",
    "int4": "INTEGER",
    "int8": "BIGINT",
    "text": "TEXT",
    "varchar": "TEXT",
    "uuid": "UUID",
    "date": "DATE",
    "timestamp": "TIMESTAMP",
    "timestamptz": "TIMESTAMPTZ",
}
CHARACTERS = "".join(map(chr, range(1, 33))) + "\"\"\\\\''/,,[](){}%aZ09\x7f\x85\xa0éße\u0301\u200b\u2028\ufeff\uffff漢😀\U0010ffff"
EDITS = [*"0123456789", *"0-+.:, \"'\\[]()TZeE\0\t\n\xa0٣\ud800", "", "", "null", "\\u0041", "\\u0000", "\\ud83d", "\\/", "a" * 480]

Case = tuple[list[str], list]


def random_part(random: Random, kind: str) -> object:
    if kind.startswith("int"):
        limit = 1 << 8 * int(kind[3]) - 1
        return random.choice([0, -limit, limit - 1, random.randrange(-limit, limit), random.randrange(100)])
    if kind in ("text", "varchar"):
        return random.choice(["null", "17", " ", *["".join(random.choices(CHARACTERS, k=random.randrange(12)))] * 9])
    if kind == "bpchar":
        return str(random_part(random, "text")).rstrip(" ")
    if kind == "bool":
        return random.random() < 0.5
    if kind == "uuid":
        return UUID(int=random.getrandbits(random.choice([8, 128])))
    if random.random() < 0.1:
        return random.choice(["infinity", "-infinity"])
    day = date.fromordinal(random.choice([random.randrange(2, date.max.toordinal()), random.randrange(700_000, 750_000)]))
    step = random.choice([1, 10, 100, 1000, 10**4, 10**5, 10**6, 10**7, 6 * 10**7, 864 * 10**8])
    time = datetime(day.year, day.month, day.day) + timedelta(microseconds=random.randrange(0, 864 * 10**8, step))
    if kind == "timestamptz":
        zone = timezone(timedelta(seconds=random.randrange(-50_400, 50_401, random.choice([1, 900, 50_400]))))
        ends = [end.replace(tzinfo=timezone(timedelta(0))) for end in (datetime.min, datetime.max)]
        return random.choice([*[time.replace(tzinfo=zone)] * 18, *ends])
    time = random.choice([*[time] * 18, datetime.min, datetime.max])
    return time.date() if kind == "date" else time


def random_keys(random: Random, count: int) -> list[Case]:
    tables = [random.choices(list(JAVA_KINDS), k=random.randint(2, 5)) for _ in range(count)]
    return [(kinds, [random_part(random, kind) for kind in kinds]) for kinds in tables]


def plain_text(part: object) -> str:
    return part.isoformat() if isinstance(part, date) else str(part)


def ask_java(verb: str, cases: list[Case]) -> list[str]:
    build = os.environ.get("GRID_BUILD") or Path(os.environ["GRID_COMMAND"]).resolve().parent / "target" / "grid" / "current"
    lines = (
        [verb, ",".join(map(JAVA_KINDS.get, kinds)), *(plain_text(part).encode("utf-16-be", "surrogatepass").hex() for part in parts)]
        for kinds, parts in cases
    )
    command = ["java", "-XX:TieredStopAtLevel=1", "-cp", f"{build}/lib/*", Path(__file__).with_name("KeySpellings.java")]
    questions = "".join("\t".join(line) + "\n" for line in lines)
    java = subprocess.run(command, input=questions, capture_output=True, text=True, timeout=PATIENCE, check=False)
    assert java.returncode == 0, java.stderr
    return [bytes.fromhex(line).decode("utf-16-be", "surrogatepass") for line in java.stdout.splitlines()]


def check(kinds: list[str], key: str) -> str:
    shape = TableShape("t", tuple(KeyPart("part", kind) for kind in kinds), True, False, ())
    try:
        KeyType.of(MapSettings("m", ValueFormat.JSON, "m", 100, shape=shape)).column(key)
    except InvalidRow as refused:
        return refused.fault
    return "accepted"


def named_spelling(answer: str) -> str | None:
    named = re.search(r"^the key must be spelt (.*), as ", answer, re.DOTALL)
    return named and named[1]


@pytest.fixture
def database(grid: GridUnderTest) -> Iterator[psycopg.Connection]:
    with grid.connect("shard-1") as connection:
        connection.execute("SET TimeZone = 'Asia/Kathmandu'; SET DateStyle = 'ISO, DMY'")
        yield connection


def key_sql(kinds: list[str]) -> SpeltColumns:
    return SpeltColumns("t", [KeyPart(f"part{index}", kind) for index, kind in enumerate(kinds)], "")


def printed_by_postgresql(database: psycopg.Connection, kinds: list[str], values: list[str], parameters: dict[str, str]) -> str:
    names = [f"part{index}" for index in range(len(kinds))]
    query = f"SELECT {key_sql(kinds).sent} FROM (SELECT {', '.join(values)}) AS target ({', '.join(names)})"
    return database.execute(query, parameters).fetchone()[0]


def test_java_python_and_postgresql_spell_random_keys_alike(database: psycopg.Connection) -> None:
    cases = random_keys(Random(1), 2000)
    for (kinds, parts), in_java in zip(cases, ask_java("spell", cases), strict=True):
        values = [f"%({index})s::{kind}" for index, kind in enumerate(kinds)]
        printed = printed_by_postgresql(database, kinds, values, {str(index): plain_text(part) for index, part in enumerate(parts)})
        assert composite_key(*parts) == in_java == printed
        assert check(kinds, printed) == "accepted"


def test_both_languages_accept_only_the_keys_that_postgresql_prints_as_they_are(database: psycopg.Connection) -> None:
    random, cases = Random(2), []
    for kinds, parts in random_keys(random, 8000):
        key = composite_key(*parts)
        for _ in range(random.choice([0, 1, 1, 1, 1, 2, 4])):
            start = random.randrange(len(key) + 1)
            key = key[:start] + random.choice(EDITS) + key[start + random.choice([0, 1, 1]) :]
        cases.append((kinds, [key]))
    accepted = corrected = 0
    for (kinds, (key,)), in_java in zip(cases, ask_java("check", cases), strict=True):
        in_python = check(kinds, key)
        assert (in_python == "accepted") == (in_java == "accepted"), (kinds, key, in_python, in_java)
        if in_python == "accepted":
            accepted += 1
            assert printed_by_postgresql(database, kinds, key_sql(kinds).columns_of("%(key)s"), {"key": key}) == key
        elif (right := named_spelling(in_python)) and named_spelling(in_java):
            corrected += 1
            assert right == named_spelling(in_java), (kinds, key)
            assert check(kinds, right) == "accepted" or len(right.encode()) > 512
    assert min(accepted, corrected, len(cases) - accepted - corrected) > 300


@pytest.mark.parametrize(
    ("kinds", "key", "right"),
    [
        ("int4 int8", "17,2", "[17, 2]"),
        ("int4 int8", '["17","+02"]', "[17, 2]"),
        ("bool bpchar", "t, 'de '", '[true, "de"]'),
        ("text int2", str(("a, b", 2)), '["a, b", 2]'),
        ("text text", json.dumps(["é😀", 1]), '["é😀", "1"]'),
        ("uuid date", f"[{'A' * 32}, 2026-01-31]", f'["{UUID("a" * 32)}", "2026-01-31"]'),
        ("timestamp timestamptz", "2026-01-31 13:30:00.50, 2026-01-31 00:30+01", '["2026-01-31T13:30:00.5", "2026-01-30T23:30:00+00:00"]'),
    ],
)
def test_another_spelling_is_refused_with_the_right_one(kinds: str, key: str, right: str) -> None:
    assert named_spelling(check(kinds.split(), key)) == right


@pytest.mark.parametrize("parts", [(), (1,), ((1, 2),), (1, 2.0), (1, None), (1, b"a"), (1, Decimal(2))])
def test_what_is_no_key_of_several_columns_is_refused(parts: tuple) -> None:
    with pytest.raises(TypeError):
        composite_key(*parts)


def test_a_time_before_the_year_1_in_utc_is_refused() -> None:
    with pytest.raises(ValueError, match="years 1 to 9999"):
        composite_key(1, datetime.min.replace(tzinfo=timezone(timedelta(hours=1))))


def test_members_of_enums_are_spelt_by_their_values() -> None:
    assert composite_key(IntEnum("Line", "FIRST").FIRST, Enum("Club", {"CHESS": "c"}, type=str).CHESS) == '[1, "c"]'
