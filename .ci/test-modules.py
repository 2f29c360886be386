#!/usr/bin/env python3
"""Runs tests of the tiers slow and faults on an earlier build, two modules at a time: .ci/test-modules.py gate|rest MAVEN_COMMAND...

The gate has the tests with the tag gate, or with pytest's marker of that name, and the rest has all others. The gate also has the
modules that scripts test, which have no tags.

Each module gets its own run of the command, with -PTIER and -pl, so it does not wait for the tests of the modules that it uses.
That run covers both tiers, so that they share servers, unless they keep different modules away.
A module's output is printed when it has ended. A failure does not stop the other modules.

Two properties of a module's pom.xml, or of the tier's profile in it, keep other modules away:
  tests.forks   With more than one, the module's tests run alone.
  tests.apart   The folders of the modules that must not run beside it, separated by spaces. A star means all.
"""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from pathlib import Path
from xml.etree import ElementTree

TIERS = ("slow", "faults")
PYTHON_MODULE = "clients/python"
# More would starve the members that the tests start on two cores.
AT_A_TIME = 2
LOGS = Path("target/ci-logs")


@dataclass(frozen=True)
class Module:
    folder: str
    tiers: str
    apart: tuple[str, ...]
    # The bytes of its tests stand in for its duration.
    size: int

    def shuns(self, other: Module) -> bool:
        return any(fnmatch(other.folder, pattern) for pattern in self.apart)


def kept_away(folder: str, tier: str) -> tuple[str, ...]:
    pom = ElementTree.parse(Path(folder, "pom.xml"))
    properties = {
        element.tag.rpartition("}")[2]: element.text or ""
        for place in ("{*}properties/*", f"{{*}}profiles/{{*}}profile[{{*}}id='{tier}']/{{*}}properties/*")
        for element in pom.iterfind(place)
    }
    return tuple(properties.get("tests.apart", "").split()) if properties.get("tests.forks", "1") == "1" else ("*",)


def folders(parent: Path = Path()) -> Iterator[str]:
    for child in ElementTree.parse(parent / "pom.xml").iterfind("{*}modules/{*}module"):
        yield str(parent / (child.text or ""))
        yield from folders(parent / (child.text or ""))


def size_of_tests(folder: str, tier: str, run: str) -> int:
    """Returns the size of the files that may have tests of this tier and run. JUnit and pytest choose among their tests."""
    if "${tests.scripts.skip}" in Path(folder, "pom.xml").read_text(encoding="utf-8"):
        if tier == "slow" and folder == PYTHON_MODULE:
            return sum(source.stat().st_size for source in Path(folder).glob("tests/test_*.py"))
        if tier == "slow" and run == "gate":
            return 1
    texts = (source.read_text(encoding="utf-8") for source in Path(folder).glob("src/test/java/**/*.java"))
    # A tag at the start of a line is that of the whole class.
    return sum(
        len(text)
        for text in texts
        if f'@Tag("{tier}")' in text and ('@Tag("gate")' in text if run == "gate" else '\n@Tag("gate")' not in text)
    )


def modules_of(run: str) -> list[Module]:
    modules: dict[tuple[str, tuple[str, ...]], Module] = {}
    for tier in TIERS:
        for folder in folders():
            if size := size_of_tests(folder, tier, run):
                module = Module(folder, tier, kept_away(folder, tier), size)
                first = modules.get((folder, module.apart))
                modules[folder, module.apart] = replace(first, tiers=f"{first.tiers},{tier}", size=first.size + size) if first else module
    return list(modules.values())


def run_tests(module: Module, run: str, maven: list[str]) -> tuple[bool, float]:
    """Returns whether the module has passed, and its seconds."""
    begun = time.monotonic()
    tags = f"({module.tiers.replace(',', '|')})&{'gate' if run == 'gate' else '!gate'}"
    # Where two profiles set a property, the later one in pom.xml wins. That is right for tests.without.
    command = [*maven, f"-P{module.tiers}", f"-Dtests.only={tags}"]
    environment = dict(os.environ)
    if module.folder == PYTHON_MODULE:
        markers = f"not soak and {'gate' if run == 'gate' else 'not gate'}"
        environment["PYTEST_ADDOPTS"] = f"{environment.get('PYTEST_ADDOPTS', '')} -m '{markers}'"
    with log_of(module).open("wb") as log:
        status = subprocess.call(
            [*command, "-pl", module.folder], env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT
        )
    return status == 0, time.monotonic() - begun


def log_of(module: Module) -> Path:
    return LOGS / f"{module.tiers}-{module.folder.replace('/', '-')}.log"


def main(run: str, maven: list[str]) -> int:
    # The modules that are hardest to pair come first, and then the longest, so that the last two end at about the same time.
    waiting = sorted(modules_of(run), key=lambda module: ("*" not in module.apart, not module.apart, -module.size))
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
                    running[threads.submit(run_tests, module, run, maven)] = module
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
