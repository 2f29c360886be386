"""The SQL on one of the user's own tables. UserStatements.java explains it, and clients/vectors/table-statements.json keeps both equal.

A write takes three statements. The first locks the key's row in throughline.row_guard and admits the write. The second writes the
user's row if it was admitted. The third lets the guard remember the write if the row has taken it.
"""

from collections.abc import Sequence

from throughline.key_sql import OneColumn, SpeltColumns
from throughline.table_shape import TableShape, identifier, literal
from throughline.unchanged_fields import field_of, holds, kept_or, readable_cast

# Milliseconds since 1970 on the shard's clock.
NOW = "(extract(epoch FROM clock_timestamp()) * 1000)::bigint"

_WAS_ABSENT = "batch.key::text IN (SELECT unnest(nullif(current_setting('throughline.absent', true), '')::text[]))"

# The time is odd if the key had no row.
_TAKEN_NOW = f"ARRAY[row.admitted[1], ({NOW} | 1) - (NOT {_WAS_ABSENT})::integer]"

# They could undo the write, so they run before the row is looked at.
_DEFERRED_TRIGGERS = "SET CONSTRAINTS ALL IMMEDIATE"

# GeneratedKeys.java explains how a write is refused whose fields generate another key.
_NOTE_OTHER_KEY = "set_config('throughline.other_key', 'true', true)"
_REFUSE_OTHER_KEY = """DO $$ BEGIN IF current_setting('throughline.other_key', true) = 'true' THEN RAISE check_violation USING MESSAGE =
    'a key column is generated, and the value does not generate this key. Put fields that do, or change the key with SQL';
    END IF; END $$"""


def none_forgotten(id: str) -> str:
    """The update branch of an upsert sees only the table's columns, so it finds each row's time by the id of its operation."""
    return f"coalesce(row.attempts[8], 0) < (%(forgotten_froms)s::bigint[])[array_position(%(ids)s::bigint[], {id})]"


