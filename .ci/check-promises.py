#!/usr/bin/env python3
"""Checks that every test on the page of promises has passed: .ci/check-promises.py FOLDER

The folder must have the JUnit reports of all of CI's tiers. The page names a class or a Python file if CI runs all of it. Otherwise it
names methods, as in `SplitNetworkTest#two_go_on*`.
"""

import re
import sys
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

PAGE = Path("docs/reference/promises.md")
TEST = re.compile(r"`(\w+(?:Test|IT)|test_\w+\.py)(?:#([\w*]+))?`")
SOAK = re.compile(r'@Tag\("(soak|sabotage)"\)|mark\.soak')


def passed_tests(folder: Path) -> Iterator[tuple[str, str]]:
    """Yields the outermost class or the Python file, and the method without its parameters."""
    for file in folder.rglob("TEST-*.xml"):
        for test in ElementTree.parse(file).iter("testcase"):
            if not any(child.tag in ("failure", "error", "skipped") for child in test):
                name = re.split(r"[$(]", test.get("classname", ""))[0].rpartition(".")[2]
                yield f"{name}.py" if name.startswith("test_") else name, re.split(r"\W", test.get("name", ""))[0]


def problems(folder: Path) -> Iterator[str]:
    passed = set(passed_tests(folder))
    sources = [file for pattern in ("*/src/test/**/*.java", "*/*/src/test/**/*.java", "clients/python/tests/*.py") for file in Path().glob(pattern)]
    partly_in_soak = {file.name.removesuffix(".java") for file in sources if SOAK.search(file.read_text(encoding="utf-8"))}
    rows = [line for line in PAGE.read_text(encoding="utf-8").splitlines() if line.startswith("|")][2:]
    if not rows:
        yield "The page has no table of promises."
    for row in rows:
        if not TEST.search(row):
            yield f"This promise names no test: {row}"
        for test in TEST.finditer(row):
            name, methods = test.groups()
            if not any(each == name and fnmatchcase(method, methods or "*") for each, method in passed):
                yield f"No report says that {test[0]} has passed. Keep a short form of it in CI."
            elif not methods and name in partly_in_soak:
                yield f"Only the soak runs some tests of {test[0]}. Name the methods that CI runs."


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit("\n".join(f"{PAGE}: {problem}" for problem in problems(Path(sys.argv[1]))) or None)
