"""What one shard's catalog says about the rights of a client's own role. OwnRights.java explains why a client asks."""

import math
import threading
import time
from collections.abc import Sequence
from typing import Any, NamedTuple

import psycopg

from throughline.login import refusal_in
from throughline.operation import Verb
from throughline.settings import MapSettings, Settings
from throughline.table_shape import quoted

_SQL = """
SELECT rolcanlogin AND coalesce(rolvaliduntil > now(), true) AND has_database_privilege(current_database(), 'CONNECT')
        AND has_schema_privilege('throughline', 'USAGE')
        AND EXISTS (SELECT FROM pg_catalog.pg_roles WHERE right(rolname, 6) = '_users' AND pg_has_role(oid, 'USAGE')),
    name, ARRAY(
        SELECT privilege FROM unnest('{SELECT, INSERT, UPDATE, DELETE}'::text[]) AS privilege
        WHERE NOT (has_schema_privilege(relnamespace, 'USAGE') AND (has_table_privilege(pg_class.oid, privilege)
            OR CASE privilege WHEN 'DELETE' THEN false ELSE has_any_column_privilege(pg_class.oid, privilege) END)))
FROM pg_catalog.pg_roles LEFT JOIN unnest(%s::text[]) AS given (name) ON true
    LEFT JOIN pg_catalog.pg_namespace ON nspname = (parse_ident(name))[1]::name
    LEFT JOIN pg_catalog.pg_class ON relnamespace = pg_namespace.oid AND relname = (parse_ident(name))[2]::name
WHERE pg_roles.oid = (SELECT usesysid FROM pg_stat_get_activity(pg_backend_pid()))"""

# No statement is sent on older knowledge.
_FRESH_SECONDS = 3


class Denial(NamedTuple):
    what: str
    way_out: str

    @staticmethod
    def of_login(user: str, shard: str, failure: Exception) -> Denial | None:
        """Returns None unless the shard has refused the login."""
        answer = refusal_in(failure)
        way_out = "Check the password, the role's LOGIN and CONNECT, and the shard's pg_hba.conf."
        return None if answer is None else Denial(f"user '{user}' cannot log in to {shard}: {answer}", way_out)


class _Known(NamedTuple):
    asked: float
    is_user: bool
    missing_by_table: dict[str, list[str]]


class OwnRights:
    """Thread-safe.

    Attributes:
        refused_login: None unless the last try to get a connection could not log in.
    """

    def __init__(self, settings: Settings, shard: str):
        self._user = settings.user
        self._shard = shard
        self._tables = {_table(map) for map in settings.maps.values() if not map.user_table}
        self._known = _Known(-math.inf, True, {})
        self._lock = threading.Lock()
        self.refused_login: Denial | None = None

    def include(self, user_table: MapSettings) -> None:
        with self._lock:
            self._tables = self._tables | {_table(user_table)}

    def read(self, connection: psycopg.Connection[Any]) -> None:
        asked = time.monotonic()
        rows = connection.execute(_SQL, [list(self._tables)]).fetchall()
        with self._lock:
            self.refused_login = None
            if asked >= self._known.asked:
                # A role that was dropped has no row.
                self._known = _Known(asked, bool(rows and rows[0][0]), {table: missing for _, table, missing in rows})

    def not_connected(self, failure: Exception) -> None:
        self.refused_login = Denial.of_login(self._user, self._shard, failure)

    def before(self, connection: psycopg.Connection[Any], map: MapSettings, verb: Verb) -> Denial | None:
        """Returns None if the statement may be sent. It asks the shard only if the regular reading has fallen behind."""
        if time.monotonic() - self._known.asked >= _FRESH_SECONDS:
            self.read(connection)
        return self.last_known(map, verb)

    def last_known(self, map: MapSettings, verb: Verb) -> Denial | None:
        """Returns None unless the shard's last answer forbids the call. This does not block."""
        known = self._known
        if not known.is_user:
            return Denial(
                f"role '{self._user}' is no user of this grid on {self._shard}",
                "It needs LOGIN, a password that has not expired, and the rights that './grid users add' gives.",
            )
        missing = [each for each in known.missing_by_table.get(_table(map), ()) if each in _privileges(map, verb)]
        return Denial(f"user '{self._user}' lacks the right {_right(verb, missing)}", self._needs(map, missing)) if missing else None

    def of_statement(self, map: MapSettings, verb: Verb, failure: psycopg.Error) -> Denial | None:
        """Returns None unless the statement has failed for lack of a right."""
        if not isinstance(failure, psycopg.errors.InsufficientPrivilege):
            return None
        what = f"PostgreSQL denied it to user '{self._user}': {failure.diag.message_primary}"
        return Denial(what, self._needs(map, _privileges(map, verb)))

    def _needs(self, map: MapSettings, privileges: Sequence[str]) -> str:
        return (
            f"It needs GRANT {', '.join(privileges)} ON {_table(map)} TO {quoted(self._user)} on every shard of the map,"
            " and the use of its schema and of what the table calls. See './grid users add --help'."
        )


def _table(map: MapSettings) -> str:
    return map.shape.name if map.shape else f'"{map.schema}".entries'


def _right(verb: Verb, missing: Sequence[str]) -> str:
    if verb is Verb.LOAD:
        return "'read'"
    if verb is Verb.PUT:
        return "'write'"
    if "SELECT" in missing or "DELETE" in missing:
        return "'delete'"
    return "'write', which a resilient map's remove needs for its tombstone. An IMap's delete works without it"


def _privileges(map: MapSettings, verb: Verb) -> tuple[str, ...]:
    if verb is Verb.LOAD:
        return ("SELECT",)
    if verb is Verb.PUT:
        return ("SELECT", "INSERT", "UPDATE")
    # In the grid's own tables, a remove writes a tombstone.
    return ("SELECT", "DELETE") if map.shape else ("SELECT", "INSERT", "UPDATE", "DELETE")
