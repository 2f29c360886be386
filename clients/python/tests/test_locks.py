"""Locks and counters on the grid, among Python's callers and against Java's."""

import os
import signal
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from copy import copy
from pathlib import Path
from queue import SimpleQueue
from typing import Any
from unittest.mock import patch

import hazelcast.asyncio
import pytest
from conftest import from_new_thread
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.errors import (
    HazelcastError,
    IllegalMonitorStateError,
    LockAcquireLimitReachedError,
    LockOwnershipLostError,
    TargetDisconnectedError,
)
from hazelcast.proxy.map import BlockingMap
from patience import PATIENCE
from throughline import (
    LocksAndCounters,
    RefusedError,
    ResilientGrid,
    SettingsError,
    UnknownOutcomeError,
)
from throughline.lock_caller import Session
from throughline.lock_format import CALLERS, DECLARATION, MAP, Entry, LockState

pytestmark = pytest.mark.gate

Send = Callable[[], bool]


@pytest.fixture
def ours(client: HazelcastClient) -> Iterator[LocksAndCounters]:
    with LocksAndCounters(client) as locks:
        yield locks


@pytest.fixture
def theirs(client: HazelcastClient) -> Iterator[LocksAndCounters]:
    with LocksAndCounters(client) as locks:
        yield locks


@pytest.fixture
def stored(client: HazelcastClient) -> BlockingMap:
    return client.get_map(MAP).blocking()


def state_of(stored: BlockingMap, name: str) -> LockState:
    return LockState.parse(Entry.parse(stored.get(f"lock:{name}")).state)


def eventually(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.01)


def published(client: HazelcastClient, settings: dict[str, str], clear: bool = False) -> Any:
    """Within this context, the members seem to have these settings.

    The client's own objects would not keep them, because it replaces those each time it asks another member for the cluster view.
    """
    attributes = {f"throughline.locks.{name}": value for name, value in settings.items()}
    members = [copy(member) for member in client.cluster_service.get_members()]
    for member in members:
        member.attributes = attributes if clear else {**member.attributes, **attributes}
    return patch.object(client.cluster_service, "get_members", lambda: members)


def impatient() -> Any:
    return patch("throughline.lock_caller._PATIENCE_SECONDS", 0)


@contextmanager
def next_writes(name: str, *faults: Callable[[Send], bool]) -> Iterator[None]:
    """Each fault stands between one write of the object and the grid."""
    left, replace = list(faults), BlockingMap.replace_if_same

    def faulty(map: BlockingMap, key: str, old: str, new: str) -> bool:
        return left.pop(0)(lambda: replace(map, key, old, new)) if left and name in key else replace(map, key, old, new)

    with patch.object(BlockingMap, "replace_if_same", faulty):
        yield
    assert not left


def lose_answer(send: Send) -> bool:
    send()
    raise TargetDisconnectedError


def lose_request(send: Send) -> bool:
    raise TargetDisconnectedError


def send_twice(send: Send) -> bool:
    send()
    return send()


def refuse(send: Send) -> bool:
    raise HazelcastError("[REFUSED OVERLOADED] Slow down.")


def test_a_counter_has_hazelcasts_calls_and_overflows_as_in_java(ours: LocksAndCounters, key: str):
    counter = ours.get_atomic_long(key)
    assert [counter.get(), counter.increment_and_get(), counter.get_and_increment(), counter.add_and_get(5)] == [0, 1, 1, 7]
    assert [counter.get_and_add(3), counter.decrement_and_get(), counter.get_and_decrement(), counter.get_and_set(4)] == [7, 9, 9, 8]
    assert [counter.compare_and_set(5, 0), counter.compare_and_set(4, 2**63 - 1)] == [False, True]
    assert counter.increment_and_get() == counter.get() == -(2**63)
    counter.destroy()
    assert counter.get() == 0


@pytest.mark.parametrize("value", [1.0, "1", None, True, 2**63])
def test_a_counter_takes_only_integers_of_64_bits(ours: LocksAndCounters, key: str, value: Any):
    counter = ours.get_atomic_long(key)
    for call in (counter.set, counter.add_and_get, lambda update: counter.compare_and_set(0, update)):
        with pytest.raises(RefusedError, match="VALUE_TYPE"):
            call(value)


def test_no_number_is_given_twice(ours: LocksAndCounters, theirs: LocksAndCounters, key: str):
    with ThreadPoolExecutor(8) as threads:
        numbers = threads.map(lambda locks: locks.get_atomic_long(key).get_and_increment(), [ours, theirs] * 50)
    assert sorted(numbers) == list(range(100))


