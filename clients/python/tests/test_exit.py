"""What the client does between the end of the main thread and the end of the process."""

import os
import subprocess
import sys
from pathlib import Path

from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards

TESTS = Path(__file__).parent


def test_threads_and_exit_handlers_reach_the_shard_after_the_main_thread_has_returned(
    grid: GridUnderTest, shards: Shards, key: str
):
    printed = run_python(TESTS / "outliving_main.py", grid.settings_file, grid.members[0], key)

    assert printed == ["remove SHARD", "get SHARD", "put_if_absent True", "get_all b", "replace True"]
    assert shards.value("kv", key) == "c"


def test_the_process_finishes_queued_work_before_it_exits():
    program = """
import atexit, threading
from throughline.workers import Workers

workers = Workers(1, "test")
exiting = threading.Event()
atexit.register(exiting.set)
workers.submit(exiting.wait)
for number in range(1000):
    workers.submit(lambda number=number: print(number, flush=True))
"""
    assert run_python("-c", program) == [str(number) for number in range(1000)]


def test_a_finalizer_of_a_global_does_not_hang_the_exit(grid: GridUnderTest, key: str):
    program = """
import sys, throughline

class Store:
    def __init__(self, settings, member, key):
        self.key, self.grid = key, throughline.connect(settings, [member])
        self.locks = throughline.LocksAndCounters(self.grid.hazelcast)
        self.counter = self.locks.get_atomic_long(key)
        self.locks.get_lock(key).lock()

    def __del__(self):
        for call in (lambda: self.grid.map("kv").put(self.key, "a"), self.counter.get):
            try:
                call()
            except throughline.RefusedError as refused:
                print(refused.code)
        self.locks.close()
        self.grid.close()
        print("closed")

store = Store(*sys.argv[1:])
"""
    assert run_python("-c", program, grid.settings_file, grid.members[0], key) == ["CLIENT_CLOSED", "CLIENT_CLOSED", "closed"]


def run_python(*arguments: object) -> list[str]:
    answer = subprocess.run(
        [sys.executable, *(str(argument) for argument in arguments)],
        env={**os.environ, "PYTHONPATH": str(TESTS.parent)},
        capture_output=True,
        text=True,
        timeout=PATIENCE,
        check=False,
    )
    assert answer.returncode == 0 and "Traceback" not in answer.stderr, answer.stderr
    return answer.stdout.splitlines()
