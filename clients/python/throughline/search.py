"""Finds the host of a shard that gives a connection, without letting any host wait for another."""

import threading
import time
from collections.abc import Callable, Sequence

import psycopg

from throughline.settings import Host

_ROUND_SECONDS = 0.5


class Search[C: psycopg.Connection[tuple[object, ...]]]:
    """One search. psycopg would try the hosts in turn, and spend a connect-timeout on each silent one for every connection.

    The likely host is asked first, and on a healthy shard no other. If it fails, or has not answered after half a second,
    all other hosts are asked, each on a thread of its own. While a silent host is still awaited, those that have answered
    are asked again every half second, because one of them is about to be promoted. The search ends with the first
    connection, or when every host has failed once. A connection that arrives after the end is closed.
    """

    def __init__(self, hosts: Sequence[Host], connect: Callable[[Host], C]):
        self._hosts = hosts
        self._connect = connect
        self._changed = threading.Condition()
        self._awaited: set[Host] = set()
        self._failures: dict[Host, Exception] = {}
        self._found: tuple[Host, C] | None = None
        self._ended = False

    def run(self, likely: Host) -> tuple[Host, C]:
        """Raises psycopg.OperationalError with what each host answered."""
        with self._changed:
            try:
                self._ask([likely])
                next_round = time.monotonic() + _ROUND_SECONDS
                while self._found is None:
                    if all(host in self._failures for host in self._hosts):
                        raise psycopg.OperationalError(self._answers())
                    if time.monotonic() >= next_round:
                        self._ask(self._hosts)
                        next_round = time.monotonic() + _ROUND_SECONDS
                    elif self._failures:
                        self._ask([host for host in self._hosts if host not in self._failures])
                    self._changed.wait(next_round - time.monotonic())
                return self._found
            finally:
                self._ended = True

    @property
    def failures(self) -> dict[Host, Exception]:
        with self._changed:
            return dict(self._failures)

    def _answers(self) -> str:
        return "; ".join(f"{host}: {' '.join(str(self._failures[host]).split())}" for host in self._hosts)

    def _ask(self, hosts: Sequence[Host]) -> None:
        for host in hosts:
            if host not in self._awaited:
                self._awaited.add(host)
                threading.Thread(target=self._try, args=(host,), name="throughline-connect", daemon=True).start()

    def _try(self, host: Host) -> None:
        try:
            connection = self._connect(host)
        except Exception as failure:  # noqa: BLE001 - Without an answer from this thread the search would never end.
            with self._changed:
                self._awaited.remove(host)
                self._failures[host] = failure
                self._changed.notify()
            return
        with self._changed:
            if self._found is None and not self._ended:
                self._found = host, connection
                self._changed.notify()
                return
        connection.close()
