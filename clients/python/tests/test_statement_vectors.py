"""The SQL on a map's rows is the same as the Java client's. Java's StatementVectorsTest checks the same file."""

import base64
import json
import re
import struct
import uuid
from pathlib import Path

import pytest
from throughline import composite_key, serialized, statements, write_statements
from throughline.copies import NEVER, DirectWrite
from throughline.operation import Operation, Verb
from throughline.row_documents import RowFields, row_fields
from throughline.settings import KeyFormat, MapSettings, ValueFormat
from throughline.statements import Kind
from throughline.table_shape import KeyPart, TableColumn, TableShape
from throughline.write_statements import DirectCopy

pytestmark = pytest.mark.gate


def serialized_string(text):
    return struct.pack(">iii", 0, -11, len(text.encode())) + text.encode()


VECTORS = json.loads((Path(__file__).parents[2] / "vectors" / "statements.json").read_text(encoding="utf-8"))
TABLE_VECTORS = json.loads((Path(__file__).parents[2] / "vectors" / "table-statements.json").read_text(encoding="utf-8"))
PLACEHOLDER = re.compile(r"%\((\w+)\)s")


def key_of(settings, number):
    if settings.shape and settings.shape.has_composite_key:
        return composite_key(number, number, number, str(number), uuid.UUID(int=number), *["infinity"] * 3)
    text = str(number).zfill(32)
    keys = {KeyFormat.TEXT: text, KeyFormat.UUID: uuid.UUID(text), KeyFormat.ANY: serialized.SerializedKey(serialized_string(text))}
    return keys.get(settings.key_format, number)


def queries_of(settings, text):
    def column(text):
        if settings.value_format is ValueFormat.ANY:
            return serialized.to_column(serialized_string(text))
        return text.encode() if settings.value_format is ValueFormat.BINARY else text

    def write(kind, key, partition, id, ttl):
        value, expected = None if kind is Kind.REMOVE else column(text), column("[0]") if kind is Kind.REPLACE else None
        fields = row_fields(settings.shape, key, value) if settings.shape and value else RowFields()
        return DirectWrite(kind, Operation(Verb.PUT, settings.name, key, partition, "shard-1"), settings, value, expected, id, ttl, fields)

    def first(kind):
        ttl = 60_000 if kind in (Kind.PUT, Kind.PUT_IF_ABSENT) else 0
        return DirectCopy(write(kind, key_of(settings, 5), 7, 42, ttl), 2000, True, 1000)

    def batch(kind):
        return [first(kind), DirectCopy(write(kind, key_of(settings, 6), 9, 44, 0), 2001, False, NEVER)]

    def reads(*queries):
        key = key_of(settings, 5)
        parameters = {**statements.read_parameters(settings, [key]), "map": settings.name, "key": key, "partitions": [7], "oldest": "900"}
        return [(query, parameters) for query in queries]

    queries = {
        **{kind.value: write_statements.rows([first(kind)], 500) for kind in Kind if kind.conditional},
        **{f"batch_{kind.value}": write_statements.rows(batch(kind), 500) for kind in Kind if not kind.conditional},
        "read": reads(statements.read(settings)),
        "read_on_standby": reads(*statements.read_on_standby(settings)[1:]),
        "locker": reads(statements.locker(settings)),
    }
    if settings.plain:
        queries["hold"] = write_statements.hold([first(Kind.PUT)])
        queries["batch_hold"] = write_statements.hold(batch(Kind.PUT))
        queries["checked_read"] = reads(statements.read(settings, True))
        queries["checked_read_on_standby"] = reads(*statements.read_on_standby(settings, True)[1:])
    if settings.plain and settings.key_format is KeyFormat.ANY:
        long_key = serialized.LongKey.of(serialized.SerializedKey(serialized_string("k" * 2037)))
        queries["long_key"] = write_statements.rows([DirectCopy(write(Kind.PUT, long_key, 7, 42, 0), 2000, True, 1000)], 500)
    return queries


def as_json(parameter):
    if isinstance(parameter, list):
        return [as_json(each) for each in parameter]
    if isinstance(parameter, bytes):
        return base64.b64encode(parameter).decode()
    return str(parameter) if isinstance(parameter, uuid.UUID) else parameter


def vectors_of(settings, value):
    found = {}
    for name, queries in queries_of(settings, value).items():
        texts, values = [], []
        for query, parameters in queries:
            text = " ".join(query.as_string(None).split())
            text = text.replace("%(max_skew)s", "500") if settings.shape else text.replace('"entries"', "entries")
            texts.append(text % dict.fromkeys(parameters, "?"))
            values += [as_json(parameters[each]) for each in PLACEHOLDER.findall(text)]
        found[name] = {"sql": "; ".join(texts), "parameters": values}
    return found


