"""Asks the other hosts of a shard for their timeline, so that a former primary is known as one."""

import threading
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import psycopg

from throughline.settings import Host

_FRESH_SECONDS = 1
_PATIENCE_SECONDS = 2
# A host that fails only after this long has run into a timeout.
_SILENT_SECONDS = 1


class History(NamedTuple):
    """The answer to statements.HISTORY.

    Attributes:
        cluster: PostgreSQL's system identifier. The timelines of different clusters cannot be compared.
        timeline: on a standby, it can be too low, but never too high.
        replicates: whether a primary has a standby, or a standby receives WAL.
        follows: the timeline that a standby receives, or 0 if it receives none or the role may not see that.
        standby: whether the host is in recovery.
    """

    cluster: int
    timeline: int
    replicates: bool
    follows: int
    standby: bool = False

    def successor_among(self, others: Mapping[Host, History], undone: int) -> Host | None:
        """Returns a host whose history shows that this primary was replaced.

        A higher timeline shows that, unless this primary has a standby and nothing replicates the higher one. That is a standby that
        was promoted by mistake, or a server that a restore has left behind.

        Args:
            others: the answers of the other hosts.
            undone: the highest timeline that a restore of this primary is known to have undone, or 0.
        """
        newer = [host for host, other in others.items() if other.cluster == self.cluster and self._is_behind(other, undone)]
        if self.replicates and not any(others[host].replicates for host in newer):
            return None
        return max(newer, key=lambda host: others[host].timeline, default=None)

    def _is_behind(self, other: History, undone: int) -> bool:
        # A standby that has not heard of the last promotion gives its own timeline the same number. Of two such primaries, only the one
        # with a standby can commit.
        if other.timeline == self.timeline:
            return not self.replicates and other.replicates and not other.standby and undone <= self.timeline
        return other.timeline > max(self.timeline, undone)

    def leads_most_of(self, hosts: int, others: Iterable[History]) -> bool:
        """Whether this primary and the standbys on its timeline are most of the hosts, so that the others need not be awaited."""
        followers = sum(other.cluster == self.cluster and other.follows == self.timeline for other in others)
        return self.replicates and 2 * (followers + 1) > hosts


@dataclass
class _Question:
    silent: bool
    asked: float = field(default_factory=time.monotonic)
    closed: float | None = None
    answer: History | None = None


class Survey:
    """Each host is asked on a thread of its own. Thread-safe.

    An answer serves for a second, so the connections that fill a pool share it. A host is awaited for at most two seconds, and not at
    all once most hosts have confirmed the primary. A host that was silent the last time is asked again, but not awaited. Its answer
    counts as soon as it comes.
    """

    def __init__(self, hosts: Sequence[Host]):
        self._hosts = hosts
        self._changed = threading.Condition()
        self._questions: dict[Host, _Question] = {}

    def beside(self, primary: Host, history: History, replaced: Host | None, read: Callable[[Host], History | None]) -> dict[Host, History]:
        """Returns the histories of the other hosts that have told theirs. A failover does not wait for the host that was replaced."""
        with self._changed:
            asked = {host: self._ask(host, read) for host in self._hosts if host != primary}
            if replaced is not None and replaced in asked and asked[replaced].closed is None:
                asked[replaced].silent = True
            while True:
                answers = {host: question.answer for host, question in asked.items() if question.answer is not None}
                awaited = [question for question in asked.values() if question.closed is None and not question.silent]
                wait = max((question.asked + _PATIENCE_SECONDS - time.monotonic() for question in awaited), default=0)
                if wait <= 0 or history.leads_most_of(len(self._hosts), answers.values()):
                    return answers
                self._changed.wait(wait)

    def _ask(self, host: Host, read: Callable[[Host], History | None]) -> _Question:
        last = self._questions.get(host)
        if last is not None and (last.closed is None or time.monotonic() - last.closed < _FRESH_SECONDS):
            return last
        question = self._questions[host] = _Question(silent=last is not None and last.silent)
        threading.Thread(target=self._answer, args=(host, question, read), name="throughline-connect", daemon=True).start()
        return question

    def _answer(self, host: Host, question: _Question, read: Callable[[Host], History | None]) -> None:
        answer = None
        try:
            answer = read(host)
        except psycopg.Error:
            pass  # A host that cannot be asked says nothing against the primary.
        finally:
            with self._changed:
                question.closed = time.monotonic()
                question.answer = answer
                question.silent = answer is None and question.closed - question.asked >= _SILENT_SECONDS
                self._changed.notify_all()
