#!/usr/bin/env python3
"""Checks that every test on the page of promises has passed: .ci/check-promises.py FOLDER

The folder must have the JUnit reports of all of CI's tiers. The page names a class or a Python file if CI runs all of it. Otherwise it
names methods, as in `SplitNetworkTest#two_go_on*`.
"""

import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

PAGE = Path("docs/reference/promises.md")
TEST = re.compile(r"`(\w+(?:Test|IT)|test_\w+\.py)(?:#([\w*]+))?`")
SOAK = re.compile(r'@Tag\("(soak|sabotage)"\)|mark\.soak')


@dataclass(frozen=True)
class Result:
    # The outermost class or the Python module, with its package, as a path without a suffix.
    source: str
    method: str
    passed: bool


def results_by_name(folder: Path) -> dict[str, set[Result]]:
    """The keys are the names that the page uses. Classes of different modules may share one."""
    results: dict[str, set[Result]] = defaultdict(set)
    for file in folder.rglob("TEST-*.xml"):
        for test in ElementTree.parse(file).iter("testcase"):
            source = re.split(r"[$(]", test.get("classname", ""))[0].replace(".", "/")
            name = source.rpartition("/")[2]
            method = re.split(r"\W", test.get("name", ""))[0]
            passed = not any(child.tag in ("failure", "error", "skipped") for child in test)
            results[f"{name}.py" if name.startswith("test_") else name].add(Result(source, method, passed))
    return results


def problems(folder: Path) -> Iterator[str]:
    results = results_by_name(folder)
    sources: dict[str, list[Path]] = defaultdict(list)
    for pattern in ("*/src/test/**/*.java", "*/*/src/test/**/*.java", "clients/python/tests/*.py"):
        for file in Path().glob(pattern):
            sources[file.name.removesuffix(".java")].append(file)
    rows = [line for line in PAGE.read_text(encoding="utf-8").splitlines() if line.startswith("|")][2:]
    if not rows:
        yield "The page has no table of promises."
    for row in rows:
        if not TEST.search(row):
            yield f"This promise names no test: {row}"
        for test in TEST.finditer(row):
            name, methods = test.groups()
            named = [result for result in results[name] if fnmatchcase(result.method, methods or "*")]
            if not named:
                yield f"No report says that {test[0]} has passed. Keep a short form of it in CI."
            elif unproven := sorted(result.method for result in named if not result.passed):
                yield f"These tests of {test[0]} have failed or were skipped: {', '.join(unproven)}"
            elif not methods:
                for file in sources[name]:
                    if SOAK.search(file.read_text(encoding="utf-8")):
                        yield f"Only the soak runs some tests of {test[0]}. Name the methods that CI runs."
                    elif not any(file.with_suffix("").match(result.source) for result in named):
                        yield f"No report says that {file} has passed. Only another class with its name has."


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit("\n".join(f"{PAGE}: {problem}" for problem in problems(Path(sys.argv[1]))) or None)