@pytest.mark.parametrize("formats", VECTORS)
def test_the_sql_and_its_parameters_are_those_of_the_vectors(formats):
    expiring, pattern, keys, values = re.fullmatch(r"(expiring, |plain, )?(pattern, )?(\w+) keys, (\w+) values", formats).groups()
    settings = MapSettings(
        "m-1",
        ValueFormat(values),
        "m",
        100,
        key_format=KeyFormat(keys),
        shares_table=bool(pattern),
        rows_expire=bool(expiring),
        plain=expiring == "plain, ",
    )

    assert vectors_of(settings, "[1]") == VECTORS[formats]


@pytest.mark.parametrize(
    ("case", "key_format", "value"),
    [
        ("long keys from a sequence", KeyFormat.LONG, '{"tags": ["a"], "total": 1, "share": 1.50}'),
        ("uuid keys and no fields", KeyFormat.UUID, "{}"),
    ],
)
def test_the_sql_on_a_users_table_is_that_of_the_vectors(case, key_format, value):
    columns = (
        TableColumn("id", "id", "int8", False, False),
        TableColumn('100% "sure"?', "share", "numeric", False, True, True),
        TableColumn("tags", "tags", "", True, True),
        TableColumn("total", "total", "", False, False),
    )
    shape = TableShape('"s"."it\'s {5%} \\"', (KeyPart("id", "int8"),), key_format is KeyFormat.UUID, False, columns)
    settings = MapSettings("m", ValueFormat.JSON, "throughline", 100, key_format=key_format, shape=shape)

    assert vectors_of(settings, value) == TABLE_VECTORS[case]


@pytest.mark.parametrize(
    ("case", "from_sequence", "value"),
    [("keys of several columns, one from a sequence", True, '{"total": 1}'), ("keys of several columns and no fields", False, "{}")],
)
def test_the_sql_for_keys_of_several_columns_is_that_of_the_vectors(case, from_sequence, value):
    kinds = ["int2", "int4", "int8", "varchar", "uuid", "date", "timestamp", "timestamptz"]
    parts = tuple(KeyPart(f"{{{index}}}%", kind) for index, kind in enumerate(kinds))
    shape = TableShape('"s"."t"', parts, not from_sequence, False, (TableColumn("total", "total", "int4", False, True),))
    settings = MapSettings("m", ValueFormat.JSON, "throughline", 100, shape=shape)

    assert vectors_of(settings, value) == TABLE_VECTORS[case]


@pytest.mark.parametrize(("case", "value"), [("generated keys", '{"total": 1}'), ("generated keys and no fields", "{}")])
def test_the_sql_for_generated_keys_is_that_of_the_vectors(case, value):
    parts = (KeyPart("id", "text", generated=True),)
    shape = TableShape('"s"."t"', parts, True, False, (TableColumn("total", "total", "int4", False, True),))
    settings = MapSettings("m", ValueFormat.JSON, "throughline", 100, shape=shape)

    assert vectors_of(settings, value) == TABLE_VECTORS[case]


def test_the_sql_that_keeps_unchanged_documents_is_that_of_the_vectors():
    columns = tuple(
        TableColumn(kind, kind, kind, False, True)
        for kind in ("json", "jsonb", "float8")
    )
    settings = MapSettings(
        "m",
        ValueFormat.JSON,
        "throughline",
        100,
        shape=TableShape('"s"."t"', (KeyPart("id", "text"),), True, False, columns),
    )

    assert (
        vectors_of(settings, '{"json": 1, "jsonb": 1, "float8": 1}')
        == TABLE_VECTORS["documents and a double"]
    )


@pytest.mark.parametrize("kind", ["enum", "bpchar"])
def test_the_sql_for_a_spelt_key_is_that_of_the_vectors(kind):
    shape = TableShape('"s"."5%"', (KeyPart("it's 5%", kind),), True, False, (TableColumn("it's 5%", "id", "", False, False),))

    assert vectors_of(MapSettings("m", ValueFormat.JSON, "throughline", 100, shape=shape), "{}") == TABLE_VECTORS[f"{kind} keys"]


def test_the_vectors_have_every_format():
    assert {formats.split()[-4] for formats in VECTORS} == {each.value for each in KeyFormat}
    assert {formats.split()[-2] for formats in VECTORS} == {each.value for each in ValueFormat}
