"""Refuses a connection that does not keep its server session: one through a pooler in transaction or statement mode.

A pooler doesn't tell its mode, so it is observed, as the Java class Pooler does. Only PostgreSQL itself announces the true
process id at the login. Behind a pooler, two connections take turns asking for their session: in session mode they never
get the same one, and the first keeps its own.
"""

from collections.abc import Generator
from contextlib import ExitStack, closing, suppress
from typing import Any

import psycopg
from psycopg.rows import TupleRow

from throughline.session import early_row
from throughline.silence import bounded

# Other clients can hide the sharing in one round by chance, but hardly in all.
_ROUNDS = 4

# In session mode the second connection waits if the pool is full.
_PATIENCE_SECONDS = 1

# Process ids repeat between the servers behind one address.
_SESSION = "SELECT pg_backend_pid(), extract(epoch FROM pg_postmaster_start_time())"

# Changes nothing. Some proxies, such as RDS Proxy, share sessions only until a client sends a SET.
_PIN = "SET application_name FROM CURRENT"


class SharedSessions(psycopg.OperationalError):
    """Trying again does not help."""


class _Impatient(psycopg.Connection[TupleRow]):
    def wait[R](self, gen: Generator[Any, Any, R], *args: Any, **kwargs: Any) -> R:
        return super().wait(bounded(gen, _PATIENCE_SECONDS), *args, **kwargs)


def refuse_unless_session(first: psycopg.Connection[TupleRow], conninfo: str) -> None:
    """To be called before anything is set in the session. The conninfo leads to the same host. Raises SharedSessions."""
    if _session(first)[0] == first.info.backend_pid:
        return
    first.execute(_PIN)
    own = _session(first)
    with ExitStack() as stack:
        second = None
        # A pooler that shares has room: at least the idle session of the first.
        with suppress(psycopg.OperationalError):
            second = stack.enter_context(closing(_Impatient.connect(conninfo, autocommit=True)))
        for _ in range(_ROUNDS):
            if _session(first) != own or _session(first) != own or _has(second, own):
                raise SharedSessions(
                    f"{first.info.host}:{first.info.port} is a connection pooler in transaction or statement mode: it"
                    " shares server sessions between clients, and Throughline needs a session of its own for each"
                    " connection. Use PostgreSQL's own address, or session mode (PgBouncer: pool_mode = session for"
                    " this database)"
                )


def _has(second: _Impatient | None, session: TupleRow) -> bool:
    if second is None or second.closed:
        return False
    try:
        return _session(second) == session
    except psycopg.OperationalError:
        second.close()
        return False


def _session(connection: psycopg.Connection[TupleRow]) -> TupleRow:
    return early_row(connection, _SESSION)
