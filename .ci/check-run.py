#!/usr/bin/env python3
"""Checks that no test is left out of CI: .ci/check-run.py [gate|rest FOLDER]

Without arguments, it reads only the sources. Maven must be able to find every test, and the gate's two lists must name tests that exist.
With the folder of a run's JUnit reports, it checks that the run has had each of its tests.
"""

import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

from runs import (
    GATE,
    PROMISED_TEST,
    PROMISES,
    Test,
    listed_in_gate,
    modules,
    promised,
    sources,
    tests_by_run,
)


def measurements() -> set[str]:
    """Returns the classes that run only when -Dtest names them: the manual's benchmarks, and the soak's trial."""
    benchmarks = Path("docs/internals/contributing.md").read_text(encoding="utf-8").partition("## Benchmarks")[2]
    return {*re.findall(r"`(\w+(?:Benchmark|Cost))`", benchmarks), "SabotageTrial"}


def unreachable(tests: list[Test]) -> Iterator[str]:
    poms = {str(module): (module / "pom.xml").read_text(encoding="utf-8") for module in modules()}
    for source, module in sorted({(test.source, test.module) for test in tests if test.method}):
        if module not in poms:
            yield f"{source} is in no run, because no pom.xml lists the module {module}."
            continue
        endings = ["IT"] if "**/*IT.java" in poms[module] else []
        if "<id>default-test</id><phase>none</phase>" not in poms[module]:
            endings.append("Test")
        if not source.stem.endswith(tuple(endings)):
            yield f"{source} is in no run. In this module, the name of a test class must end with {' or '.join(endings)}."
    for source in sorted(set(sources()) - {test.source for test in tests}):
        if source.stem.endswith(("Test", "IT")):
            yield f"{source} has no test method of its own, so runs.py cannot tell which run has it."


def wrong_names(runs: dict[str, list[Test]]) -> Iterator[str]:
    for name, methods in listed_in_gate():
        if not any(test.is_named(name, methods) and test.tier != "default" for test in runs["gate"]):
            yield f"{GATE}: No test of the tiers slow and faults matches {name}{methods and '#' + methods}."
    rows = [line for line in PROMISES.read_text(encoding="utf-8").splitlines() if line.startswith("|")][2:]
    if not rows:
        yield f"{PROMISES}: The page has no table of promises."
    for row in rows:
        if not PROMISED_TEST.search(row):
            yield f"{PROMISES}: This promise names no test: {row}"
        for test_name in PROMISED_TEST.finditer(row):
            name, methods = test_name.groups("")
            if not any(test.is_named(name, methods) for test in runs["gate"]):
                yield f"{PROMISES}: The gate has no test that matches {test_name[0]}. Keep a short form of it in CI."
            elif not methods and any(test.name == name for test in runs["soak"]):
                yield f"{PROMISES}: Only the soak runs some tests of {test_name[0]}. Name the methods that CI runs."


def unreported(run: str, tests: list[Test], folder: Path) -> Iterator[str]:
    """count-tests.py judges the outcomes. Scripts write no report, and fail their module instead."""
    reported: dict[str, set[str]] = defaultdict(set)
    # count-tests.py accepts some reasons for a skip, but a promise needs a test that has run.
    promised_names = {name.removesuffix(".py") for name, _ in promised()} if run == "gate" else set()
    for file in folder.rglob("TEST-*.xml"):
        for case in ElementTree.parse(file).iter("testcase"):
            outermost = re.split(r"[$(]", case.get("classname", ""))[0]
            reported[outermost].add(re.split(r"\W", case.get("name", ""))[0])
            if case.find("skipped") is not None and outermost.rpartition(".")[2] in promised_names:
                yield f"{PROMISES} names {outermost}, but its test {case.get('name')} was skipped."
    for test in tests:
        if test.method:
            java_class = test.source.with_suffix("").as_posix().partition("/src/test/java/")[2].replace("/", ".")
            # ArchUnit leaves the package out. Surefire reports a class that was skipped as a whole as one test without a name.
            if not (reported[java_class] | reported[test.name]) & {test.method, ""}:
                yield f"The {run} has no report of {test.name}#{test.method} in {test.module}."
        elif test.source.suffix and not any(test.source.stem in name.split(".") for name in reported):
            yield f"The {run} has no report of {test.source}. Check testpaths in pytest.ini."


def problems(arguments: list[str]) -> Iterator[str]:
    exempt = measurements()
    runs = {run: [test for test in tests if test.name not in exempt] for run, tests in tests_by_run().items()}
    if arguments:
        yield from unreported(arguments[0], runs[arguments[0]], Path(arguments[1]))
    else:
        yield from unreachable([test for tests in runs.values() for test in tests])
        yield from wrong_names(runs)


if __name__ == "__main__":
    if len(sys.argv) != 1 and (len(sys.argv) != 3 or sys.argv[1] not in ("gate", "rest")):
        sys.exit(__doc__)
    sys.exit("\n".join(problems(sys.argv[1:])) or None)
