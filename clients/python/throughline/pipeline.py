"""Sends several statements in libpq's pipeline mode, with one write to the socket.

psycopg's own pipeline polls and flushes the socket twice for each statement. Each of those calls gives up the GIL, which a busy
application then keeps for 5 ms, and a direct write has about ten statements.
"""

import re
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any

import psycopg
from psycopg import sql
from psycopg.abc import PQGen, Transformer
from psycopg.adapt import PyFormat
from psycopg.pq import ExecStatus
from psycopg.pq.abc import PGconn, PGresult
from psycopg.waiting import Wait

_PLACEHOLDER = re.compile(rb"%%|%\((\w+)\)s")


class Rows:
    """One statement's result. It is converted only if it is read, which must happen before the connection is given back."""

    def __init__(self, result: PGresult, transformer: Transformer):
        self._result = result
        self._transformer = transformer

    def fetchall(self) -> list[tuple[Any, ...]]:
        self._transformer.set_pgresult(self._result)
        try:
            return self._transformer.load_rows(0, self._result.ntuples, tuple)
        finally:
            self._transformer.set_pgresult(None)

    def fetchone(self) -> tuple[Any, ...] | None:
        return next(iter(self.fetchall()), None)


def round_trip(connection: PGconn, transformer: Transformer, queries: Sequence[tuple[sql.Composed, Mapping[str, Any]]]) -> PQGen[list[Rows]]:
    """Raises the first statement's error. If the answer breaks off, the connection stays in pipeline mode and must be closed."""
    connection.enter_pipeline_mode()
    for query, parameters in queries:
        text, names = _numbered(query.as_bytes(transformer))
        values = transformer.dump_sequence([parameters[name] for name in names], [PyFormat.AUTO] * len(names))
        connection.send_query_params(text, values, transformer.types, transformer.formats)
    connection.pipeline_sync()
    results: list[PGresult] = []
    try:
        yield from _exchange(connection, results)
    except psycopg.OperationalError:
        # A server that ends the session says why first.
        _raise_first_error(results, transformer.encoding)
        raise
    connection.exit_pipeline_mode()
    _raise_first_error(results, transformer.encoding)
    return [Rows(result, transformer) for result in results]


def _exchange(connection: PGconn, results: list[PGresult]) -> PQGen[None]:
    while connection.flush():
        # The server stops reading while nobody takes its answers.
        if (yield Wait.RW):
            connection.consume_input()
    while True:
        while connection.is_busy():
            if (yield Wait.R):
                connection.consume_input()
        # None stands between the results of two statements.
        result = connection.get_result()
        if result is not None and result.status == ExecStatus.PIPELINE_SYNC:
            return
        if result is not None:
            results.append(result)
        if connection.status != psycopg.pq.ConnStatus.OK:
            raise psycopg.OperationalError("the connection is lost")


def _raise_first_error(results: list[PGresult], encoding: str) -> None:
    for result in results:
        if result.status == ExecStatus.FATAL_ERROR:
            raise psycopg.errors.error_from_result(result, encoding)


@lru_cache(maxsize=1024)
def _numbered(query: bytes) -> tuple[bytes, tuple[str, ...]]:
    """Returns the query with PostgreSQL's placeholders, and the parameters' names in their order."""
    numbers: dict[str, int] = {}
    text = _PLACEHOLDER.sub(lambda found: b"$%d" % numbers.setdefault(found[1].decode(), len(numbers) + 1) if found[1] else b"%", query)
    return text, tuple(numbers)
