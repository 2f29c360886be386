"""What a failure says about the row that was sent."""

from types import SimpleNamespace

import psycopg
import pytest
from psycopg.pq import TransactionStatus
from throughline.failures import FailureKind
from throughline.silence import SocketTimeout

KINDS = {
    "23505": FailureKind.ROW,
    "42501": FailureKind.ROW,
    "42P01": FailureKind.ROW,
    "25006": FailureKind.NOT_STORED,
    "40P01": FailureKind.NOT_STORED,
    "53300": FailureKind.NOT_STORED,
    "57014": FailureKind.NOT_STORED,
    "40003": FailureKind.MAYBE_STORED,
    "57P01": FailureKind.MAYBE_STORED,
    "08006": FailureKind.MAYBE_STORED,
    "XX000": FailureKind.MAYBE_STORED,
}


@pytest.mark.parametrize("state, kind", KINDS.items(), ids=KINDS)
def test_a_state_tells_whether_anything_is_stored(state: str, kind: FailureKind):
    failure = psycopg.Error()
    failure.sqlstate = state
    assert FailureKind.of(failure) is kind


@pytest.mark.parametrize("state", ["53100", "58030", "42501"])
def test_last_words_leave_the_commit_in_doubt(state: str):
    """Of a server that can't write its WAL: it may have written the commit."""

    class Panic(psycopg.Error):
        sqlstate = state
        diag = SimpleNamespace(severity_nonlocalized="PANIC")

    assert FailureKind.of(Panic()) is FailureKind.MAYBE_STORED
    assert FailureKind.of_write(Panic(), TransactionStatus.UNKNOWN) is FailureKind.MAYBE_STORED


@pytest.mark.parametrize(
    "state, transaction, kind",
    [
        ("53100", TransactionStatus.INERROR, FailureKind.NOT_STORED),
        ("53100", TransactionStatus.UNKNOWN, FailureKind.MAYBE_STORED),
        ("57014", TransactionStatus.IDLE, FailureKind.MAYBE_STORED),
        ("42501", TransactionStatus.IDLE, FailureKind.MAYBE_STORED),
        ("40P01", TransactionStatus.IDLE, FailureKind.MAYBE_STORED),
        ("25006", TransactionStatus.INERROR, FailureKind.NOT_STORED),
        ("23514", TransactionStatus.INERROR, FailureKind.ROW),
    ],
)
def test_what_can_fail_behind_a_commit_says_nothing_of_it(
    state: str, transaction: TransactionStatus, kind: FailureKind
):
    failure = psycopg.Error()
    failure.sqlstate = state
    assert FailureKind.of_write(failure, transaction) is kind


def test_without_a_state_the_answer_is_lost():
    assert FailureKind.of(psycopg.OperationalError("server closed the connection")) is FailureKind.MAYBE_STORED
    assert FailureKind.of(SocketTimeout("silent")) is FailureKind.MAYBE_STORED
