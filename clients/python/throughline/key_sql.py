"""How statements name the key of a user's table, which they call target. SpeltColumns.java and PartSql.java explain the forms."""

from collections.abc import Sequence

from throughline.table_shape import KeyPart, identifier, literal

_TYPES = {"bool": "boolean", "int2": "integer", "int4": "integer", "int8": "bigint", "varchar": "text"}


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


class SpeltColumns:
    """A key that is sent as a text: a JSON array for several columns, or the text of one column such as a date."""

    def __init__(self, table: str, parts: Sequence[KeyPart], keys: str):
        self._parts = [_EnumPart(table, part) if part.kind == "enum" else _Part(part) for part in parts]
        self._keys = keys
        array = f"jsonb_build_array({', '.join(part.printed() for part in self._parts)})"
        self.sent = f"({array} ->> 0)" if len(parts) == 1 else f"{array}::text"
        nulls = [f"(SELECT {part.null})" for part in self._parts]
        self.joins_source = f"({self.equals('source.key')} OR {self._equal(nulls)})"

    def columns_of(self, key: str) -> list[str]:
        return [part.parsed(self._text(key, index)) for index, part in enumerate(self._parts)]

    def equals(self, key: str) -> str:
        return self._equal([part.sought(self._text(key, index)) for index, part in enumerate(self._parts)])

    def among_keys(self, query: str) -> str:
        return f"USING ({query} OFFSET 0) AS source WHERE {self.joins_source}"

    def for_keys(self, select: str, further: str = "") -> str:
        return f"""SELECT found.* FROM (SELECT DISTINCT unnest({self._keys})) AS wanted (key),
            LATERAL ({select} WHERE {self.equals("wanted.key")}{further} OFFSET 0) AS found"""

    def _text(self, key: str, index: int) -> str:
        return key if len(self._parts) == 1 else f"({key}::jsonb ->> {index})"

    def _equal(self, values: list[str]) -> str:
        return " AND ".join(f"{part.compared} = {values[index]}" for index, part in enumerate(self._parts))


class _Part:
    """Converts between one column of a key and its text."""

    def __init__(self, part: KeyPart):
        self._column = f"target.{identifier(part.name)}"
        self._type = _TYPES.get(part.kind, part.kind)
        self.compared = self._column
        self.null = f"NULL::{self._type}"

    def printed(self) -> str:
        """JSON would show a time in the session's zone. The pattern leaves "infinity" as it is."""
        value = f"{self._column}::{'text' if self._type in ('bpchar', 'enum') else self._type}"
        if self._type == "timestamptz":
            return f"regexp_replace(to_jsonb({value} AT TIME ZONE 'UTC') #>> '{{}}', '(?<=[0-9])$', '+00:00')"
        return value

    def parsed(self, text: str) -> str:
        return f"{text}::{self._type}"

    def sought(self, text: str) -> str:
        return self.parsed(text)


class _EnumPart(_Part):
    """A label that the enum lacks is an error where it is parsed, and matches no row where it is sought."""

    def __init__(self, table: str, part: KeyPart):
        super().__init__(part)
        self._table = table
        self._name = part.name
        self.compared = _without_domain(self._column)
        self.null = _without_domain(f"(NULL::{table}).{identifier(part.name)}")

    def parsed(self, text: str) -> str:
        fields = f"json_build_object({literal(self._name)}, {text})::json"
        return _without_domain(f"(json_populate_record(ROW((NULL::{self._table}).*)::{self._table}, {fields})).{identifier(self._name)}")

    def sought(self, text: str) -> str:
        return f"(SELECT enum_range({self.null}))[array_position((SELECT enum_range({self.null})::text[]), {text})]"


def _without_domain(value: str) -> str:
    return f"CASE WHEN true THEN {value} END"
