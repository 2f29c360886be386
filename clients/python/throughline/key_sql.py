"""How statements name the key of a user's table, which they call target. KeySql.java and SeveralColumns.java explain the forms."""

from __future__ import annotations

from collections.abc import Sequence

_TYPES = {"int2": "integer", "int4": "integer", "int8": "bigint", "varchar": "text"}


class OneColumn:
    """A key of one column, which is sent in that column's type. `keys` is the SQL for the array of a statement's keys."""

    def __init__(self, column: str, keys: str):
        self._keys = keys
        self.sent = column
        self.joins_source = f"{column} = source.key AND {column} = ANY ({keys})"

    def columns_of(self, key: str) -> list[str]:
        return [key]

    def equals(self, key: str) -> str:
        return f"{self.sent} = {key}"

    def among_keys(self, query: str) -> str:
        return f"WHERE {self.sent} = ANY (ARRAY({query}))"

    def for_keys(self, select: str, further: str = "") -> str:
        return f"{select} WHERE {self.sent} = ANY ({self._keys}){further}"


class SeveralColumns:
    """A key of several columns, which is sent as the text of a JSON array. No index has that text, so conditions compare its parts."""

    def __init__(self, columns: Sequence[str], kinds: Sequence[str], keys: str):
        self._columns = columns
        self._types = [_TYPES.get(kind, kind) for kind in kinds]
        self._keys = keys
        self.sent = f"jsonb_build_array({', '.join(map(_printed, columns, self._types))})::text"
        nulls = [f"(SELECT NULL::{type})" for type in self._types]
        self.joins_source = f"({self.equals('source.key')} OR {self._equal(nulls)})"

    def columns_of(self, key: str) -> list[str]:
        return [f"({key}::jsonb ->> {index})::{type}" for index, type in enumerate(self._types)]

    def equals(self, key: str) -> str:
        return self._equal(self.columns_of(key))

    def among_keys(self, query: str) -> str:
        return f"USING ({query} OFFSET 0) AS source WHERE {self.joins_source}"

    def for_keys(self, select: str, further: str = "") -> str:
        return f"""SELECT found.* FROM (SELECT DISTINCT unnest({self._keys})) AS wanted (key),
            LATERAL ({select} WHERE {self.equals("wanted.key")}{further} OFFSET 0) AS found"""

    def _equal(self, parts: list[str]) -> str:
        return " AND ".join(map("{} = {}".format, self._columns, parts))


def _printed(column: str, type: str) -> str:
    """JSON would show a time in the session's zone. The pattern leaves "infinity" as it is."""
    if type == "timestamptz":
        return f"regexp_replace(to_jsonb({column}::{type} AT TIME ZONE 'UTC') #>> '{{}}', '(?<=[0-9])$', '+00:00')"
    return f"{column}::{type}"