@pytest.mark.parametrize("fault", [lose_answer, lose_request, send_twice, refuse])
def test_a_call_takes_effect_once_despite_faults(ours: LocksAndCounters, key: str, fault: Any):
    counter, lock = ours.get_atomic_long(key), ours.get_lock(key)
    for call, result in ((counter.increment_and_get, 1), (lock.lock, 1), (lock.unlock, None)):
        with next_writes(key, *[fault] * 4):
            assert call() == result
    assert (counter.get(), lock.is_locked()) == (1, False)


@pytest.mark.parametrize("fault, error, value", [(lose_answer, UnknownOutcomeError, 1), (refuse, RefusedError, 0)])
def test_a_call_that_gives_up_says_whether_it_may_count(ours: LocksAndCounters, key: str, fault: Any, error: Any, value: int):
    with impatient(), next_writes(key, fault), pytest.raises(error):
        ours.get_atomic_long(key).increment_and_get()
    assert ours.get_atomic_long(key).get() == value


@pytest.mark.parametrize("redo", [False, True])
def test_a_write_that_the_entry_has_forgotten_is_not_repeated(client: HazelcastClient, key: str, redo: bool):
    def crowd_out(send: Send) -> bool:
        send()
        for _ in range(CALLERS):
            LocksAndCounters(client).get_atomic_long(key).get()
        return send() if redo else lose_request(send)

    with patch.object(client._config, "_redo_operation", redo):
        counter = LocksAndCounters(client).get_atomic_long(key)
    with next_writes(key, crowd_out), pytest.raises(UnknownOutcomeError):
        counter.increment_and_get()
    assert counter.get() == 1


@pytest.mark.parametrize("text", ["", "2 0", "1 x"])
def test_an_unreadable_entry_is_left_alone(ours: LocksAndCounters, stored: BlockingMap, key: str, text: str):
    stored.set(f"counter:{key}", text)
    with pytest.raises(RefusedError, match="ROW_DAMAGED"):
        ours.get_atomic_long(key).set(1)
    assert stored.get(f"counter:{key}") == text


def test_a_lock_is_reentrant_up_to_its_limit(client: HazelcastClient, ours: LocksAndCounters, theirs: LocksAndCounters, key: str):
    lock, other = ours.get_lock(key), theirs.get_lock(key)
    with published(client, {"limit.*": "1", "limit.python-*": "2"}), lock as fence, ours.get_lock(f" {key}@default") as again:
        assert fence == again == 1
        assert lock.try_lock() == other.try_lock(0.01) == 0
        with pytest.raises(LockAcquireLimitReachedError):
            lock.lock()
        assert lock.get_lock_count() == other.get_lock_count() == 2
    assert other.try_lock() == 2


def test_a_later_thread_does_not_inherit_a_lock(ours: LocksAndCounters, key: str):
    lock = ours.get_lock(key)
    assert [from_new_thread(lock.try_lock) for _ in range(5)] == [1, 0, 0, 0, 0]
    with pytest.raises(IllegalMonitorStateError):
        from_new_thread(lock.unlock)
    lock.destroy()
    assert lock.try_lock() == 2


def test_destroy_leaves_a_lock_with_its_holder(ours: LocksAndCounters, theirs: LocksAndCounters, key: str):
    lock = ours.get_lock(key)
    with lock:
        theirs.get_lock(key).destroy()
        from_new_thread(lock.destroy)
        assert theirs.get_lock(key).try_lock() == 0
    lock.lock()
    lock.destroy()
    assert theirs.get_lock(key).try_lock() == 3


def test_threads_that_begin_at_once_share_one_session(ours: LocksAndCounters, key: str):
    locks, barrier = [ours.get_lock(f"{key}-{number}") for number in range(50)], threading.Barrier(50)
    with patch("throughline.lock_caller.Session", wraps=Session) as sessions, ThreadPoolExecutor(50) as threads:
        assert set(threads.map(lambda lock: [barrier.wait(), lock.lock()][1], locks)) == {1}
    assert sessions.call_count == 1


def test_the_time_of_try_lock_ends_a_wait_that_the_grid_does_not_answer(ours: LocksAndCounters, theirs: LocksAndCounters, key: str, caplog):
    answer = threading.Event()

    def stall(send: Send) -> bool:
        stored = send()
        answer.wait(PATIENCE)
        return stored

    with next_writes(key, stall):
        assert from_new_thread(ours.get_lock(key).try_lock, 0.1) == 0
    assert "had not answered" in caplog.text
    answer.set()
    assert theirs.get_lock(key).try_lock(PATIENCE) == 2


