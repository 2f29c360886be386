"""Many futures as one."""

import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from types import SimpleNamespace
from typing import Any

import pytest
import throughline
from throughline.futures import failed
from throughline.operation import Operation, Verb
from throughline.side_by_side import Call, Pace, all_written, answers, outcomes, side_by_side

from patience import PATIENCE

PACE = Pace(at_once=64, patience=60)


def calls(of: dict[Any, Callable[[], Future[int]]], shard: str = "shard-1") -> dict[Any, Call[int]]:
    return {key: Call(Operation(Verb.PUT, "kv", str(key), 7, shard), begin) for key, begin in of.items()}


def ended(result: int) -> Future[int]:
    future: Future[int] = Future()
    future.set_result(result)
    return future


def test_the_results_come_in_the_order_of_the_calls():
    with ThreadPoolExecutor(8) as threads:
        all = side_by_side(
            calls({key: lambda key=key: threads.submit(lambda: -key) for key in range(1000)}), PACE, answers
        )
        assert list(all.result(PATIENCE).items()) == [(key, -key) for key in range(1000)]


def test_writes_are_refused_only_if_none_is_stored():
    refused = failed(throughline.RefusedError("ROW_LOCKED", "It is locked. Nothing was stored."))
    unknown = failed(throughline.UnknownOutcomeError("WRITE_TIMEOUT", "No answer came."))
    assert all_written({"a": ended(1), "b": ended(2)}) == {"a": 1, "b": 2}
    with pytest.raises(throughline.RefusedError):
        all_written({"a": refused, "b": refused})
    with pytest.raises(throughline.UnknownOutcomeError, match=r"INCOMPLETE.*Stored: 'b'. Not stored: 'a'.*locked.$"):
        all_written({"a": refused, "b": ended(1)})
    with pytest.raises(throughline.UnknownOutcomeError, match=r"WRITE_TIMEOUT.*Stored: none.*Unknown: 'b'"):
        all_written({"a": refused, "b": unknown})


def test_calls_that_end_at_once_do_not_pile_up():
    many = calls({key: lambda key=key: ended(key) for key in range(20_000)})
    assert len(side_by_side(many, PACE, answers).result(0)) == 20_000


def test_the_first_error_is_raised_when_all_have_ended():
    later: list[Future[int]] = [Future(), Future()]

    def refused() -> Future[int]:
        raise ValueError("first")

    all = side_by_side(calls({"a": lambda: later[0], "b": refused, "c": lambda: later[1]}), PACE, answers)
    later[1].set_exception(ValueError("second"))
    assert not all.done()
    later[0].set_result(1)
    with pytest.raises(ValueError, match="first"):
        all.result(0)


def test_only_so_many_are_under_way():
    lock, under_way, most = threading.Lock(), 0, 0

    def call() -> Future[int]:
        nonlocal under_way, most
        with lock:
            under_way += 1
            most = max(most, under_way)
        return threads.submit(end)

    def end() -> int:
        nonlocal under_way
        with lock:
            under_way -= 1
        return 0

    with ThreadPoolExecutor(2) as threads:
        side_by_side(calls({key: call for key in range(2000)}), PACE, answers).result(PATIENCE)
    assert 2 <= most <= 64


def test_a_shard_that_hangs_holds_up_no_other_and_gets_no_more(monkeypatch: pytest.MonkeyPatch):
    now = 0.0
    monkeypatch.setattr("throughline.side_by_side.time", SimpleNamespace(monotonic=lambda: now))
    hanging: list[Future[int]] = []

    def hang() -> Future[int]:
        hanging.append(Future())
        return hanging[-1]

    sick, healthy = calls(dict.fromkeys(range(10), hang)), calls(dict.fromkeys(range(10, 20), lambda: ended(1)), "shard-2")
    all = side_by_side({**sick, **healthy}, Pace(at_once=2, patience=15), outcomes)
    assert len(hanging) == 2
    now = 15.0
    for future in list(hanging):
        future.set_exception(throughline.UnknownOutcomeError("WRITE_TIMEOUT", "no answer"))

    assert len(hanging) == 2
    found = all.result(0)
    assert list(found) == list(range(20))
    codes = [outcome.error.code if outcome.error else None for outcome in found.values()]
    assert codes == ["WRITE_TIMEOUT"] * 2 + ["SHARD_UNAVAILABLE"] * 8 + [None] * 10
    assert "put of key '2' in map 'kv' (partition 7, shard-1): not sent" in str(found[2].error)


def test_an_error_that_is_a_fault_is_no_outcome():
    with pytest.raises(ValueError):
        side_by_side(calls({1: lambda: failed(ValueError())}), PACE, outcomes).result(0)
