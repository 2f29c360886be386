"""Waits for the first member, and says meanwhile whom it waits for and why."""

import logging
import math
import threading
import time
from collections.abc import Callable, Sequence
from typing import Any, Protocol

from hazelcast.client import HazelcastClient
from hazelcast.errors import ClientOfflineError, HazelcastClientNotActiveError

from throughline import main_thread
from throughline.futures import started, succeeded

_log = logging.getLogger("throughline")

_FIRST_REPORT_SECONDS = 3.0
_LONGEST_SILENCE_SECONDS = 30.0
_LOOK_SECONDS = 0.05

# gevent and eventlet replace this function. Neither Hazelcast's client nor this one works if they do so after its import.
_GET_IDENT = threading.get_ident


class _Closable(Protocol):
    def close(self) -> None: ...


def _has_started(client: Any) -> bool:
    try:
        client._connection_manager.check_invocation_allowed()
    except (ClientOfflineError, OSError):
        return False
    return bool(client.cluster_service.get_members())


class MemberWait:
    """One call of connect. Hazelcast's client would try for ever, log only to a silent logger, and swallow a KeyboardInterrupt."""

    def __init__(self, members: Sequence[str], cluster_name: str):
        self._members = members
        self._cluster_name = cluster_name
        self._lock = threading.Lock()
        self._reasons: dict[str, str] = {}
        self._is_asking_members = False
        self._is_abandoned = False
        self._undo: Callable[[], None] | None = None

    def run[G: _Closable](self, open: Callable[[], G], timeout: float | None) -> G:
        """Opens the grid on another thread. If this call ends without it, all that it has opened is closed."""
        if threading.get_ident is not _GET_IDENT:
            raise RuntimeError(
                "gevent or eventlet has patched Python's threads after throughline was imported. Patch them first."
                " With gunicorn's --preload, call gevent.monkey.patch_all() at the top of its configuration file."
            )
        begun, pause = time.monotonic(), _FIRST_REPORT_SECONDS
        end = math.inf if timeout is None else begun + timeout
        try:
            answer = main_thread.aside(lambda: self._open(open))
            while True:
                try:
                    return answer.take(max(0.0, min(pause, end - time.monotonic())))
                except main_thread.NoOutcome:
                    pause = min(2 * pause, _LONGEST_SILENCE_SECONDS)
                if time.monotonic() >= end:
                    raise TimeoutError(f"connect has waited for its timeout of {timeout:g} s {self._for_whom()}")
                main_thread.hand_over(lambda: _log.warning("connect has waited %.0f s %s", time.monotonic() - begun, self._for_whom()))
        except BaseException:
            main_thread.aside(self._abandon)
            raise

    def _open[G: _Closable](self, open: Callable[[], G]) -> G:
        grid = open()
        self._undo_with(grid.close)
        return grid

    def _undo_with(self, undo: Callable[[], None]) -> None:
        with self._lock:
            self._undo = undo
        if self._is_abandoned:
            self._abandon()

    def _abandon(self) -> None:
        with self._lock:
            self._is_abandoned = True
            undo, self._undo = self._undo, None
        if undo:
            undo()

    def _for_whom(self) -> str:
        if not self._is_asking_members:
            return "for the grid's shards. Check that they run, and that throughline.yaml has their addresses."
        reasons = dict(self._reasons) or dict.fromkeys(self._members, "no answer yet")
        listed = "; ".join(f"{address}: {reason}" for address, reason in sorted(reasons.items()))
        return f"for a member of the cluster '{self._cluster_name}' ({listed}). Check that the members run, and their addresses."

    def client(self, **options: Any) -> HazelcastClient:
        """Returns a client that has reached a member."""
        wait = self

        class Client(HazelcastClient):
            def _start(self) -> None:
                wait._watch(self)
                super()._start()  # type: ignore[no-untyped-call]
                del self._connection_manager._connect

        self._is_asking_members = True
        client = Client(cluster_name=self._cluster_name, cluster_members=list(self._members), **options)
        self._is_asking_members = False
        return client

    def until_started(self, client: HazelcastClient) -> None:
        """A client with async_start knows neither members nor partitions at first, and refuses calls. Raises what ends the wait."""
        self._is_asking_members = True
        while client._config.async_start and not _has_started(client):
            if self._is_abandoned or not client.lifecycle_service.is_running():
                raise HazelcastClientNotActiveError(f"The Hazelcast client was shut down while it waited {self._for_whom()}")  # type: ignore[no-untyped-call]
            time.sleep(_LOOK_SECONDS)
        self._is_asking_members = False

    def _watch(self, client: HazelcastClient) -> None:
        """Hazelcast calls its manager's `_connect` for each try of an address, once the client can be shut down (5.7)."""
        manager: Any = client._connection_manager
        connect = manager._connect

        def watched(target: object, begin: Callable[[object], Any]) -> Any:
            self._undo_with(client.shutdown)
            if self._is_abandoned:
                return None
            address = f"{getattr(target, 'host', target)}:{getattr(target, 'port', '')}"
            self._reasons.setdefault(address, "no answer yet")
            tried = started(lambda: succeeded(begin(target).result()))
            if error := tried.exception():
                self._reasons[address] = str(error).partition("\n")[0].rstrip(".") or type(error).__name__
            return connect(target, lambda _: tried)

        manager._connect = watched
