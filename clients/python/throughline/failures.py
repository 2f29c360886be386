"""What a failure says about the row that was sent, and what is said to the caller when it can't be helped."""

import time
from dataclasses import replace
from enum import Enum, auto

import psycopg
from psycopg.pq import TransactionStatus

from throughline.commit_guard import Obstacle
from throughline.copies import Copies
from throughline.errors import RefusedError, UnknownOutcomeError
from throughline.lock_holders import LockHolders
from throughline.operation import Operation
from throughline.own_rights import Denial

_CONNECTION_LOST = frozenset({"57P01", "57P02", "57P05", "40003"})

# read-only (a standby), transaction rollback, out of resources, lock not available, operator, system error
_PASSING_CLASSES = frozenset({"25", "40", "53", "55", "57", "58"})

# They end the connection. A server that can't write its WAL says so with an ordinary state (53100, 58030, 42501 on a disk that
# has become read-only), and crashes: by then the commit record may be on the disk.
_LAST_WORDS = frozenset({"FATAL", "PANIC"})


class FailureKind(Enum):
    """By SQLState (PostgreSQL, appendix A): one that the server sent means that the transaction is aborted; a lost
    connection means nothing."""

    ROW = auto()
    """The row or the table is at fault; nothing was stored."""
    NOT_STORED = auto()
    """Nothing was stored, and the same may succeed later."""
    MAYBE_STORED = auto()
    """The answer is lost."""

    @staticmethod
    def of(failure: psycopg.Error) -> FailureKind:
        """Of a statement, or of several that end with their COMMIT."""
        state = failure.sqlstate
        if state is None or state.startswith(("08", "XX")) or state in _CONNECTION_LOST:
            # A trigger can raise these states on a healthy connection, and extensions report bad input as XX000.
            answered = failure.diag.severity_nonlocalized == "ERROR"
            return FailureKind.NOT_STORED if answered else FailureKind.MAYBE_STORED
        if failure.diag.severity_nonlocalized in _LAST_WORDS:
            return FailureKind.MAYBE_STORED
        return FailureKind.NOT_STORED if state[:2] in _PASSING_CLASSES else FailureKind.ROW

    @staticmethod
    def of_write(failure: psycopg.Error, transaction: TransactionStatus) -> FailureKind:
        """Of a transaction that was sent together with its COMMIT and a statement behind that.

        The SQLSTATE doesn't say which statement failed, and the one behind the COMMIT can fail with any state. The only proof
        that nothing was stored is a transaction that the server still holds open as failed.
        """
        return FailureKind.of(failure) if transaction == TransactionStatus.INERROR else FailureKind.MAYBE_STORED


def is_of_read_only_server(failure: psycopg.Error) -> bool:
    """Tells whether the server takes no writes at all. It says so before any trigger runs."""
    return failure.sqlstate == "25006" and failure.diag.context is None


def is_not_served(failure: psycopg.Error) -> bool:
    """Tells whether the shard has rejected a partition that it does not serve."""
    return failure.sqlstate == "55TL1"


def is_wait_for_switch(failure: psycopg.Error) -> bool:
    """Tells whether a write has given up its wait for a change of the routes. No row is locked then."""
    return isinstance(failure, psycopg.errors.LockNotAvailable) and "hold_partition" in (failure.diag.context or "")


class RunAgain(Exception):
    """It does not end an operation, but tells its lane to run it again on other threads."""


class RowLocked(RunAgain):
    """A write has met a locked row, or a read a locked table, and others wait behind it. Nothing of it was stored: it is to be
    run again where it may wait."""


# Of the time that an operation may take, a locked row is waited for so many times less long, as members do.
_LOCK_SHARE = 3

# The first errors may be a deadlock or an administrator's cancel.
_MOST_ERRORS = 3


