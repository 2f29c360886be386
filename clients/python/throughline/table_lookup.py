"""Looks a user's table up in its shard's catalog, as UserTableCatalog.java does.

Members judge whether a table fits, and take its map out of service if it does not. The client repeats their rules for the key.
"""

import logging
import re
import time
from dataclasses import replace
from typing import Any

import psycopg
from psycopg.rows import namedtuple_row

from throughline.connection import ShardConnection
from throughline.errors import SettingsError
from throughline.server import Server
from throughline.settings import KeyFormat, MapSettings, Settings
from throughline.table_settings import UserTable
from throughline.table_shape import (
    SPELT_KINDS,
    KeyPart,
    TableColumn,
    TableShape,
    quoted,
)

_log = logging.getLogger("throughline")

_PAUSE_SECONDS = 0.5

# libpq sends the variable PGTZ at the login, and no parameter of a connection overrides it.
_CLIENTS_ZONE = "SELECT setting FROM pg_settings WHERE name = 'TimeZone' AND source = 'client'"

_PART = r'("(?:[^"]|"")+"|[^".]+)'
_NAME = re.compile(rf"(?:{_PART}\.)?{_PART}")

_RELATION = """
SELECT class.oid, nspname, relname, relkind IN ('v', 'm'),
    ARRAY(SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace('throughline')
        AND relname IN ('row_guard', 'own_row_guard') AND has_table_privilege(oid, 'INSERT')) = '{own_row_guard}'
FROM pg_class AS class JOIN pg_namespace AS schema ON schema.oid = relnamespace,
    (VALUES (%s::text[], %s::text[])) AS given (schemas, tables)
WHERE nspname = ANY (schemas) AND relname = ANY (tables) AND relkind IN ('r', 'p', 'v', 'm')
ORDER BY array_position(schemas, nspname::text), array_position(tables, relname::text) LIMIT 1"""

# The recursion leads from a column's type through its domains and at most one array to a base type.
_ATTRIBUTES = """
WITH RECURSIVE own AS (SELECT * FROM pg_attribute WHERE attrelid = %s::oid AND attnum > 0 AND NOT attisdropped),
step (number, type, modifier, in_array, depth) AS (
    SELECT attnum, atttypid, atttypmod, false, 0 FROM own
    UNION ALL
    SELECT number, CASE typtype WHEN 'd' THEN typbasetype ELSE typelem END, greatest(modifier, typtypmod),
        in_array OR typtype <> 'd', depth + 1
    FROM step JOIN pg_type ON oid = type
    WHERE typtype = 'd' OR (typcategory = 'A' AND typstorage <> 'p' AND NOT in_array))
SELECT DISTINCT ON (attnum) attname AS name,
    CASE WHEN typnamespace = 'pg_catalog'::regnamespace THEN typname WHEN typtype = 'e' THEN 'enum' ELSE '' END AS kind, in_array,
    nullif(modifier, -1) - CASE WHEN typname IN ('varchar', 'bpchar') THEN 4 ELSE 0 END AS length,
    attgenerated <> '' OR attidentity = 'a' AS computed,
    attidentity <> '' OR EXISTS (
        SELECT FROM pg_attrdef AS fallback JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = fallback.oid
        JOIN pg_class AS sequence ON refclassid = 'pg_class'::regclass AND sequence.oid = refobjid AND sequence.relkind = 'S'
        WHERE adrelid = attrelid AND adnum = attnum) AS from_sequence,
    coalesce((SELECT collisdeterministic FROM pg_collation WHERE oid = attcollation), true) AS deterministic,
    (SELECT array_position(conkey, attnum) FROM pg_constraint WHERE conrelid = attrelid AND contype = 'p') AS key_position,
    EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND (indisunique OR indisexclusion) AND attnum = ANY (indkey))
        AS can_collide
FROM own JOIN step ON number = attnum JOIN pg_type ON pg_type.oid = type
ORDER BY attnum, depth DESC"""

# UserTableCatalog.java explains which indexes are left out.
_UNIQUE_INDEXES = """
SELECT array_agg(attname::text ORDER BY place) FROM pg_index AS own, generate_series(0, indnkeyatts - 1) AS place, pg_attribute
WHERE indrelid = %s::oid AND indisunique AND indisvalid AND indimmediate AND indpred IS NULL
    AND attrelid = indrelid AND attnum = indkey[place] AND (indnkeyatts = 1 OR indisprimary OR (attcollation = indcollation[place]
        AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = own.indrelid AND indisunique AND NOT indimmediate
            AND indkey[0:indnkeyatts - 1] @> own.indkey[0:indnkeyatts - 1] AND indnkeyatts = own.indnkeyatts)))
GROUP BY indexrelid, indnkeyatts HAVING count(*) = indnkeyatts"""

