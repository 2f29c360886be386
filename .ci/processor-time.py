#!/usr/bin/env python3
"""Lists the processor time of each test class, of the build and of the linters, largest first: .ci/processor-time.py FILE FOLDER...

FILE comes from .ci/record-processes.py, and each folder has the JUnit reports of one pass. A class gets what its JVM and that JVM's servers
have used while it ran. So the first class pays for the start of shared servers, and classes that run side by side get equal shares.
"""

import json
import os
import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree


@dataclass(frozen=True)
class Span:
    name: str
    owner: str
    begun: float
    ended: float


def spans_of(file: Path, folder: Path) -> Iterator[Span]:
    """Surefire writes a class's report when that class ends. pytest writes one report at its end, with the tests in their order."""
    report = ElementTree.parse(file).getroot()
    module = str(file.parent.parent.relative_to(folder))
    test_jvm = re.search(r"surefirebooter-\w+", " ".join(each.get("value", "") for each in report.iter("property")))
    ended = file.stat().st_mtime
    for element in [report] if report.tag == "testsuite" else reversed(list(report.iter("testcase"))):
        name = (element.get("classname") or element.get("name", "")).rpartition(".")[2]
        begun = ended - float(element.get("time", "0").replace(",", ""))
        yield Span(f"{name} ({module}, {folder.name})", test_jvm[0] if test_jvm else module, begun, ended)
        ended = begun


def outside_classes(owner: str) -> str:
    if owner.startswith("surefirebooter"):
        return "test JVMs before, between and after their classes"
    return f"Maven and scripts of {owner}" if Path(owner).is_dir() else owner


def main(record: Path, folders: list[Path]) -> None:
    spans: dict[str, list[Span]] = defaultdict(list)
    used: dict[str, float] = defaultdict(float)
    elapsed: dict[str, float] = defaultdict(float)
    for span in (span for folder in folders for file in folder.rglob("TEST-*.xml") for span in spans_of(file, folder)):
        spans[span.owner].append(span)
        elapsed[span.name] += span.ended - span.begun
    # The recorder may be in the middle of its last line.
    samples = [json.loads(line) for line in record.read_text().split("\n")[:-1]]
    for (begun, _), (ended, owners) in pairwise(samples):
        for owner, seconds in owners.items():
            names = [span.name for span in spans[owner] if span.begun <= (begun + ended) / 2 < span.ended] or [outside_classes(owner)]
            for name in names:
                used[name] += seconds / len(names)
    print(f"This run has used {sum(used.values()):.0f} s of processor time in {samples[-1][0] - samples[0][0]:.0f} s on {os.cpu_count()} cores.")
    print("processor  elapsed")
    for name in sorted(used, key=lambda name: -used[name]):
        duration = f"{elapsed[name]:.0f} s" if name in elapsed else ""
        print(f"{used[name]:7.0f} s {duration:>8}  {name}")


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), [Path(folder) for folder in sys.argv[2:]])