class Patience:
    """How long one operation may take at its shard, from when it began to wait for a connection.

    Attributes:
        others_wait: behind it, so that it must not wait for a locked row.
        set_aside: its batch has failed, so it may be the write that is slow.
        met_lock_without_holder: it has met a lock whose holder was not to be found.
        duplicate: the unique violation that it has met.
        refusal: PostgreSQL's error for its row. All that is left to do then is to seal out its earlier copies.
        handed_over: what was sent so far, while a write changes lanes.
    """

    def __init__(self, operation: Operation, seconds: float):
        self.operation = operation
        self._seconds = seconds
        self._until = time.monotonic() + seconds
        self._last: psycopg.Error | None = None
        self._locked_since = 0.0
        self._errors = 0
        self.others_wait = False
        self.set_aside = False
        self.met_lock_without_holder = False
        self.duplicate: psycopg.Error | None = None
        self.refusal: psycopg.Error | None = None
        self.handed_over: Copies | None = None

    def move_to(self, shard: str) -> None:
        self.operation = replace(self.operation, shard=shard)

    def note(self, failure: psycopg.Error | None) -> None:
        was_locked = isinstance(self._last, psycopg.errors.LockNotAvailable) and not is_wait_for_switch(self._last)
        if isinstance(failure, psycopg.errors.LockNotAvailable) and not was_locked:
            self._locked_since = time.monotonic()
        self._last = failure or self._last

    @property
    def locked_for(self) -> float:
        """Seconds for which it has met nothing but a locked row."""
        return time.monotonic() - self._locked_since

    @property
    def is_locked_for_too_long(self) -> bool:
        return self.locked_for > self._seconds / _LOCK_SHARE

    def keeps_failing(self, failure: psycopg.Error, kind: FailureKind) -> bool:
        """Counts an error whose SQLSTATE says that it will pass. A trigger can raise any state, so one that stays is a refusal."""
        waits = isinstance(failure, psycopg.errors.LockNotAvailable) or is_of_read_only_server(failure)
        if waits or kind is not FailureKind.NOT_STORED:
            return False
        self._errors += 1
        return self._errors >= _MOST_ERRORS

    def is_over(self) -> bool:
        return time.monotonic() >= self._until

    def meet_read_only(self, seconds: float, may_be_stored: bool) -> None:
        """Raises the write's error if the primary has been read-only for too long to be in a planned switchover."""
        what = "the shard's primary is read-only (default_transaction_read_only)"
        if seconds >= self._seconds:
            way_out = "Switch that setting off. If a provider has set it, the server's disk is probably full."
            raise self._failed(may_be_stored, "SHARD_UNAVAILABLE", what, way_out)
        self.note(psycopg.errors.ReadOnlySqlTransaction(what))

    def timed_out(self, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        if of_row := self.refusal or self.duplicate:
            # The shard has failed only after it refused the row, so that refusal remains the reason.
            return self.refused_by_database(of_row, may_be_stored)
        if self._last and (is_not_served(self._last) or is_wait_for_switch(self._last)):
            return self._failed(
                may_be_stored,
                "WRITE_TIMEOUT" if may_be_stored else "SHARD_UNAVAILABLE",
                f"a move between shards has kept its partition out of service for {self._seconds * 1000:.0f} ms (fallback.direct-timeout)",
                "Look at './grid shards', and try again when the move has ended.",
            )
        last = f"; the last failure: {_first_line(self._last)}" if self._last else ""
        return self._failed(
            may_be_stored,
            "WRITE_TIMEOUT" if may_be_stored else "SHARD_UNAVAILABLE",
            f"the shard did not answer within {self._seconds * 1000:.0f} ms (fallback.direct-timeout){last}",
            "Try again when the shard has a primary and a quorum.",
        )

    def refused_by_database(
        self, failure: psycopg.Error, may_be_stored: bool
    ) -> RefusedError | UnknownOutcomeError:
        return self._failed(
            may_be_stored,
            "EXPIRY_UNSUPPORTED" if failure.sqlstate == _NO_EXPIRY_YET else "DATABASE_REFUSED",
            f"PostgreSQL refused it with SQLState {failure.sqlstate}: {_first_line(failure)}",
            _way_out_of_refusal(str(failure.sqlstate)),
        )

    def denied(self, denial: Denial, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        return self._failed(may_be_stored, "ACCESS_DENIED", *denial)

    def too_slow(self, failure: psycopg.Error, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        return self._failed(
            may_be_stored,
            "DATABASE_REFUSED",
            f"PostgreSQL needs more time for this row than connections.socket-timeout allows: {_first_line(failure)}",
            "Sending it again will not help, unless the server was overloaded."
            " Speed up the trigger, cascade or view, use SQL for this row, or raise the timeouts.",
        )

    def locked(self, holders: LockHolders, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        waited = f"this write has waited for {self.locked_for * 1000:.0f} ms"
        return self._failed(may_be_stored, "ROW_LOCKED", f"{holders.story}; {waited}", holders.way_out)

    def overloaded(self, what: str, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        return self._failed(may_be_stored, "OVERLOADED", what, "Slow down and try again.")

    def ahead(self, millis: int, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        return self._failed(
            may_be_stored,
            "CLOCK_SKEW",
            f"its deadline is {millis} ms ahead of the shard's clock, more than attempts.max-clock-skew",
            "Correct the clocks of the client's and the shard's machines.",
        )

    def forgotten(self) -> UnknownOutcomeError:
        return self.operation.unknown(
            "ATTEMPT_REPEATED",
            "an earlier try got no answer, and the row has taken more operations since than it remembers",
            "Read the key to see.",
        )

    def not_replicated(self, obstacle: Obstacle, may_be_stored: bool) -> RefusedError | UnknownOutcomeError:
        return self._failed(may_be_stored, "NOT_REPLICATED", *obstacle.value)

    def left_to_members(self) -> RefusedError:
        return self.operation.refused("MAP_INTERCEPTED", "the map has an interceptor, which only members can run", "Use a member.")

    def altered(self) -> UnknownOutcomeError:
        return self.operation.unknown(
            "WRITE_ALTERED",
            "its row does not hold what was written, and its table has a trigger or a rule that can skip or change a write",
            "Read the key to see what is stored. Drop the trigger or rule, or make it raise an error instead.",
        )

    def on_one_machine(self) -> UnknownOutcomeError:
        return self.operation.unknown(
            "NOT_REPLICATED",
            "it was committed on the primary, and no standby has confirmed it",
            "Put it again when the shard's synchronous replication is back.",
        )

    def _failed(
        self, may_be_stored: bool, code: str, what: str, way_out: str
    ) -> RefusedError | UnknownOutcomeError:
        if may_be_stored:
            return self.operation.unknown(code, f"{what}; an earlier try got no answer", way_out)
        return self.operation.refused(code, what, way_out)


# sql/expiry/wait_for_members.sql raises it.
_NO_EXPIRY_YET = "TL004"


def _way_out_of_refusal(state: str) -> str:
    if state == _NO_EXPIRY_YET:
        return "Restart those members with that setting, or leave the lifetime out until then."
    if state == "TL001":  # The partition is missing since a restore, and the shard's message names the way out.
        return "Try again after that."
    if state.startswith(("53", "58")):
        return "Check the server's disk, memory and log, and the table's triggers."
    return "Correct the row, the table or the role's rights."


def _first_line(failure: psycopg.Error | None) -> str:
    return str(failure).strip().split("\n", 1)[0]
