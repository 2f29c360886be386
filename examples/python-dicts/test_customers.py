"""Runs the example on the grid in GRID_DIR, and restarts that grid. clients/python/run-tests therefore runs it last."""

import os
import random
import subprocess
import sys
from pathlib import Path

import pytest
from grid_under_test import GridUnderTest

PROGRAM = Path(__file__).with_name("customers.py")


def run(*command: object) -> str:
    answer = subprocess.run([str(word) for word in command], capture_output=True, text=True, check=False)
    assert answer.returncode == 0, answer.stdout + answer.stderr
    return answer.stdout.strip()


def customers(grid: GridUnderTest, *arguments: object) -> str:
    return run(sys.executable, PROGRAM, "--member", grid.members[0], *arguments)


@pytest.mark.soak
def test_dicts_survive_a_restart_of_every_member_and_every_server() -> None:
    directory, id = Path(os.environ["GRID_DIR"]), random.randrange(2**31)
    before = GridUnderTest.of(directory)
    customers(before, "order", id, "Ada", "tea")

    run(os.environ["GRID_COMMAND"], "down", "--dir", directory)
    run(os.environ["GRID_COMMAND"], "up", "--detach", "--dir", directory)

    after = GridUnderTest.of(directory)
    assert set(after.member_pids.values()).isdisjoint(before.member_pids.values())
    assert customers(after, "order", id, "Ada", "ink") == "{'name': 'Ada', 'orders': ['tea', 'ink']}"