_KEY_FORMATS = {
    "int2": KeyFormat.INTEGER,
    "int4": KeyFormat.INTEGER,
    "int8": KeyFormat.LONG,
    "text": KeyFormat.TEXT,
    "varchar": KeyFormat.TEXT,
    "uuid": KeyFormat.UUID,
}
_PART_KINDS = {*_KEY_FORMATS, *SPELT_KINDS}
_DOCUMENTS = {"json", "jsonb"}
_KINDS = {*_KEY_FORMATS, *_DOCUMENTS, "date", "timestamp", "timestamptz", "bool", "float4", "float8", "numeric", "bytea", "time"}


def look_up(settings: Settings, map: MapSettings, table: UserTable) -> MapSettings:
    """Returns the map with its shape and its key format. It waits up to connections.start-timeout, and raises SettingsError."""
    where = f"{settings.file}: maps.{map.name}"
    if table.has_records:
        raise SettingsError(
            f"{where} has value-format columns, which the resilient map does not support. Use the plain map, or value-format json."
        )
    primary = Server(settings, table.shard, settings.shards[table.shard], "read-write", settings.socket_timeout)
    until = time.monotonic() + settings.start_timeout
    while True:
        try:
            with ShardConnection.connect(server=primary) as connection:
                return _completed(connection, map, table, where)
        except psycopg.Error as failure:
            if time.monotonic() > until:
                raise SettingsError(
                    f"{where}: {table.shard} has not described the table {table.name} within {settings.start_timeout:g} s"
                    f" (connections.start-timeout): {str(failure).strip()}"
                ) from failure
        time.sleep(_PAUSE_SECONDS)


def _completed(connection: ShardConnection, map: MapSettings, table: UserTable, where: str) -> MapSettings:
    parts = _NAME.fullmatch(table.name)
    relation = parts and connection.execute(_RELATION, [_spellings(part) for part in parts.groups("public")]).fetchone()
    if not relation:
        raise SettingsError(f"{where}: {table.shard} has no table {table.name}. Name the table as the members do.")
    oid, schema, name, is_view, own_guards_only = relation
    attributes: list[Any] = connection.cursor(row_factory=namedtuple_row).execute(_ATTRIBUTES, [oid]).fetchall()
    primary = sorted((each for each in attributes if each.key_position), key=lambda each: each.key_position)
    names = table.key_column.split(",") if table.key_column else [each.name for each in primary]
    keys = [each for wanted in names for each in attributes if each.name == wanted and _can_be_part(each)]
    if not keys or len(keys) < len(names) or not (is_view or (names,) in connection.execute(_UNIQUE_INDEXES, [oid]).fetchall()):
        raise SettingsError(
            f"{where}: the key of {table.name} must be the columns of a unique index that is neither partial nor deferrable, in its order."
            " An index of several columns must have their collations, and no deferrable index may have the same columns."
            " The columns may be whole numbers, UUIDs, booleans, enums, dates, timestamps, and texts with a deterministic collation."
            " Set key-column as the members do."
        )
    for (zone,) in connection.execute(_CLIENTS_ZONE):
        _log.warning(
            "%s: PGTZ or PGOPTIONS makes this client run triggers, defaults and views in the time zone %s."
            " Unset it to use the database's zone, as the members do.",
            where,
            zone,
        )
    shape = TableShape(
        name=f"{quoted(schema)}.{quoted(name)}",
        key_parts=tuple(KeyPart(each.name, each.kind, each.length, each.computed and not each.from_sequence) for each in keys),
        inserts_keys=table.allow_inserts or not any(each.from_sequence for each in keys),
        read_only=table.read_only or is_view,
        columns=tuple(_column(each, table, each in keys) for each in attributes if not table.rule_of(each.name).omit),
        own_guards_only=own_guards_only,
    )
    return replace(map, key_format=KeyFormat.TEXT if shape.has_spelt_key else _KEY_FORMATS[keys[0].kind], shape=shape)


def _spellings(part: str) -> list[str]:
    """SQL reads a name without quotes in lower case. A name that exists only with its capitals is accepted too."""
    return [part[1:-1].replace('""', '"')] if part.startswith('"') else [part.lower(), part]


def _can_be_part(attribute: Any) -> bool:
    return bool(attribute.kind in _PART_KINDS and attribute.deterministic and not attribute.in_array)


def _column(attribute: Any, table: UserTable, is_key: bool) -> TableColumn:
    rule = table.rule_of(attribute.name)
    writable = not (is_key or attribute.computed or rule.read_only)
    if attribute.in_array and attribute.kind in _DOCUMENTS:
        # In JSON, the arrays inside an array of documents could not be told from its own dimensions.
        return TableColumn(attribute.name, rule.field, "", False, writable)
    kind = attribute.kind if attribute.kind in _KINDS else ""
    left_to_sequence = writable and attribute.from_sequence and attribute.can_collide and not table.allow_inserts
    return TableColumn(attribute.name, rule.field, kind, attribute.in_array, writable, left_to_sequence)
