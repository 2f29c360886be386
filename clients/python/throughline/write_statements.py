"""Puts the statements of a direct write together, each with its parameters. The texts are in statements.py and table_statements.py."""

from collections.abc import Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from psycopg import sql

from throughline import cutoff, statements
from throughline.commit_guard import CommitGuard
from throughline.copies import DirectWrite
from throughline.serialized import LongKey
from throughline.settings import MapSettings
from throughline.statements import Kind
from throughline.table_statements import TableStatements

Query = tuple[sql.Composed, dict[str, Any]]

_composed = lru_cache(maxsize=4096)(statements.composed)


class DirectCopy(NamedTuple):
    """One transmission of a write.

    Attributes:
        seal: whether an earlier copy may still arrive, and must be kept out even if the row does not take this one.
        forgotten_from: nothing is written if the oldest operation that the row remembers was taken at this time or later.
    """

    write: DirectWrite
    deadline: int
    seal: bool
    forgotten_from: int


def begin(copies: Sequence[DirectCopy], guard: CommitGuard, marked: str, holds: bool, time_limit: int, lock_limit: int) -> list[Query]:
    """The last statement but one returns what the guard has found. If the condition `marked` holds, only seals are written.

    The limits are in milliseconds.
    """
    map = copies[0].write.map
    parameters = {"map": map.name, "time_limit": str(time_limit), "lock_limit": str(lock_limit)}
    start, *rest = ((_composed(map, text), parameters) for text in ("BEGIN", guard.before(marked), statements.LIMIT_TIME))
    return [start, *(hold(copies) if holds else []), *rest]


def hold(copies: Sequence[DirectCopy]) -> list[Query]:
    """Holding one partition holds the routes. The others are checked in a statement of their own, whose snapshot is taken after that."""
    partitions = list(dict.fromkeys(copy.write.operation.partition for copy in copies))
    parameters = {"partition": partitions[0], "partitions": partitions}
    return [(statements.HOLD, parameters), *([(statements.REQUIRE, parameters)] if len(copies) > 1 else [])]


def commit(map: MapSettings, guard: CommitGuard, cutoff_millis: int) -> list[Query]:
    """The last statement returns what the guard has found afterwards."""
    return [(_composed(map, text), {"cutoff": cutoff_millis}) for text in (cutoff.CHECK, *statements.COMMIT, guard.after())]


def rows(copies: Sequence[DirectCopy], max_skew: int) -> list[Query]:
    """Takes one conditional write, or writes of one other kind with distinct, sorted keys. The last statement returns a row for each."""
    first = copies[0].write
    if first.map.shape:
        return _on_user_table(statements.of_table(first.map, first.map.shape), copies, max_skew)
    sealed = [copy for copy in copies if copy.seal]

    def query(text: str, of: Sequence[DirectCopy]) -> list[Query]:
        return [(_composed(first.map, text), _parameters(of, max_skew))] if of else []

    def long_keys(of: Sequence[DirectCopy]) -> list[DirectCopy]:
        return [copy for copy in of if isinstance(copy.write.operation.key, LongKey)]

    reserve = query(statements.RESERVE_TO_WRITE, long_keys(copies))
    reserve_to_seal = query(statements.RESERVE_TO_SEAL, long_keys(sealed))
    if first.kind.conditional:
        # A replace locks only a row that meets its condition, so this seal comes first.
        write = query(statements.conditional(first.map, first.kind), copies)
        return [*reserve_to_seal, *query(statements.SEAL_ONE, sealed), *reserve, *write, *query(statements.OUTCOME_OF_ONE, copies)]
    # The upsert locks every row, also one that refuses it. The seal comes second, and so changes only the rows that have refused.
    write = query(statements.UPSERT_MANY, copies)
    return [*reserve, *write, *reserve_to_seal, *query(statements.SEAL_MANY, sealed), *query(statements.OUTCOME_OF_MANY, copies)]


def _on_user_table(table: TableStatements, copies: Sequence[DirectCopy], max_skew: int) -> list[Query]:
    def queries(of: Sequence[DirectCopy], *texts: str) -> list[Query]:
        parameters = _parameters(of, max_skew) if of else None
        return [(statements.verbatim(text), parameters) for text in texts] if parameters else []

    first = copies[0].write
    if first.kind is Kind.PUT:
        by_columns: dict[tuple[str, ...], list[DirectCopy]] = {}
        for copy in copies:
            by_columns.setdefault(copy.write.fields.columns, []).append(copy)
        written = [query for columns, alike in by_columns.items() for query in queries(alike, *table.merge(columns))]
        written += queries(copies, *table.remember_puts())
    elif first.kind is Kind.REMOVE:
        written = queries(copies, *table.remove())
    else:
        written = queries(copies, *(table.replace if first.kind is Kind.REPLACE else table.put_if_absent)(first.fields.columns))
    sealed = [copy for copy in copies if copy.seal]
    noted = [] if first.kind.conditional else queries(copies, table.note_absent())
    return [*queries(copies, table.admit()), *noted, *written, *queries(sealed, table.seal()), *queries(copies, table.outcome())]


def _parameters(copies: Sequence[DirectCopy], max_skew: int) -> dict[str, Any]:
    """The statements for one row take the first copy's."""
    writes = [copy.write for copy in copies]
    keys = [write.operation.key for write in writes]
    arrays: dict[str, list[Any]] = {
        "map": [writes[0].map.name] * len(writes),
        "key": keys,
        "long_key": [key.whole for key in keys if isinstance(key, LongKey)],
        "partition": [write.operation.partition for write in writes],
        "value": [write.value for write in writes],
        "document": [write.fields.document for write in writes],
        "id": [write.id for write in writes],
        "ttl": [write.ttl_millis for write in writes],
        "deadline": [copy.deadline for copy in copies],
        "forgotten_from": [copy.forgotten_from for copy in copies],
    }
    return {
        **{name: array[0] for name, array in arrays.items() if array},
        **{name + "s": array for name, array in arrays.items()},
        "expected": writes[0].expected,
        "max_skew": max_skew,
    }
