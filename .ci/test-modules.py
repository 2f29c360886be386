#!/usr/bin/env python3
"""Runs tests of the tiers slow and faults on an earlier build, two modules at a time: .ci/test-modules.py gate|rest MAVEN_COMMAND...

runs.py says which tests those are. Each module gets its own run of the command, with -PTIER and -pl, so it does not wait for the tests
of the modules that it uses. That run covers both tiers, so that they share servers, unless they keep different modules away.
A module's output is printed when it has ended. A failure does not stop the other modules.

Two properties of a module's pom.xml, or of the tier's profile in it, keep other modules away:
  tests.forks   With more than one, the module's tests run alone.
  tests.apart   The folders of the modules that must not run beside it, separated by spaces. A star means all.
"""

import os
import subprocess
import sys
import time
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from pathlib import Path
from xml.etree import ElementTree

from runs import PYTHON_MODULE, Test, tests_by_run

TIERS = ("slow", "faults")
# More would starve the members that the tests start on two cores.
AT_A_TIME = 2
LOGS = Path("target/ci-logs")


@dataclass(frozen=True)
class Module:
    folder: str
    tiers: str
    apart: tuple[str, ...]
    tests: tuple[Test, ...]

    @property
    def size(self) -> int:
        """The bytes of its tests stand in for its duration."""
        return sum(source.stat().st_size for source in {test.source for test in self.tests})

    def shuns(self, other: "Module") -> bool:
        return any(fnmatch(other.folder, pattern) for pattern in self.apart)


def kept_away(folder: str, tier: str) -> tuple[str, ...]:
    pom = ElementTree.parse(Path(folder, "pom.xml"))
    properties = {
        element.tag.rpartition("}")[2]: element.text or ""
        for place in ("{*}properties/*", f"{{*}}profiles/{{*}}profile[{{*}}id='{tier}']/{{*}}properties/*")
        for element in pom.iterfind(place)
    }
    return tuple(properties.get("tests.apart", "").split()) if properties.get("tests.forks", "1") == "1" else ("*",)


def modules_of(tests: list[Test]) -> list[Module]:
    modules: dict[tuple[str, tuple[str, ...]], Module] = {}
    for tier in TIERS:
        for folder in sorted({test.module for test in tests if test.tier == tier}):
            own = tuple(test for test in tests if (test.module, test.tier) == (folder, tier))
            module = Module(folder, tier, kept_away(folder, tier), own)
            first = modules.get((folder, module.apart))
            modules[folder, module.apart] = replace(first, tiers=f"{first.tiers},{tier}", tests=first.tests + own) if first else module
    return list(modules.values())


def excludes(module: Module, others: list[Test]) -> str:
    """Returns Surefire's patterns for the other run's tests. A list of our own would override the includes of a module's executions."""
    shared = {test.source for test in module.tests}
    patterns = {
        test.source.as_posix().partition("/src/test/java/")[2] + (f"#{test.method}" if test.source in shared else "")
        for test in others
        if test.method
    }
    return "".join(f"{pattern}\n" for pattern in sorted(patterns))


def run_tests(module: Module, other_run: list[Test], maven: list[str]) -> tuple[bool, float]:
    """Returns whether the module has passed, and its seconds."""
    begun = time.monotonic()
    others = [test for test in other_run if test.module == module.folder and test.tier in TIERS]
    excludes_file = log_of(module).with_suffix(".excludes").resolve()
    excludes_file.write_text(excludes(module, others))
    # Where two profiles set a property, the later one in pom.xml wins. That is right for tests.without, but not for tests.only.
    command = [*maven, f"-P{module.tiers}", f"-Dtests.only={module.tiers}", f"-Dsurefire.excludesFile={excludes_file}"]
    environment = dict(os.environ)
    if module.folder == PYTHON_MODULE:
        ignored = "".join(f" --ignore={os.path.relpath(test.source, PYTHON_MODULE)}" for test in others)
        environment["PYTEST_ADDOPTS"] = environment.get("PYTEST_ADDOPTS", "") + ignored
    with log_of(module).open("wb") as log:
        status = subprocess.call(
            [*command, "-pl", module.folder], env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT
        )
    return status == 0, time.monotonic() - begun


def log_of(module: Module) -> Path:
    return LOGS / f"{module.tiers}-{module.folder.replace('/', '-')}.log"


def main(run: str, maven: list[str]) -> int:
    tests = tests_by_run()
    other_run = tests["rest" if run == "gate" else "gate"]
    # The modules that are hardest to pair come first, and then the longest, so that the last two end at about the same time.
    waiting = sorted(modules_of(tests[run]), key=lambda module: ("*" not in module.apart, not module.apart, -module.size))
    running: dict[Future[tuple[bool, float]], Module] = {}
    outcomes: list[str] = []
    failed = False
    LOGS.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(AT_A_TIME) as threads:
        while waiting or running:
            for module in list(waiting):
                others = running.values()
                if len(others) < AT_A_TIME and not any(module.shuns(other) or other.shuns(module) for other in others):
                    print(f"-- {module.folder} has begun, with its output in {log_of(module)}.", flush=True)
                    waiting.remove(module)
                    running[threads.submit(run_tests, module, other_run, maven)] = module
            for ended in wait(running, return_when=FIRST_COMPLETED).done:
                module = running.pop(ended)
                passed, seconds = ended.result()
                failed |= not passed
                duration = f"{seconds // 60:.0f}:{int(seconds) % 60:02d}"
                outcomes.append(f"-- {module.folder} ({module.tiers}) {'ended' if passed else 'FAILED'} after {duration}.")
                print(log_of(module).read_text(errors="replace"), outcomes[-1], sep="\n", flush=True)
    print("-- All modules:", *outcomes, sep="\n")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]) if len(sys.argv) > 2 and sys.argv[1] in ("gate", "rest") else __doc__)
