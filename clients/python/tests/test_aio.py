"""The asyncio form beside other tasks of its loop."""

import asyncio
import threading
import weakref
from concurrent.futures import Future
from typing import Any

import pytest
from patience import PATIENCE
from throughline import ResilientGrid
from throughline.futures import succeeded
from throughline.wakeups import Wakeups

pytestmark = pytest.mark.gate


@pytest.mark.parametrize("name, many", [("put_all", {}), ("put_each", {}), ("get_all", []), ("get_each", [])])
def test_other_tasks_go_on_while_many_operations_begin(resilient: ResilientGrid, monkeypatch: pytest.MonkeyPatch, name: str, many: Any):
    other_went_on = threading.Event()
    monkeypatch.setattr("throughline.map_operations.side_by_side", lambda *_: succeeded(other_went_on.wait(PATIENCE)))

    async def other() -> None:
        other_went_on.set()

    async def both() -> Any:
        return (await asyncio.gather(getattr(resilient.async_map("kv"), name)(many), other()))[0]

    assert asyncio.run(both())


def waiter_of(wakeups: Wakeups, operation: Future[str]) -> asyncio.Future[str]:
    waiter = asyncio.get_running_loop().create_future()
    wakeups.pass_on(operation, waiter)
    return waiter


def test_operations_that_end_together_wake_the_loop_once_and_are_not_kept(monkeypatch: pytest.MonkeyPatch):
    async def wait() -> None:
        loop, wakeups, wakes = asyncio.get_running_loop(), Wakeups(), []
        monkeypatch.setattr(loop, "_write_to_self", lambda: wakes.append(True))
        operations: list[Future[str]] = [Future() for _ in range(3)]
        cancelled, failed, done = (waiter_of(wakeups, operation) for operation in operations)
        cancelled.cancel()
        operations[0].set_result("nobody waits")
        operations[1].set_exception(ValueError("no"))
        operations[2].set_result("yes")
        last = weakref.ref(operations.pop())
        assert (len(wakes), last()) == (1, None)
        monkeypatch.undo()
        assert await done == "yes"
        assert str(failed.exception()) == "no"

    asyncio.run(wait())


def test_an_operation_may_end_after_its_loop_and_the_next_loop_is_woken(caplog: pytest.LogCaptureFixture):
    wakeups, operation = Wakeups(), Future()

    async def wait(seconds: float) -> str:
        return await asyncio.wait_for(waiter_of(wakeups, operation), seconds)

    with pytest.raises(TimeoutError):
        asyncio.run(wait(0))
    operation.set_result("late")
    assert asyncio.run(wait(60)) == "late"
    assert not [record for record in caplog.records if record.name == "concurrent.futures"]