def test_the_default_time_of_a_session_is_a_minute(ours: LocksAndCounters):
    assert ours._caller.session()._seconds == 60


def test_the_lock_of_an_ended_session_goes_to_another(ours: LocksAndCounters, theirs: LocksAndCounters, stored: BlockingMap, key: str):
    with pytest.raises(LockOwnershipLostError), ours.get_lock(key), ours.get_lock(key):
        stored.delete(f"session:{state_of(stored, key).session}")
        assert theirs.get_lock(key).try_lock() == 2
    assert theirs.get_lock(key).is_locked_by_current_thread()


def test_a_heartbeat_notices_that_its_session_has_ended(client: HazelcastClient, ours: LocksAndCounters, stored: BlockingMap, key: str):
    lock = ours.get_lock(key)
    with published(client, {"heartbeat-seconds": "1"}):
        lock.lock()
    session = ours._caller.session()
    stored.delete(f"session:{session.id}")
    assert session.ended.wait(PATIENCE)
    with pytest.raises(LockOwnershipLostError):
        lock.unlock()
    assert lock.try_lock() == 2


def test_a_failed_unlock_is_repeated_after_a_heartbeat(client: HazelcastClient, ours: LocksAndCounters, stored: BlockingMap, key: str):
    lock = ours.get_lock(key)
    with published(client, {"heartbeat-seconds": "1"}):
        lock.lock()
    with impatient(), next_writes(key, refuse, refuse):
        with pytest.raises(RefusedError):
            lock.unlock()
        eventually(lambda: state_of(stored, key) == LockState(1))


def test_an_interrupted_lock_call_leaves_the_lock_free(ours: LocksAndCounters, key: str):
    interrupted, signalled = threading.Event(), []

    def interrupt_once(*_: object) -> None:
        if not signalled:
            signalled.append(True)
            raise KeyboardInterrupt

    def interrupt(send: Send) -> bool:
        answer = send()
        # Python misses a signal that arrives just before a thread blocks.
        while not interrupted.wait(0.05):
            signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)
        return answer

    with ExitStack() as stack, next_writes(key, interrupt):
        stack.callback(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, interrupt_once))
        with pytest.raises(KeyboardInterrupt):
            ours.get_lock(key).lock()
        interrupted.set()
        assert ours.get_lock(key).try_lock() == 2


def test_close_frees_locks_and_ends_waits_and_threads(ours: LocksAndCounters, theirs: LocksAndCounters, stored: BlockingMap, key: str):
    ours.get_lock(key).lock()
    with ThreadPoolExecutor(1) as thread, theirs:
        waiting = thread.submit(theirs.get_lock(key).lock)
        eventually(lambda: state_of(stored, key).wanted)
    assert isinstance(waiting.exception(), (RefusedError, UnknownOutcomeError))
    ours.close()
    eventually(lambda: not any(thread.name.startswith("throughline-locks") for thread in threading.enumerate()))
    assert not stored.contains_key(f"session:{state_of(stored, key).session}")
    with pytest.raises(RefusedError, match="CLIENT_CLOSED"):
        ours.get_lock(key)


def test_an_exit_after_close_passes_through_a_locked_block(ours: LocksAndCounters, key: str):
    """A handler of SIGTERM closes the locks and exits, wherever the main thread is."""
    with pytest.raises(SystemExit), ours.get_lock(key):
        ours.close()
        raise SystemExit


def test_a_forked_process_cannot_use_or_free_its_parents_lock(ours: LocksAndCounters, key: str):
    lock = ours.get_lock(key)
    with lock:
        if (child := os.fork()) == 0:
            try:
                ours.close()
                lock.unlock()
            except RefusedError as error:
                os._exit(0 if "fork" in error.story else 1)
            finally:
                os._exit(1)
        assert os.waitpid(child, 0)[1] == 0


def test_the_reactor_thread_is_refused(client: HazelcastClient, ours: LocksAndCounters, key: str):
    counter, errors = ours.get_atomic_long(key), SimpleQueue()
    client._reactor.add_timer(0, lambda: errors.put(pytest.raises(RuntimeError, counter.increment_and_get)))
    assert errors.get(timeout=PATIENCE).match("reactor thread")
    assert counter.get() == 0


def test_the_asyncio_client_is_refused():
    with pytest.raises(TypeError, match="Under asyncio"):
        LocksAndCounters(object.__new__(hazelcast.asyncio.HazelcastClient))


