"""A signal handler raises an exception at seeded, random moments of each kind of call, as a task queue's time limit does."""

import asyncio
import importlib
import random
import signal
import sqlite3
import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace

import pytest
import throughline
from conftest import fresh_key
from hazelcast import HazelcastClient
from patience import PATIENCE

ROUNDS = 300


class TimeLimit(TimeoutError):
    """It is an OSError, which the client and Hazelcast retry where they can see it."""


@contextmanager
def time_limit(seconds: float) -> Iterator[list[bool]]:
    """The list gets an element when the limit strikes."""
    struck: list[bool] = []

    def strike(*_: object) -> None:
        struck.append(True)
        raise TimeLimit

    before = signal.signal(signal.SIGALRM, strike)
    try:
        signal.setitimer(signal.ITIMER_REAL, seconds)
        yield struck
    finally:
        try:
            signal.setitimer(signal.ITIMER_REAL, 0)
        finally:
            signal.signal(signal.SIGALRM, before)


def interrupt_often(call: Callable[[], object], check: Callable[[int], None]) -> None:
    chance, struck, armed = random.Random(102), [], []

    def strike(_: int, frame) -> None:
        # Python drops an exception of a weak reference's callback, whoever has made it.
        if armed and "weakref" not in frame.f_code.co_filename:
            struck.append(True)
            raise TimeLimit

    for number in range(ROUNDS):
        signal.signal(signal.SIGALRM, strike)
        struck.clear()
        with suppress(TimeLimit):
            try:
                armed.append(True)
                signal.setitimer(signal.ITIMER_REAL, 10 ** chance.uniform(-5.5, -2))
                call()
                assert not struck, "the call has swallowed the exception"
            finally:
                armed.clear()
        signal.setitimer(signal.ITIMER_REAL, 0)
        with time_limit(PATIENCE):
            check(number)


@pytest.mark.parametrize(
    "call",
    [
        lambda kv, key: kv.put(key, "a"),
        lambda kv, key: [kv.get(key), kv.remove(key), kv.put_if_absent(key, "a")],
        lambda kv, key: [kv.put_all({key: "a", key + "b": "b"}), kv.get_all([key, key + "b"])],
    ],
    ids=["put", "direct", "many"],
)
def test_a_map_works_after_each_interrupted_call(patient_grid: throughline.ResilientGrid, key: str, call):
    kv = patient_grid.map("kv")

    def check(number: int) -> None:
        kv.put(key, str(number))
        assert kv.get(key).value == str(number)

    interrupt_often(lambda: call(kv, key), check)


class Query:
    """As a lazy query does, it reads from its thread's connection when it is pickled."""

    def __init__(self, meanwhile: Callable[[], object] = lambda: None):
        self.connection, self.meanwhile = sqlite3.connect(":memory:"), meanwhile

    def __reduce__(self):
        with closing(self.connection):
            self.meanwhile()
            return str, self.connection.execute("SELECT 'row'").fetchone()


@pytest.mark.parametrize(
    "write",
    [
        lambda grid, key: grid.map("objects").put(key, Query()),
        lambda grid, key: grid.map("objects").put_if_absent(key, Query()),
        lambda grid, key: grid.map("objects").put_each({key: Query(), key + "bad": lambda: None}),
        lambda grid, key: asyncio.run(grid.async_map("objects").put(key, Query())),
    ],
    ids=["put", "decision", "many", "asyncio"],
)
def test_a_value_is_serialized_on_the_callers_thread(patient_grid: throughline.ResilientGrid, key: str, write):
    write(patient_grid, key)
    assert patient_grid.map("objects").get(key).value == "row"


