"""How a server of a shard is reached, and how it is known to be the right one."""

import re
import threading
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import psycopg
from psycopg.conninfo import make_conninfo

from throughline.clock import ShardClock
from throughline.settings import UNSTATED_TLS, Host, Settings, system_roots
from throughline.survey import History, Survey

# It follows the name in throughline.grid after "shards enable". That is how a new connection learns of the routes.
UPGRADE_NOTICE = " (upgrade this program)"


class WrongShard(psycopg.OperationalError):
    """Nothing that trying again would cure."""


class StandbyHost(psycopg.OperationalError):
    """The server is in recovery."""


class ReadOnlyHost(psycopg.OperationalError):
    """The server is not in recovery, and takes no writes."""


def only_primary[K](answers: Mapping[K, Exception]) -> K | None:
    """Returns the read-only server if all others are standbys. One that gave any other answer, or none, may have taken over."""
    others = [server for server, answer in answers.items() if not isinstance(answer, StandbyHost)]
    return others[0] if len(others) == 1 and isinstance(answers[others[0]], ReadOnlyHost) else None


class Server:
    """Whichever of the hosts has such a session: "read-write" is the primary's, "standby" a standby's.

    Hosts swapped in throughline.yaml are noticed before a row goes astray. Thread-safe.

    Attributes:
        likely: the host that gave the last connection.
        failure: why the last connect failed; None where it didn't.
    """

    def __init__(self, settings: Settings, shard: str, hosts: Sequence[Host], session: str, socket_timeout: float):
        self.shard = shard
        self.clock = ShardClock()
        self.socket_timeout = socket_timeout
        self.hosts = hosts
        self.likely = hosts[0]
        self.failure: psycopg.Error | None = None
        self._settings = settings
        self._session = session
        self._newest = ("", 0), 0
        # The highest timeline that the newest primary's host has had. A higher one than it has now was undone by a restore in place.
        self._highest = 0
        self._survey = Survey(hosts)
        self._lock = threading.Lock()

    def conninfo(self, host: Host) -> str:
        return conninfo(self._settings, host)

    def check_role(self, row: tuple[Any, ...] | None, may_be_read_only: bool = False) -> None:
        """Takes the answer to statements.ROLE."""
        is_standby, is_read_only = row or (False, True)
        if self._session == "standby" and not is_standby:
            raise psycopg.OperationalError("is no standby")
        if self._session == "read-write" and is_standby:
            raise StandbyHost("is a standby or read-only")
        if self._session == "read-write" and is_read_only and not may_be_read_only:
            raise ReadOnlyHost(
                "is read-only (default_transaction_read_only), and serves reads only while all other hosts answer as standbys"
            )

    def check_other_hosts(self, host: Host, own: Callable[[], History | None], read: Callable[[Host], History | None]) -> None:
        """Refuses a primary that another host of the shard shows to have been replaced."""
        history = own() if self._session == "read-write" and len(self.hosts) > 1 else None
        if history is None:
            return
        with self._lock:
            newest, timeline = self._newest
            undone = self._highest if Host(*newest) == host else 0
        others = self._survey.beside(host, history, Host(*newest) if 0 < timeline < history.timeline else None, read)
        successor = history.successor_among(others, undone)
        if successor is not None:
            tie = " too, with a standby" if others[successor].timeline == history.timeline else ""
            raise psycopg.OperationalError(
                f"is a former primary: it is on timeline {history.timeline}, and {successor} is on {others[successor].timeline}{tie}."
                " Stop it. If the shard was restored there, stop the other host instead, and clone it again"
            )

    def check_timeline(self, address: tuple[str, int], read: Callable[[], int], read_only: bool = False) -> int:
        """Each promotion begins a higher timeline, so another server that takes writes on a lower one was replaced.

        The same configured host may go back to a lower timeline if it takes writes, as after a restore in place or under its name.
        Returns the server's timeline. 0 stands for an unknown one.
        """
        if self._session != "read-write":
            return 0
        found = read()
        with self._lock:
            newest, timeline = self._newest
            if 0 < found < timeline and (read_only or address != newest):
                raise psycopg.OperationalError(
                    f"is a former primary: it is on timeline {found}, and {Host(*newest)} was on {timeline}."
                    " Stop it, or restart this process if the shard was restored or rebuilt there"
                )
            self._highest = max(self._highest, found) if address == newest else found
            self._newest = address, found
        return found

    def has_replaced(self, timeline: int) -> bool:
        """Tells whether a primary on a higher timeline has been found."""
        return 0 < timeline < self._newest[1]

    def verify(self, row: tuple[Any, ...] | None, asked: float, answered: float) -> bool:
        """Returns whether "shards enable" has run on the shard."""
        found = row[0].removesuffix(UPGRADE_NOTICE) if row else "no shard of a grid"
        if row is None or found != self.shard:
            raise WrongShard(
                f"the hosts of {self.shard} lead to {found}; correct shards.{self.shard}.hosts or database.name in"
                " throughline.yaml"
            )
        self.clock.set(row[1], asked, answered)
        return bool(found != row[0])


def _tls(settings: Settings, host: Host) -> dict[str, str]:
    """Where its file does not say, a secure grid verifies a server beyond loopback. That goes by the host's spelling, as in Java."""
    if settings.tls != UNSTATED_TLS:
        return {"sslmode": settings.tls, **({"sslrootcert": settings.root_certificate} if settings.root_certificate else {})}
    if re.fullmatch(r"(?i)localhost|127(\.[0-9]{1,3}){3}|::1|(0:){7}1", host.name):
        return {"sslmode": "prefer"}
    return {"sslmode": "verify-full", "sslrootcert": settings.root_certificate or system_roots()}


def conninfo(settings: Settings, host: Host) -> str:
    """For one connection, because it holds the password as it is now."""
    parameters: dict[str, Any] = {
        "host": host.name,
        "port": host.port,
        "dbname": settings.database,
        "user": settings.user,
        "password": settings.password.current(),
        "target_session_attrs": "any",
        "application_name": "throughline resilient client",
        **_tls(settings, host),
        # Passing libpq's default would override a stricter PGCHANNELBINDING.
        **({} if settings.channel_binding == "prefer" else {"channel_binding": settings.channel_binding}),
        "client_encoding": "UTF8",
        "connect_timeout": round(settings.connect_timeout),
        "keepalives": 1,
        "keepalives_idle": max(1, round(settings.socket_timeout)),
        "keepalives_interval": 1,
        "keepalives_count": 3,
        "tcp_user_timeout": round(settings.socket_timeout * 1000),
    }
    return make_conninfo("", **parameters)
