#!/usr/bin/env python3
"""Checks that a run has left no test out: .ci/check-run.py [gate|rest FOLDER]

Without arguments, it checks only that each promise names tests that exist. With the folder of a run's JUnit reports, it checks that the run
has had each of its test files, and that the gate has run every test that a promise names. count-tests.py judges the outcomes.
"""

import re
import sys
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

PROMISES = Path("docs/reference/promises.md")
SOURCES = ("*/src/test/java/**/*.java", "*/*/src/test/java/**/*.java", "clients/python/tests/test_*.py", "examples/*/test_*.py")
TEST = re.compile(r"(?ms)(?:^ *@(?:\w*Test|TestFactory)\b.*?^ *(?:public )?(?:void|\w+<[^(\n]+>)\s+|^(?:async )?def (?=test_))(\w+)\(")
# JUnit runs an abstract class through its subclasses, and a measurement only when -Dtest names it.
NOT_RUN = re.compile(r"(?m)^(public )?(abstract class|(final )?class \w+(Benchmark|Cost|Trial)\b)")


def belongs_to(run: str, source: Path, text: str) -> bool:
    """Returns whether the file's tags leave no doubt that this run has some of its tests."""
    tags = set(re.findall(r'(?:@Tag\("|pytest\.mark\.)(gate|slow|faults|soak|sabotage)\b', text))
    in_gate = "gate" in tags or (not tags and source.suffix == ".java")
    return in_gate if run == "gate" else not in_gate and tags <= {"slow", "faults"}


def problems(run: str = "", folder: str = "") -> Iterator[str]:
    texts = {source: source.read_text(encoding="utf-8") for pattern in SOURCES for source in sorted(Path().glob(pattern))}
    tests = {source: TEST.findall(text) for source, text in texts.items() if not NOT_RUN.search(text)}
    reported: set[str] = set()
    ran: set[tuple[str, str]] = set()
    for file in Path(folder).rglob("TEST-*.xml") if run else ():
        for case in ElementTree.parse(file).iter("testcase"):
            # One of these words is the name of the test's file.
            words = re.findall(r"\w+", case.get("classname", ""))
            reported.update(words)
            if case.find("skipped") is None:
                ran.update((word, re.split(r"\W", case.get("name", ""))[0]) for word in words)
    for source in tests if run else ():
        if tests[source] and belongs_to(run, source, texts[source]) and source.stem not in reported:
            yield f"The {run} has no report of {source}. Check its name against its module's pom.xml, or testpaths in pytest.ini."
    rows = [line for line in PROMISES.read_text(encoding="utf-8").splitlines() if line.startswith("|")][2:]
    if not rows:
        yield f"{PROMISES}: The page has no table of promises."
    for row in rows:
        names = re.findall(r"`(\w+(?:Test|IT)|test_\w+(?=\.py))(?:\.py)?(?:#([\w*]+))?`", row)
        if not names:
            yield f"{PROMISES}: This promise names no test: {row}"
        for name, pattern in names:
            named = [test for source in tests if source.stem == name for test in tests[source] if fnmatchcase(test, pattern or "*")]
            if not named:
                yield f"{PROMISES}: No test matches {name}{pattern and '#' + pattern}. Name a test that shows the promise."
            for test in named if run == "gate" else ():
                if (name, test) not in ran:
                    yield f"{PROMISES} names {name}#{test}, which the gate has skipped or left out. Tag it gate, or name only the others."


if __name__ == "__main__":
    if len(sys.argv) != 1 and (len(sys.argv) != 3 or sys.argv[1] not in ("gate", "rest")):
        sys.exit(__doc__)
    sys.exit("\n".join(problems(*sys.argv[1:])) or None)
