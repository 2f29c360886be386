"""A shard's list of the maps that have interceptors (docs/guides/interceptors.md)."""

from __future__ import annotations

from typing import Any

import psycopg

_INSTALLED = "SELECT has_table_privilege(to_regclass('throughline.intercepted_map'), 'SELECT')"
_MARKED = "EXISTS (SELECT FROM throughline.intercepted_map WHERE map = %(map)s)"


class InterceptorMarks:
    """Thread-safe."""

    def __init__(self) -> None:
        self._installed = False

    def look_for_table(self, connection: psycopg.Connection[Any]) -> None:
        """A client may be upgraded before its shards are, so this asks again until it has found the table."""
        if not self._installed and connection.execute(_INSTALLED).fetchone() == (True,):
            self._installed = True

    def condition(self, connection: psycopg.Connection[Any]) -> str:
        """Returns a condition that holds if the parameter `map` is on the list."""
        self.look_for_table(connection)
        return _MARKED if self._installed else "false"

    def has(self, connection: psycopg.Connection[Any], map: str) -> bool:
        return connection.execute(f"SELECT {self.condition(connection)}", {"map": map}).fetchone() == (True,)