class TableStatements:
    """The texts are for psycopg, so a percent sign in a name is doubled."""

    def __init__(self, shape: TableShape, key_type: str):
        self._shape = shape
        self._key_type = key_type
        self._name = shape.name.replace("%", "%%")
        self.name_literal = literal(shape.name)
        self._table = f"{self._name} AS target"
        self._keys = f"%(keys)s::{key_type}[]"
        self._key_names = [identifier(part.name) for part in shape.key_parts]
        first = f"target.{self._key_names[0]}"
        self._key = SpeltColumns(self._name, shape.key_parts, self._keys) if shape.has_spelt_key else OneColumn(first, self._keys)
        self._key_is_generated = any(part.generated for part in shape.key_parts)
        self._batch = f"unnest({self._keys}, %(documents)s::text[]) AS batch (key, document)"
        self._guards = "throughline.own_row_guard AS row" if shape.own_guards_only else "throughline.row_guard AS row"
        self._is_guard = f"row.table_name = {self.name_literal} AND row.key = batch.key::text"
        self._admitted = f"(SELECT row.admitted[2] FROM {self._guards} WHERE {self._is_guard}) IS NOT NULL"
        fields = ", ".join(
            f"target.{identifier(column.name)}{readable_cast(column)} AS {identifier(column.field)}"
            for column in shape.columns
        )
        columns = ", ".join(
            f"target.{identifier(column.name)}" for column in shape.columns
        )
        # Only the printing is done in UTC, as UserLayout.java explains.
        self._document = f"""(SELECT (ARRAY[set_config('TimeZone', 'UTC', true),
            (SELECT row_to_json(fields.*)::text FROM (SELECT {fields}) AS fields), set_config('TimeZone', NULL, true)])[2]
            FROM (SELECT {columns} OFFSET 0) AS target)"""
        self._columns = {column.name: column for column in shape.columns}
        self._holds_document = holds(shape, "batch.document")
        self._source = f"""(SELECT batch.key, batch.document,
            json_populate_record(ROW((NULL::{self._name}).*)::{self._name}, batch.document::json)
            AS fields FROM {self._batch} WHERE {self._admitted} OFFSET 0) AS source"""

    def read(self, further: str = "") -> str:
        """Takes further conditions that begin with AND."""
        select = f"SELECT {self._key.sent}::{self._key_type} AS key, {self._document} AS value FROM {self._table}"
        return self._key.for_keys(select, further)

    def locker(self) -> str:
        return self._key.for_keys(f"SELECT target.xmax::text FROM {self._table}")

    def seal(self) -> str:
        return f"""INSERT INTO {self._guards} (table_name, key, not_before, written_at)
            SELECT {self.name_literal}, batch.key::text, batch.deadline - 1, clock_timestamp()
            FROM unnest({self._keys}, %(deadlines)s::bigint[]) AS batch (key, deadline)
            WHERE batch.deadline <= {NOW} + %(max_skew)s
            ON CONFLICT (table_name, key) DO UPDATE SET not_before = excluded.not_before, written_at = excluded.written_at
            WHERE row.not_before < excluded.not_before"""

    def admit(self) -> str:
        """Guards are kept for at least a minute, so an older write may have lost its guard."""
        return f"""INSERT INTO {self._guards} (table_name, key, admitted, written_at)
            SELECT {self.name_literal}, batch.key::text, ARRAY[batch.id, batch.deadline], clock_timestamp()
            FROM unnest({self._keys}, %(deadlines)s::bigint[], %(ids)s::bigint[]) AS batch (key, deadline, id)
            WHERE batch.deadline BETWEEN {NOW} - 60000 AND {NOW} + %(max_skew)s
                AND current_setting('throughline.may_write', true) = 'true'
            ON CONFLICT (table_name, key) DO UPDATE SET admitted = excluded.admitted, written_at = excluded.written_at
            WHERE row.not_before < excluded.admitted[2] AND (row.attempts IS NULL OR excluded.admitted[1] <> ALL (row.attempts))
                AND {none_forgotten("excluded.admitted[1]")}"""

    def merge(self, columns: Sequence[str]) -> list[str]:
        names, values = self._inserted(columns)
        merge = f"""MERGE INTO {self._table} USING {self._source}
            ON {self._key.joins_source}
            WHEN MATCHED THEN {"UPDATE " + self._assignments(columns) if columns else "DO NOTHING"}
            WHEN NOT MATCHED THEN INSERT {f"{names} VALUES ({values})" if names else "DEFAULT VALUES"}"""
        return [merge, *self._refuse_other_key(self._note_missing(self._admitted))]

    def note_absent(self) -> str:
        """Notes the keys without a row, so that a put or a remove can tell what listeners must hear."""
        absent = f"SELECT batch.key::text FROM unnest({self._keys}) AS batch (key) WHERE NOT {self._has_row('')}"
        return f"SELECT set_config('throughline.absent', ARRAY({absent})::text, true)"

    def remember_puts(self) -> list[str]:
        # A trigger may skip an update that changes nothing.
        taken = self._has_row(f" AND (age(target.xmin) <= 0 OR {self._holds_document})")
        return [_DEFERRED_TRIGGERS, self._remember(taken), _DEFERRED_TRIGGERS]

    def remove(self) -> list[str]:
        admitted = f"SELECT batch.key FROM unnest({self._keys}) AS batch (key) WHERE {self._admitted} AND NOT {_WAS_ABSENT}"
        delete = f"DELETE FROM {self._table} {self._key.among_keys(admitted)}"
        return [
            delete,
            _DEFERRED_TRIGGERS,
            self._remember(f"{_WAS_ABSENT} OR NOT " + self._has_row("")),
            _DEFERRED_TRIGGERS,
        ]

    def put_if_absent(self, columns: Sequence[str]) -> list[str]:
        names, values = self._inserted(columns)
        insert = f"""INSERT INTO {self._table} {names} SELECT {values} FROM {self._source}
            WHERE NOT EXISTS (SELECT FROM {self._table} WHERE {self._key.equals("source.key")} OFFSET 0)
            ON CONFLICT ({", ".join(self._key_names)}) DO NOTHING RETURNING {self._key.sent} AS key"""
        not_taken = f" AND (SELECT row.admitted[1] FROM {self._guards} WHERE {self._is_guard}) = ANY (%(ids)s::bigint[])"
        return self._remember_if_returned(insert, self._note_missing("true") + not_taken)

    def replace(self, columns: Sequence[str]) -> list[str]:
        matching = f"""{self._source}
            WHERE {self._key.joins_source} AND {self._document} = %(expected)s"""
        if not columns:
            return self._remember_if_returned(f"SELECT source.key FROM {self._table}, {matching}")
        update = f"UPDATE {self._table} {self._assignments(columns)} FROM {matching} RETURNING {self._key.sent} AS key"
        if self._key_is_generated:
            update += f", CASE WHEN ({self._key.equals('source.key')}) IS NOT TRUE THEN {_NOTE_OTHER_KEY} END"
        return self._remember_if_returned(update)

    def outcome(self) -> str:
        return f"""SELECT batch.id = ANY (coalesce(row.attempts, '{{}}')), coalesce(row.not_before, 0),
                (SELECT {self._document} FROM {self._table} WHERE {self._key.equals('batch.key')}), row.attempts, {NOW}
            FROM unnest({self._keys}, %(ids)s::bigint[]) WITH ORDINALITY AS batch (key, id, number)
            LEFT JOIN LATERAL (SELECT * FROM {self._guards} WHERE {self._is_guard} OFFSET 0) AS row ON true
            ORDER BY batch.number"""

    def _inserted(self, columns: Sequence[str]) -> tuple[str, str]:
        names = ", ".join([*self._without_generated(self._key_names), *map(identifier, columns)])
        key = "source.key" if self._shape.inserts_keys else "throughline.refuse_new_key(source.key)"
        values = ", ".join([*self._without_generated(self._key.columns_of(key)), *map(self._sparing_sequence, columns)])
        return f"({names}) OVERRIDING SYSTEM VALUE" if names else "", values

    def _without_generated(self, of_key_parts: list[str]) -> list[str]:
        return [each for each, part in zip(of_key_parts, self._shape.key_parts, strict=True) if not part.generated]

    def _note_missing(self, condition: str) -> str:
        has_row = self._has_row(
            f" AND (cardinality({self._keys}) = 1 OR {self._holds_document})"
        )
        return f"SELECT {_NOTE_OTHER_KEY} FROM {self._batch} WHERE {condition} AND NOT {has_row}"

    def _refuse_other_key(self, *notes: str) -> list[str]:
        return [*notes, _REFUSE_OTHER_KEY] if self._key_is_generated else []

    def _assignments(self, columns: Sequence[str]) -> str:
        return "SET " + ", ".join(
            f"{identifier(name)} = {kept_or(self._columns[name], self._updated_value(name))}"
            for name in columns
        )

    def _updated_value(self, column: str) -> str:
        return self._sparing_sequence(
            column, f" OR {field_of(column)} = target.{identifier(column)}"
        )

    def _sparing_sequence(self, column: str, harmless: str = "") -> str:
        field = field_of(column)
        if not self._columns[column].left_to_sequence:
            return field
        words = literal(f" together with {column} = ")
        return f"""CASE WHEN {field} IS NULL{harmless} THEN {field}
            WHEN throughline.refuse_new_key(concat(source.key, {words}, {field}, ' (leave that field out)')) IS NULL THEN NULL END"""

    def _has_row(self, further: str) -> str:
        return f"EXISTS (SELECT FROM {self._table} WHERE {self._key.equals('batch.key')}{further} OFFSET 0)"

    def _remember_if_returned(self, write: str, *notes: str) -> list[str]:
        returned = "EXISTS (SELECT FROM throughline_written AS written WHERE written.key = batch.key)"
        return [f"WITH throughline_written AS ({write}) {self._remember(returned)}", *self._refuse_other_key(*notes), _DEFERRED_TRIGGERS]

    def _remember(self, taken: str) -> str:
        return f"""UPDATE {self._guards} SET admitted = CASE WHEN NOT batch.taken THEN row.admitted[1:1] END,
                attempts = CASE WHEN batch.taken THEN ({_TAKEN_NOW} || row.attempts)[1:8] ELSE row.attempts END,
                not_before = CASE WHEN batch.taken THEN row.admitted[2] ELSE row.not_before END
            FROM (SELECT batch.key, {taken} AS taken FROM {self._batch} OFFSET 0) AS batch
            WHERE {self._is_guard} AND row.key = ANY ({self._keys}::text[]) AND row.admitted[2] IS NOT NULL"""
