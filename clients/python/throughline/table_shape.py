"""One of the user's own tables, as PostgreSQL's catalog and throughline.yaml describe it together."""

from dataclasses import dataclass

# These types of key columns have no key format.
SPELT_KINDS = {"bool", "bpchar", "enum", "date", "timestamp", "timestamptz"}


@dataclass(frozen=True)
class TableColumn:
    """Attributes:
    field: the column's name in values.
    kind: the name of the base type, for an array that of its elements. It is empty if values travel as PostgreSQL's text.
    writable: whether a put writes the column. A column of the key is written from the key instead.
    left_to_sequence: whether a put may only repeat the value that the row has.
    """

    name: str
    field: str
    kind: str
    array: bool
    writable: bool
    left_to_sequence: bool = False


@dataclass(frozen=True)
class KeyPart:
    """One column of the key.

    Attributes:
    kind: the name of the base type, or "enum".
    limit: the most characters of a text, or the digits of a second that a timestamp keeps. It is None if the type states none.
    generated: whether PostgreSQL computes the column from the row's other columns.
    """

    name: str
    kind: str
    limit: int | None = None
    generated: bool = False


@dataclass(frozen=True)
class TableShape:
    """Attributes:
    name: the table with its schema, as it stands in SQL.
    key_parts: the key's columns, in the order of their index.
    inserts_keys: False if a put must not insert a row, because a sequence makes the keys.
    columns: those that values have, in the table's order.
    own_guards_only: whether the role is a user, which reaches the guards of keys through a view.
    """

    name: str
    key_parts: tuple[KeyPart, ...]
    inserts_keys: bool
    read_only: bool
    columns: tuple[TableColumn, ...]
    own_guards_only: bool = False

    @property
    def has_composite_key(self) -> bool:
        return len(self.key_parts) > 1

    @property
    def has_spelt_key(self) -> bool:
        """Whether the map's keys are strings that spell the values of several columns, or of one such as a date."""
        return self.has_composite_key or self.key_parts[0].kind in SPELT_KINDS


def quoted(name: str) -> str:
    return '"' + name.replace('"', '""') + '"'


def identifier(name: str) -> str:
    """Quotes a name for psycopg, which needs each percent sign doubled."""
    return quoted(name).replace("%", "%%")


def literal(text: str) -> str:
    return ("E'" if "\\" in text else "'") + text.replace("\\", "\\\\").replace("'", "''").replace("%", "%%") + "'"
