"""Who has locked a row, as an error's message says it. The members' side of it: TableLocks.java."""

from dataclasses import dataclass
from typing import Any

import psycopg

from throughline import statements
from throughline.rows import Key
from throughline.settings import MapSettings


@dataclass(frozen=True)
class LockHolders:
    """The sessions: one of them, or all, have locked it; none where it is a prepared transaction, or they have just gone.

    Of each its process, what is to be said of it, and whether its commit waits for the standbys.
    """

    what: str
    sessions: tuple[tuple[int, str, bool], ...]

    @property
    def is_commit(self) -> bool:
        """Whether it ends by itself once the shard has its standbys again."""
        return bool(self.sessions) and all(commits for _, _, commits in self.sessions)

    @property
    def story(self) -> str:
        whom = " or ".join(words for _, words, _ in self.sessions) or (
            "a transaction without a session (see pg_prepared_xacts),"
            " or a trigger of its table needs what another has locked"
        )
        return f"{self.what} is locked by {whom}"

    @property
    def way_out(self) -> str:
        if not self.sessions:
            return "Commit or roll that back, and try again."
        ends = " or ".join(f"SELECT pg_terminate_backend({pid})" for pid, _, _ in self.sessions)
        return f"Commit or roll back there, or end it as a role that may: {ends}."


def lock_holders(connection: psycopg.Connection[Any], map: MapSettings, key: Key, waited: float) -> LockHolders:
    """Takes for how many seconds the row has been locked."""
    parameters: dict[str, Any] = {"map": map.name, "key": key, "keys": [key], "waited": waited, "locker": ""}
    try:
        row = connection.execute(statements.locker(map), parameters).fetchone()
        parameters["locker"] = row[0] if row else ""
    except psycopg.errors.LockNotAvailable:
        pass  # the whole table is locked
    of_table: list[tuple[int, str, bool]] = []
    of_row: list[tuple[int, str, bool]] = []
    others: list[tuple[int, str, bool]] = []
    for is_of_table, is_of_row, *session in connection.execute(statements.lock_holders(map), parameters):
        found = of_table if is_of_table else of_row if is_of_row else others
        found.append((session[0], _words(*session), session[-1]))
    if of_table:
        table = map.shape.name if map.shape else f'"{map.schema}".entries'
        return LockHolders(f"table {table}", tuple(of_table))
    return LockHolders("its row", tuple(of_row or others))


def _words(
    pid: int,
    user: str | None,
    application: str | None,
    address: str | None,
    state: str | None,
    seconds: int | None,
    commits: bool,
) -> str:
    words = [
        user and f"user {user}",
        application and f"application {application}",
        address and f"from {address}",
        "its commit waits for the standbys" if commits else state,
        None if seconds is None else f"in a transaction for {seconds} s",
    ]
    return f"session {pid} ({', '.join(filter(None, words))})"