def test_a_signal_in_a_serializer_reaches_the_caller_and_a_failure_is_a_refusal(patient_grid: throughline.ResilientGrid, key: str):
    objects = patient_grid.map("objects")
    try:
        with time_limit(PATIENCE):
            objects.put(key, Query(lambda: signal.raise_signal(signal.SIGALRM)))
    except TimeLimit:
        with pytest.raises(throughline.RefusedError, match="VALUE_TYPE.*ZeroDivisionError"):
            objects.put(key, Query(lambda: 1 / 0))
    else:
        pytest.fail("The call has swallowed the exception.")
    assert not objects.get(key)


def test_a_map_of_objects_works_after_each_interrupted_call(patient_grid: throughline.ResilientGrid, key: str):
    objects = patient_grid.map("objects")

    def check(number: int) -> None:
        objects.put(key, {"number": number})
        assert objects.get(key).value == {"number": number}

    interrupt_often(lambda: objects.put(key, SimpleNamespace(numbers=list(range(50)))), check)


def test_a_later_event_loop_works_after_an_interrupted_task(patient_grid: throughline.ResilientGrid, key: str):
    kv, later = patient_grid.async_map("kv"), asyncio.new_event_loop()
    loop, calls = asyncio.new_event_loop(), [kv.put(key, "a")]

    def first_step() -> None:
        """This is all of a call that runs on the loop's thread, apart from asyncio's own code."""
        asyncio._set_running_loop(loop)
        calls[-1].send(None)

    def check(number: int) -> None:
        asyncio._set_running_loop(None)
        calls.pop().close()
        calls.append(kv.put(key, "a"))
        later.run_until_complete(kv.put(key, str(number)))
        assert later.run_until_complete(kv.get(key)).value == str(number)

    try:
        interrupt_often(first_step, check)
    finally:
        asyncio._set_running_loop(None)
        calls.pop().close()
        loop.close()
        later.close()


def test_locks_and_counters_work_after_each_interrupted_call(client: HazelcastClient):
    name = fresh_key()
    with throughline.LocksAndCounters(client) as ours, throughline.LocksAndCounters(client) as theirs:
        lock, numbers = ours.get_lock(name), []

        def call() -> None:
            ours.get_lock(name).lock()
            lock.unlock()
            numbers.append(ours.get_atomic_long(name).increment_and_get())

        def check(_: int) -> None:
            # The exception may have come between the two calls.
            if lock.is_locked_by_current_thread():
                lock.unlock()
            with theirs.get_lock(name):
                numbers.append(ours.get_atomic_long(name).increment_and_get())

        interrupt_often(call, check)
        assert numbers == sorted(set(numbers))


def test_a_write_of_the_main_thread_passes_that_threads_own_key_lock(patient_grid: throughline.ResilientGrid, key: str):
    stock = patient_grid.hazelcast.get_map("kv").blocking()
    stock.lock(key)
    try:
        assert patient_grid.map("kv").put(key, "a") is throughline.ServedBy.CACHE
    finally:
        stock.unlock(key)


@pytest.mark.parametrize(
    "call",
    [
        "grid.map('objects').put(key, Plan('basic'))",
        "grid.map('objects').put_all({key: Plan('basic')})",
        "grid.map('objects').get_all([Plan(key)]), grid.map('objects').put(key, Plan('basic'))",
        "asyncio.run(grid.async_map('objects').put(key, Plan('basic')))",
    ],
    ids=["put", "many", "key", "asyncio"],
)
def test_a_module_stores_an_object_of_its_own_class_while_it_is_imported(
    patient_grid: throughline.ResilientGrid, key: str, call: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """Servers import their application, and pickle on another thread would wait for the end of that import."""
    program = f"import asyncio, collections\nfrom given import grid, key\nPlan = collections.namedtuple('Plan', 'name')\n{call}"
    (tmp_path / "seeding.py").write_text(program)
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setitem(sys.modules, "given", SimpleNamespace(grid=patient_grid, key=key))
    try:
        with time_limit(PATIENCE):
            importlib.import_module("seeding")
        assert patient_grid.map("objects").get(key).value.name == "basic"
    finally:
        sys.modules.pop("seeding", None)
