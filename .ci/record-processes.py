#!/usr/bin/env python3
"""Prints who has used the processors in each second, until its parent ends: .ci/record-processes.py > FILE

Each line is a JSON array of the time and of the seconds by owner. An owner is a run of Maven or a test JVM, together with all processes that
it has started. Those include servers that detach themselves, which Linux's own count of a process's children leaves out.
.ci/processor-time.py reads the file.
"""

import json
import os
import re
import time
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

TICKS_A_SECOND = os.sysconf("SC_CLK_TCK")
OTHERS = "other processes"


@dataclass
class Process:
    program: bytes
    parent: int
    started: int
    ticks: int
    # Linux adds a child's ticks to these when the child has ended.
    childrens_ticks: int
    # The ticks of ended children that were counted while they ran, and that Linux has not added yet.
    counted: int = 0
    owner: str = OTHERS


def read_processes() -> dict[int, Process]:
    processes = {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError), open(f"/proc/{pid}/stat", "rb", buffering=0) as file:
            program, _, rest = file.read(1024).rpartition(b")")
            stat = rest.split()
            user, system, childrens_user, childrens_system = map(int, stat[11:15])
            processes[int(pid)] = Process(program, int(stat[1]), int(stat[19]), user + system, childrens_user + childrens_system)
    return processes


def owner_of(pid: int, inherited: str) -> str:
    """Maven is an owner only if no test has started it."""
    try:
        command = Path(f"/proc/{pid}/cmdline").read_bytes().decode(errors="replace")
    except OSError:
        return inherited
    if test_jvm := re.search(r"surefirebooter-\w+", command):
        return test_jvm[0]
    if inherited != OTHERS or "classworlds.launcher" not in command:
        return inherited
    if module := re.search("\0-pl\0([^\0]+)", command):
        return module[1]
    return "the linters of Java" if "-Plint" in command else "the build"


def ticks_between(before: dict[int, Process], now: dict[int, Process]) -> Counter[str]:
    survivors = {pid: process for pid, process in before.items() if pid in now and now[pid].started == process.started}
    for pid in before.keys() - survivors.keys():
        ancestor = ended = before[pid]
        while ancestor.parent in before and ancestor.parent not in survivors:
            ancestor = before[ancestor.parent]
        if ancestor.parent in survivors:
            survivors[ancestor.parent].counted += ended.ticks + ended.childrens_ticks + ended.counted
    ticks: Counter[str] = Counter()
    # In this order, a parent has its owner before its children need it.
    for pid, process in sorted(now.items(), key=lambda item: (item[1].started, item[0])):
        earlier = survivors.get(pid) or Process(b"", 0, 0, 0, 0, owner=now.get(process.parent, process).owner)
        process.owner = earlier.owner if earlier.program == process.program else owner_of(pid, earlier.owner)
        uncounted = process.childrens_ticks - earlier.childrens_ticks - earlier.counted
        process.counted = max(0, -uncounted)
        ticks[process.owner] += process.ticks - earlier.ticks + max(0, uncounted)
    return ticks


def main() -> None:
    parent, before = os.getppid(), read_processes()
    while os.getppid() == parent:
        time.sleep(1)
        now = read_processes()
        seconds = {owner: ticks / TICKS_A_SECOND for owner, ticks in ticks_between(before, now).items() if ticks}
        print(json.dumps([time.time(), seconds]), flush=True)
        before = now


if __name__ == "__main__":
    main()
