"""A wire to PostgreSQL that can be cut between a commit and its answer."""

import contextlib
import socket
import threading

from patience import PATIENCE
from typing import Self

# The message that ends a round trip in PostgreSQL's protocol.
_SYNC = b"S\0\0\0\4"


class TcpProxy:
    """Listens on loopback."""

    def __init__(self, server: str, ipv6: bool = False, port: int = 0):
        self.lead_to(server)
        self.connections = 0
        self._host = "[::1]" if ipv6 else "127.0.0.1"
        family = socket.AF_INET6 if ipv6 else socket.AF_INET
        self._listener = socket.create_server((self._host.strip("[]"), port), family=family)
        self._lock = threading.Lock()
        self._sockets: set[socket.socket] = set()
        self._lost = threading.Event()
        self._losing: bytes | None = None
        self._holding: bytes | None = None
        self._held: tuple[socket.socket, bytes] | None = None
        self._silences = 0
        self._closed = False
        threading.Thread(target=self._accept, daemon=True).start()

    @property
    def address(self) -> str:
        return f"{self._host}:{self._listener.getsockname()[1]}"

    def lead_to(self, server: str) -> None:
        """New connections go to this server."""
        host, port = server.rsplit(":", 1)
        self._server = (host, int(port))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._closed = True
        # Accepting ends with a call.
        with contextlib.suppress(OSError):
            socket.create_connection(self._listener.getsockname()[:2]).close()
        self._listener.close()
        self._lose()
        if self._held:
            _end(self._held[0])  # Its open transaction would keep its locks.

    def lose_the_answer_to(self, words: bytes) -> threading.Event:
        """To the next commit of what holds these words; set once it is lost. From then on nothing is let through."""
        self._lost.clear()
        self._losing = words
        return self._lost

    def hold_from(self, words: bytes) -> None:
        """Keeps these words and the rest of their transaction. Its client is cut off, while the server's end stays open."""
        self._holding = words

    def deliver(self) -> None:
        """Returns when the server has run what was kept, unless a member has ended that session."""
        server, data = self._held
        with contextlib.suppress(OSError):
            server.sendall(data)
            server.shutdown(socket.SHUT_WR)
        self._held_answers.join(PATIENCE)

    def fall_silent(self) -> None:
        """To whoever is connected, as a machine that has lost its power. Who connects anew is answered."""
        self._silences += 1

    def heal(self) -> None:
        self._losing = None
        self._lost.clear()

    def _lose(self) -> None:
        self._losing = None
        self._lost.set()
        with self._lock:
            for one in self._sockets:
                _end(one)
            self._sockets.clear()

    def _accept(self) -> None:
        while True:
            try:
                client, _ = self._listener.accept()
            except OSError:
                # Closed between two calls.
                return
            if self._closed or self._lost.is_set():
                client.close()
                if self._closed:
                    return
                continue
            server = socket.create_connection(self._server)
            self.connections += 1
            with self._lock:
                self._sockets |= {client, server}
            if self._lost.is_set():
                # The others were cut while this one was being connected.
                _end(client)
                _end(server)
                continue
            pair = _Pair(self, client, server)
            threading.Thread(target=pair.requests, daemon=True).start()
            pair.answering.start()


class _Pair:
    def __init__(self, proxy: TcpProxy, client: socket.socket, server: socket.socket):
        self._proxy = proxy
        self._client = client
        self._server = server
        self._silences = proxy._silences
        self._loses = False
        self.answering = threading.Thread(target=self.answers, daemon=True)

    def requests(self) -> None:
        with contextlib.suppress(OSError):
            while data := self._client.recv(1 << 16):
                if self._proxy._holding and self._proxy._holding in data:
                    self._hold(data)
                    return
                losing = self._proxy._losing
                self._loses = self._loses or (losing is not None and losing in data)
                self._server.sendall(data)
        self._end()

    def _hold(self, data: bytes) -> None:
        start = data.index(self._proxy._holding)
        self._server.sendall(data[:start])
        data = data[start:]
        while not data.endswith(_SYNC) and (more := self._client.recv(1 << 16)):
            data += more
        self._proxy._held, self._proxy._held_answers = (self._server, data), self.answering
        self._proxy._sockets.discard(self._server)
        self._proxy.fall_silent()
        self._proxy._lose()

    def answers(self) -> None:
        with contextlib.suppress(OSError):
            while data := self._server.recv(1 << 16):
                if self._loses and b"COMMIT\0" in data:
                    self._proxy._lose()
                    break
                if self._silences == self._proxy._silences:
                    self._client.sendall(data)
        self._end()

    def _end(self) -> None:
        _end(self._client)
        _end(self._server)


def _end(one: socket.socket) -> None:
    with contextlib.suppress(OSError):
        one.shutdown(socket.SHUT_RDWR)
    one.close()