def test_a_member_without_the_map_is_refused_with_the_line_to_add(client: HazelcastClient, ours: LocksAndCounters, key: str):
    counter = ours.get_atomic_long(key)
    with published(client, {}, clear=True), pytest.raises(RefusedError, match="MAP_UNDECLARED") as refusal:
        counter.get()
    assert DECLARATION in refusal.value.story


def test_the_resilient_grid_does_not_open_the_map(resilient: ResilientGrid):
    with pytest.raises(SettingsError, match="LocksAndCounters"):
        resilient.map(MAP)


def test_a_near_cache_hides_no_change(grid: GridUnderTest, theirs: LocksAndCounters, key: str):
    caches = {name: {"invalidate_on_change": False} for name in ("default", MAP)}
    with ExitStack() as stack:
        client = HazelcastClient(cluster_name="throughline", cluster_members=grid.members, near_caches=caches, redo_operation=True)
        stack.callback(client.shutdown)
        lock = stack.enter_context(LocksAndCounters(client)).get_lock(key)
        assert (theirs.get_lock(key).lock(), lock.try_lock()) == (1, 0)
        theirs.close()
        assert lock.try_lock(PATIENCE) == 2


@contextmanager
def java_client(grid: GridUnderTest, name: str) -> Iterator[Callable[[str], int]]:
    build = os.environ.get("GRID_BUILD") or Path(os.environ["GRID_COMMAND"]).resolve().parent / "target" / "grid" / "current"
    program = Path(__file__).parent / "LockingClient.java"
    command = ["java", "-XX:TieredStopAtLevel=1", "-cp", f"{build}/lib/*", program, ",".join(grid.members), name]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as java:

        def call(line: str) -> int:
            print(line, file=java.stdin, flush=True)
            return next(int(answer.split()[1]) for answer in java.stdout if answer.startswith("answer "))

        watchdog = threading.Timer(PATIENCE, java.kill)
        watchdog.start()
        try:
            yield call
            java.communicate()
        finally:
            watchdog.cancel()
            java.kill()
    assert java.returncode == 0


def test_java_and_python_share_a_counter_and_exclude_each_other(grid: GridUnderTest, ours: LocksAndCounters, key: str):
    name = f"\x01 {key} 5% @ Shop "
    counter, lock, fences = ours.get_atomic_long(name), ours.get_lock(name), []

    def work(increment: Callable[[], int], acquire: Callable[[], int], release: Callable[[], object]) -> list[int]:
        numbers = [increment() for _ in range(30)]
        for _ in range(10):
            fences.append(fence := acquire())
            numbers.append(increment())
            fences.append(fence)
            release()
        return numbers

    with java_client(grid, name) as java, ThreadPoolExecutor(2) as threads:
        with lock, lock:
            assert (java("try"), java("count")) == (0, 2)
        in_python = [threads.submit(work, counter.increment_and_get, lambda: lock.try_lock(PATIENCE), lock.unlock) for _ in range(2)]
        in_java = work(lambda: java("increment"), lambda: java("lock"), lambda: java("unlock"))
        assert sorted(in_java + in_python[0].result() + in_python[1].result()) == list(range(1, 121))
        assert fences == sorted([*range(2, 32)] * 2)
        counter.set(2**63 - 1)
        assert java("increment") == counter.get() == -(2**63)
        assert (java("try"), lock.try_lock(), lock.get_lock_count()) == (32, 0, 1)
    assert lock.try_lock(PATIENCE) == 33


def test_restored_numbers_refuse_at_once_and_leave_no_errand(grid: GridUnderTest, ours: LocksAndCounters):
    """The trigger is that of docker/pgbackrest/restored.sql, whose other statements would fence the members."""
    script = (Path(__file__).parents[3] / "docker" / "pgbackrest" / "restored.sql").read_text()
    script = script.replace("WHERE NOT fenced;", "WHERE false;")
    lock = ours.get_lock("restored")
    with ExitStack() as stack:
        for shard in grid.primary_addresses:
            superuser = stack.enter_context(grid.superuser(shard))
            superuser.execute(script)
            stack.callback(superuser.execute, "DROP FUNCTION throughline.refuse_restored_counters CASCADE")
        with patch.object(type(lock), "_abandon") as abandon:
            for call in (ours.get_atomic_long("restored").increment_and_get, lock.lock):
                with pytest.raises(RefusedError, match="--raise-counters") as refusal:
                    call()
                assert refusal.value.code == "DATABASE_REFUSED"
        abandon.assert_not_called()
