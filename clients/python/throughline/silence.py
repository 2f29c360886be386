"""A bound to how long a server may be silent."""

import time
from collections.abc import Generator
from typing import Any

import psycopg


class SocketTimeout(psycopg.OperationalError):
    """The server was silent for too long. What was sent may still run."""


def bounded[R](gen: Generator[Any, Any, R], seconds: float) -> Generator[Any, Any, R]:
    """What drives it wakes it ten times a second with nothing in hand."""
    deadline = time.monotonic() + seconds
    try:
        wanted = next(gen)
        while True:
            ready = yield wanted
            if ready:
                deadline = time.monotonic() + seconds
            elif time.monotonic() > deadline:
                raise SocketTimeout(f"no answer within {seconds:g} s (connections.socket-timeout)")
            wanted = gen.send(ready)
    except StopIteration as done:
        result: R = done.value
        return result
