"""A task that repeats outlives its failures."""

import time
from queue import SimpleQueue

import pytest
from patience import PATIENCE
from throughline.cutoff import HeldFailures
from throughline.periodic_task import PeriodicTask


def test_failures_are_logged_once_a_minute_with_their_count(caplog: pytest.LogCaptureFixture) -> None:
    now = [0.0]
    task = PeriodicTask("sweeps", clock=lambda: now[0])
    for now[0] in (0, 30, 59, 60):
        with task:
            raise ValueError("a fault")
    assert [record.getMessage() for record in caplog.records if "sweeps" in record.getMessage()] == [
        f"The periodic task that sweeps has failed, and goes on. This is its failure number {number}." for number in (1, 4)
    ]
    assert "ValueError: a fault" in caplog.text


@pytest.mark.parametrize("end", [EOFError, SystemExit])
def test_what_ends_the_task_is_left_to_the_caller(end: type[BaseException]) -> None:
    with pytest.raises(end), PeriodicTask("sweeps", ends_with=(EOFError,)):
        raise end


def test_a_report_that_fails_holds_up_no_later_one() -> None:
    def fail() -> None:
        raise ValueError("a fault")

    failures = HeldFailures()
    reported: SimpleQueue[str] = SimpleQueue()
    failures.report_at(time.monotonic(), fail)
    failures.report_at(time.monotonic(), lambda: reported.put("later"))
    assert reported.get(timeout=PATIENCE) == "later"
