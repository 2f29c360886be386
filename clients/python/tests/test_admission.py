"""An event loop's burst waits for its turn, and a backlog that goes on growing is refused."""

import asyncio

import pytest
import throughline
from conftest import Open, fresh_key
from shards import Shards
from test_breaker import Clock
from throughline.admission import Admission, Progress
from throughline.loop_lag import LoopLag


def fall_behind(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Progress, "is_behind", lambda *_: True)
    monkeypatch.setattr(Progress, "holds_calls", lambda *_: True)


def test_calls_are_held_only_until_a_later_one_ends_or_all_have_stalled():
    progress = Progress()
    for number in range(100):
        progress.begun(number / 10_000)
    assert [progress.holds_calls(now) for now in (0.05, 0.2, 1)] == [False, True, False]
    progress.ended(0.009, 0.2)
    assert not progress.holds_calls(0.2)


def test_small_batches_pause_only_while_a_loop_lags():
    clock = Clock()
    lag = LoopLag(clock)
    lag.note(0.001)
    assert (lag.pause_after(2), lag.is_high) == (0, False)
    lag.note(10)
    assert (lag.pause_after(2), lag.pause_after(100), lag.is_high) == (0.2, 0, True)
    clock.seconds += 2
    assert (lag.pause_after(2), lag.is_high) == (0, False)


def test_a_burst_of_thousands_is_not_refused(resilient: throughline.ResilientGrid, shards: Shards):
    kv, keys = resilient.async_map("kv"), [fresh_key() for _ in range(3000)]

    async def burst() -> None:
        await asyncio.gather(*(kv.put(key, "v") for key in keys))

    asyncio.run(burst())
    assert len(shards.values("kv", keys)) == len(keys)


def test_a_standing_backlog_grows_only_by_the_queue_limit(open_resilient: Open, shards: Shards, monkeypatch: pytest.MonkeyPatch):
    kv, keys = open_resilient(fallback={"queue-limit": 30}).async_map("kv"), [fresh_key() for _ in range(33)]

    async def calls() -> None:
        fall_behind(monkeypatch)
        puts = [asyncio.create_task(kv.put(key, "v")) for key in keys[:2]]
        for seconds in (0, 0.6, 0.01):
            await asyncio.sleep(seconds)
        puts += [asyncio.create_task(kv.put(key, "v")) for key in keys[2:]]
        with pytest.raises(throughline.RefusedError, match="OVERLOADED"):
            await asyncio.wait_for(puts.pop(), 30)
        assert (await kv.put_each({keys[-1]: "v"}))[keys[-1]].error.code == "OVERLOADED"
        assert not any(put.done() for put in puts)
        monkeypatch.undo()
        await asyncio.gather(*puts)
        assert (await kv.get(keys[-1])).value is None

    asyncio.run(calls())
    assert set(shards.values("kv", keys)) == set(keys[:-1])


def test_after_a_refusal_the_backlog_shrinks_to_the_queue_limit(monkeypatch: pytest.MonkeyPatch):
    clock = Clock()
    admission = Admission(30, clock)

    def refuses_at(unfinished: int) -> bool:
        admission.unfinished = unfinished
        return admission.refuses()

    async def calls() -> None:
        assert not refuses_at(100)
        admission.add(admission.writes, lambda: None)
        clock.seconds += 1
        await asyncio.sleep(0.01)
        assert [refuses_at(unfinished) for unfinished in (129, 130, 129, 30, 29)] == [False, True, True, True, False]
        admission.begin_all()
        assert not refuses_at(1000)

    fall_behind(monkeypatch)
    asyncio.run(calls())


def test_a_waiting_put_keeps_its_value_and_its_place(resilient: throughline.ResilientGrid, key: str, monkeypatch: pytest.MonkeyPatch):
    async def calls() -> None:
        value = {"state": "as it was put"}
        put = asyncio.create_task(resilient.async_map("objects").put(key, value))
        await asyncio.sleep(0)
        value.clear()
        assert resilient.map("objects").get(key).value == {"state": "as it was put"}
        await put

    fall_behind(monkeypatch)
    asyncio.run(calls())


def test_a_waiting_put_continues_if_its_task_is_cancelled(resilient: throughline.ResilientGrid, key: str, monkeypatch: pytest.MonkeyPatch):
    fall_behind(monkeypatch)
    with pytest.raises(TimeoutError):
        asyncio.run(asyncio.wait_for(resilient.async_map("kv").put(key, "v"), 0.05))
    assert resilient.map("kv").get(key).value == "v"
