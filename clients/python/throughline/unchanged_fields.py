"""Keeps a value that was read and put back from changing its row. UnchangedFields.java explains the SQL."""

from throughline.table_shape import TableColumn, TableShape, identifier, literal

_LOSING = {"float4", "float8", "numeric", "json", "jsonb", ""}
_BEYOND_JSONB = r"'\\u(0000|d[89a-f])|[0-9]e[+-]*[0-9]{4,}\s*([],}]|$)'"


def field_of(column: str) -> str:
    return f"(source.fields).{identifier(column)}"


def readable_cast(column: TableColumn) -> str:
    """An extension may give its type a JSON form that PostgreSQL cannot read back."""
    return "" if column.kind else "::text[]" if column.array else "::text"


def kept_or(column: TableColumn, changed: str) -> str:
    """Returns what an update assigns to a column, which is `changed` unless its field is unchanged."""
    if not column.array and column.kind not in _LOSING:
        return changed
    return f"CASE WHEN {_is_unchanged(column)} THEN target.{identifier(column.name)}{_refuse_rounded(column)} ELSE {changed} END"


def holds(shape: TableShape, json: str) -> str:
    """Returns the condition that the row already has what a JSON text would write. It reads no column that the map omits."""
    table = shape.name.replace("%", "%%")
    unchanged = "".join(
        f" AND ({literal(column.name)} <> ALL (source.names) OR {_is_unchanged(column)})" for column in shape.columns if column.writable
    )
    return f"""EXISTS (SELECT FROM (SELECT json_populate_record(ROW((NULL::{table}).*)::{table}, {json}::json) AS fields,
        ARRAY(SELECT json_object_keys({json}::json)) AS names OFFSET 0) AS source WHERE true{unchanged})"""


def _is_unchanged(column: TableColumn) -> str:
    stored = f"target.{identifier(column.name)}{readable_cast(column)}"
    given = field_of(column.name) + readable_cast(column)
    equal = (
        f"coalesce(to_jsonb({stored}), 'null') = coalesce(to_jsonb({given}), 'null')"
    )
    if column.kind != "json":
        return equal
    return rf"""CASE WHEN concat({stored}, ',', {given}) ~* {_BEYOND_JSONB}
        THEN btrim({stored}::text, E' \t\n\r') = btrim({given}::text, E' \t\n\r')
        ELSE {equal} AND {_names(stored)} = {_names(given)} END"""


def _names(json: str) -> str:
    return rf"""ARRAY(SELECT part[1]::jsonb FROM regexp_matches({json}::text, '("([^"\\]|\\.)*")\s*(:*)', 'g') AS part
        WHERE part[3] = ':')"""


def _refuse_rounded(column: TableColumn) -> str:
    if column.kind in ("json", "jsonb") or (column.kind == "numeric" and column.array):
        return _refuse_rounded_inside(column)
    if column.kind != "numeric":
        return ""
    stored = f"target.{identifier(column.name)}"
    given = f"(source.document::json -> {literal(column.name)})::text"
    words = literal(f"the value rounds {column.name} = ")
    return f""" WHEN CASE WHEN length({stored}::text) > 16 AND substring({stored}::text FROM '^-*[0-9.]{{17,255}}$')::float8::text::numeric
            = substring({given} FROM '^(-*[0-9]+[.](0|[0-9]*[1-9])|-*[0-9.]+[eE].{{1,4}})$')::numeric
        THEN concat({words}, {stored}, ' to a double. Leave its field out, or send the number as a string')::numeric END
        IS NOT NULL THEN {stored}"""


def _refuse_rounded_inside(column: TableColumn) -> str:
    stored = f"target.{identifier(column.name)}"
    given = f"(source.document::json -> {literal(column.name)})::text"
    words = literal(f"the value rounds a number in {column.name} from ")
    return rf""" WHEN CASE WHEN {stored}::text ~ '[0-9.]{{17}}' THEN (
        SELECT concat({words}, min(number) FILTER (WHERE lost > 0), ' to a double. Leave its field out, or send all digits')
        FROM (SELECT number, sum(side) AS lost, bool_or(side < 0 AND part[3] ~ '[.](0|[0-9]*[1-9])$|[eE]') AS spelt_as_double
            FROM (VALUES (1, to_json({stored})::text), (-1, {given})) AS sides (side, content),
                regexp_matches(content, '("([^"\\]|\\.)*")|(-*[0-9][0-9.eE+-]*)', 'g') AS part,
                CAST(substring(part[3] FROM '^(-*[0-9.]{{1,200}}([eE][+-]*[0-9]{{1,2}})*)$') AS numeric) AS number
            GROUP BY number) AS numbers
        GROUP BY number::float8
        HAVING bool_or(lost > 0) AND bool_or(lost < 0 AND spelt_as_double AND number = number::float8::text::numeric)
        LIMIT 1)::numeric END IS NOT NULL THEN {stored}"""
