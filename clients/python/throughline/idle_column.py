"""Marks the entries of a cache map that have a max-idle time. A client that has read one directly must tell the key's owner."""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

from throughline.rows import Column, Key


class IdleColumn(NamedTuple):
    column: Column


FoundColumn = Column | IdleColumn


def by_key(rows: Iterable[Sequence[Any]]) -> dict[Key, FoundColumn]:
    """Takes the result of statements.read, whose third column is true for such an entry."""
    return {row[0]: IdleColumn(row[1]) if len(row) > 2 and row[2] else row[1] for row in rows}
