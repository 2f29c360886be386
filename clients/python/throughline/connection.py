"""One connection to a server of a shard, with a bound to its silence."""

import selectors
import time
from collections.abc import Generator, Sequence
from functools import cached_property
from typing import Any

import psycopg
from psycopg import sql
from psycopg.adapt import Transformer
from psycopg.conninfo import conninfo_attempts, conninfo_to_dict, make_conninfo
from psycopg.pq import PipelineStatus
from psycopg.rows import TupleRow

from throughline import statements
from throughline.pipeline import Rows, round_trip
from throughline.pooler import refuse_unless_session
from throughline.search import Search
from throughline.server import ReadOnlyHost, Server, StandbyHost, only_primary
from throughline.session import early_row, set_up
from throughline.settings import Host
from throughline.silence import SocketTimeout, bounded
from throughline.survey import History

_READ_ONLY = "25006"

# Where PostgreSQL waits.
_SYNCREP = "syncrep.c"


class ShardConnection(psycopg.Connection[TupleRow]):
    """For one thread at a time.

    PostgreSQL's own timeouts cancel, and a commit whose wait for the standbys is cancelled is reported as a success while
    it is on the primary alone. So the bound is here: past it the connection is closed, and nothing is cancelled.
    """

    server: Server
    opened: float
    timeline = 0
    warned = False
    # Whether its statements must check that the shard serves their rows. "shards enable" ends the sessions of all others.
    checked = False

    @classmethod
    def connect(cls, conninfo: str = "", *, server: Server, **parameters: Any) -> ShardConnection:  # type: ignore[override]
        """It is asked first whose shard it is and what time it has."""
        try:
            host, connection = cls._find(server, parameters)
            server.likely = host
            connection.opened = time.monotonic()
            connection.add_notice_handler(connection._noticed)
            connection._verify(host)
        except psycopg.Error as failure:
            server.failure = failure
            raise
        server.failure = None
        return connection

    @classmethod
    def _find(cls, server: Server, parameters: dict[str, Any]) -> tuple[Host, ShardConnection]:
        search = Search(server.hosts, lambda host: cls._open(server, host, parameters))
        try:
            return search.run(server.likely)
        except psycopg.OperationalError:
            only = only_primary(search.failures)
            if only is None:
                raise
        return only, cls._open(server, only, parameters, read_only=True)

    @classmethod
    def _open(cls, server: Server, host: Host, parameters: dict[str, Any], read_only: bool = False) -> ShardConnection:
        """Connects to the first address of this host that has the wanted role. One name may stand for several servers."""
        failures: list[psycopg.Error] = []
        for attempt in conninfo_attempts(conninfo_to_dict(server.conninfo(host))):
            try:
                return cls._open_address(server, host, make_conninfo("", **attempt), parameters, read_only)
            except psycopg.Error as failure:
                failures.append(failure)
        # An address that does not answer is usually the same server's in the other IP version, so a role says more.
        roles = [failure for role in (ReadOnlyHost, StandbyHost) for failure in failures if isinstance(failure, role)]
        raise roles[0] if roles else failures[-1]

    @classmethod
    def _open_address(
        cls, server: Server, host: Host, conninfo: str, parameters: dict[str, Any], read_only: bool
    ) -> ShardConnection:
        connection = super().connect(conninfo, autocommit=True, prepare_threshold=None, **parameters)
        connection.server = server
        try:
            server.check_role(early_row(connection, statements.ROLE), read_only)
            server.check_other_hosts(host, connection._history, lambda other: cls._history_of(server, other, parameters))
            connection.timeline = server.check_timeline((host.name, host.port), connection._timeline, read_only)
        except psycopg.Error:
            connection.close()
            raise
        return connection

    @classmethod
    def _history_of(cls, server: Server, host: Host, parameters: dict[str, Any]) -> History | None:
        with super().connect(server.conninfo(host), autocommit=True, prepare_threshold=None, **parameters) as connection:
            connection.server = server
            return connection._history()

    def _history(self) -> History | None:
        row = self._row_if_told(statements.HISTORY)
        return History(*row) if row else None

    def _timeline(self) -> int:
        """Returns 0 if the server does not tell."""
        row = self._row_if_told(statements.TIMELINE)
        return int(row[0]) if row else 0

    def _row_if_told(self, query: str) -> TupleRow | None:
        """Amazon Aurora, for one, raises errors in PostgreSQL's WAL functions."""
        try:
            return early_row(self, query)
        except psycopg.Error:
            if self.closed:
                raise
            return None

    def _verify(self, host: Host) -> None:
        try:
            refuse_unless_session(self, self.server.conninfo(host))
            set_up(self)
            self.execute(statements.SESSION)
            asked = time.monotonic()
            row = self.execute(statements.WHOSE_SHARD_AND_CLOCK).fetchone()
            self.checked = self.server.verify(row, asked, time.monotonic())
        except psycopg.Error:
            self.close()
            raise

    def _noticed(self, notice: psycopg.errors.Diagnostic) -> None:
        """Of a trigger's notices none matters, only the warning that a commit's wait for its standbys was cancelled.

        It is known by its source: its text is in the language of lc_messages, and its SQLSTATE that of any RAISE WARNING.
        """
        if notice.severity_nonlocalized == "WARNING" and (notice.source_file or _SYNCREP).endswith(_SYNCREP):
            self.warned = True

    def in_one_round_trip(self, queries: Sequence[tuple[sql.Composed, dict[str, Any]]]) -> list[Rows]:
        """A message for each query, and one answer to all.

        Not one string of them: a session looks for changed settings between messages, never within one, so what comes
        after the COMMIT in the same string still sees the replication of before.
        """
        try:
            return self.wait(round_trip(self.pgconn, self._transformer, queries))
        finally:
            if not self.closed and self.pgconn.pipeline_status != PipelineStatus.OFF:
                self.close()

    @cached_property
    def _transformer(self) -> psycopg.abc.Transformer:
        return Transformer(self)

    def wait[R](self, gen: Generator[Any, Any, R], *args: Any, **kwargs: Any) -> R:
        server: Server | None = getattr(self, "server", None)
        if server is None:
            return super().wait(gen, *args, **kwargs)
        try:
            return super().wait(bounded(gen, server.socket_timeout), *args, **kwargs)
        except SocketTimeout:
            self.close()
            raise

    def has_ended(self) -> bool:
        """A server sends nothing to an idle session but its end. This looks at the socket, and sends nothing."""
        with selectors.DefaultSelector() as selector:
            selector.register(self.fileno(), selectors.EVENT_READ)
            return bool(selector.select(0))

    def leave_if_read_only(self, failure: psycopg.Error) -> None:
        """It leads to a host that is primary no more. An error with a context is a trigger's."""
        if failure.sqlstate == _READ_ONLY and failure.diag.context is None:
            self.close()

    def roll_back(self) -> None:
        """Or closes it, where even that fails."""
        try:
            self.rollback()
        except psycopg.Error:
            self.close()
