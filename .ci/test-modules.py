#!/usr/bin/env python3
"""Runs the tests of some tiers on an earlier build, two modules at a time: .ci/test-modules.py TIER[,TIER] MAVEN_COMMAND...

Each module gets its own run of the command, with -PTIER and -pl, so it does not wait for the tests of the modules that it uses.
That run covers all its tiers, so that they share servers, unless they keep different modules away.
A module's output is printed when it has ended. A failure does not stop the other modules.

Two properties of a module's pom.xml, or of the tier's profile in it, keep other modules away:
  tests.forks   With more than one, the module's tests run alone.
  tests.apart   The folders of the modules that must not run beside it, separated by spaces. A star means all.
"""

import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, replace
from fnmatch import fnmatch
from pathlib import Path
from xml.etree import ElementTree

# More would starve the members that the tests start on two cores.
AT_A_TIME = 2
LOGS = Path("target/ci-logs")


@dataclass(frozen=True)
class Module:
    folder: str
    tiers: str
    apart: tuple[str, ...]
    # The bytes of its tests in these tiers. They stand in for its duration.
    size: int

    def shuns(self, other: "Module") -> bool:
        return any(fnmatch(other.folder, pattern) for pattern in self.apart)


def modules(folder: Path, tier: str) -> Iterator[Module]:
    """Yields the modules in and below this folder that have tests of the tier."""
    text = (folder / "pom.xml").read_text()
    pom = ElementTree.fromstring(text)
    for child in pom.iterfind("{*}modules/{*}module"):
        yield from modules(folder / (child.text or ""), tier)
    # The tag in quotes also finds a tag that an annotation or a constant of the module supplies.
    tests = [file for file in folder.glob("src/test/**/*.java") if f'"{tier}"'.encode() in file.read_bytes()]
    has_script = tier == "slow" and "${tests.scripts.skip}" in text
    if tests or has_script:
        properties = {
            element.tag.rpartition("}")[2]: element.text or ""
            for place in ("{*}properties/*", f"{{*}}profiles/{{*}}profile[{{*}}id='{tier}']/{{*}}properties/*")
            for element in pom.iterfind(place)
        }
        apart = properties.get("tests.apart", "") if properties.get("tests.forks", "1") == "1" else "*"
        size = sum(file.stat().st_size for file in [*tests, *folder.glob("tests/*.py")])
        yield Module(str(folder), tier, tuple(apart.split()), size)


def merged(tiers: list[str]) -> list[Module]:
    runs: dict[tuple[str, tuple[str, ...]], Module] = {}
    for tier in tiers:
        for module in list(modules(Path(), tier)) or sys.exit(f"No module has a test with the tag {tier}."):
            key = (module.folder, module.apart)
            first = runs.get(key)
            runs[key] = replace(first, tiers=f"{first.tiers},{tier}", size=first.size + module.size) if first else module
    return list(runs.values())


def run_tests(module: Module, maven: list[str]) -> tuple[bool, float]:
    """Returns whether the module has passed, and its seconds."""
    begun = time.monotonic()
    with log_of(module).open("wb") as log:
        # Where two profiles set a property, the later one in pom.xml wins. That is right for tests.without, but not for tests.only.
        command = [*maven, f"-P{module.tiers}", f"-Dtests.only={module.tiers}", "-pl", module.folder]
        status = subprocess.call(command, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT)
    return status == 0, time.monotonic() - begun


def log_of(module: Module) -> Path:
    return LOGS / f"{module.tiers}-{module.folder.replace('/', '-')}.log"


def main(tiers: str, maven: list[str]) -> int:
    # The modules that are hardest to pair come first, and then the longest, so that the last two end at about the same time.
    waiting = sorted(merged(tiers.split(",")), key=lambda module: ("*" not in module.apart, not module.apart, -module.size))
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
                    running[threads.submit(run_tests, module, maven)] = module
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
    sys.exit(main(sys.argv[1], sys.argv[2:]) if len(sys.argv) > 2 else __doc__)
