"""Compares the formats of each map with the columns of its table."""

from typing import Any

import psycopg

from throughline import statements
from throughline.errors import SettingsError
from throughline.rows import KeyType, ValueType
from throughline.settings import Settings


def refuse_other_formats(connection: psycopg.Connection[Any], settings: Settings) -> None:
    """Raises SettingsError if the settings give a map another format than the one that its table was made with.

    PostgreSQL would accept an integer for a bigint column and the reverse. The same number has another partition in the other
    width, so such a client would write rows to shards where no member looks for them. It would also accept the bytes of
    value-format binary for value-format any and the reverse, which no reader could make sense of. A client without
    entry-ttl: row would read expired rows as entries, and one without semantics: plain would leave an old lifetime on a new value.
    """
    schemas = [each.schema for each in settings.maps.values()]
    rows = connection.execute(statements.COLUMN_TYPES, {"schemas": schemas})
    types = {(schema, column): name for schema, column, name in rows}
    for each in settings.maps.values():
        # A missing table is reported by the first operation that needs it.
        if (each.schema, "key") not in types:
            continue
        if each.shares_table != ((each.schema, "map") in types):
            made_for = "one map" if each.shares_table else "a pattern"
            raise SettingsError(
                f'{settings.file}: maps.{each.name} has the table "{each.schema}".entries, which was made for {made_for}.'
                " Declare it as the members do."
            )
        if each.plain != ((each.schema, "max_idle_ms") in types):
            chosen, made_for = ("plain", "cache") if each.plain else ("cache", "plain")
            raise SettingsError(
                f'{settings.file}: maps.{each.name} has semantics: {chosen}, but the table "{each.schema}".entries'
                f" belongs to a map with semantics: {made_for}. Use the same semantics as the members."
            )
        if each.rows_expire != ((each.schema, "expires_at") in types):
            chosen, column = ("row", "lacks") if each.rows_expire else ("memory", "has")
            raise SettingsError(
                f'{settings.file}: maps.{each.name} has entry-ttl: {chosen}, but the table "{each.schema}".entries'
                f" {column} the column expires_at. Use the same entry-ttl as the members."
            )
        for column, chosen, expected in (
            ("key", each.key_format.value, KeyType.of(each).column_type),
            ("value", each.value_format.value, ValueType.of(each).declared_type),
        ):
            found = types.get((each.schema, column))
            # Among the value types, only a mistake that involves the format any would go unnoticed later.
            if found != expected and (column == "key" or "serialized" in (found, expected)):
                raise SettingsError(
                    f"{settings.file}: maps.{each.name} has {column}-format {chosen}, but the {column}s of the table"
                    f' "{each.schema}".entries have the type {found}. Use the same {column}-format as the members.'
                )
