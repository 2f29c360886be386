#!/usr/bin/env python3
"""Counts the tests in folders of JUnit reports, one folder for each tier: .ci/count-tests.py FOLDER...

It fails if a test failed, if a tier ran no test, or if a test was skipped although CI installs what it needs.
"""

import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

# CI cannot install these. Where a container engine answers, .ci/with-engine makes its tests fail instead of skip.
ACCEPTED_REASONS = ("no container engine answers", "a shallow clone lacks commit")
LONGEST_MESSAGE = 3_000


def outcome(test: ElementTree.Element) -> str:
    name = f"{test.get('classname')}.{test.get('name')}"
    if failures := test.findall("failure") + test.findall("error"):
        # Of a long log only the end may be kept, so the cause stands here too.
        message = " ".join(failures[0].get("message", "").split())
        print(f"{name} failed: {message[:LONGEST_MESSAGE]}")
        return "failed"
    skipped = test.find("skipped")
    if skipped is None:
        return "passed"
    reason = skipped.get("message") or skipped.text or "It gives no reason."
    if any(accepted in reason for accepted in ACCEPTED_REASONS):
        return "skipped"
    print(f"{name} was skipped, which counts as a failure in CI: {reason}")
    return "failed"


def main(tiers: list[str]) -> None:
    total: Counter[str] = Counter()
    for tier in tiers:
        outcomes: list[str] = []
        for file in sorted(Path(tier).rglob("TEST-*.xml")):
            report = ElementTree.parse(file).getroot()
            outcomes += map(outcome, report.iter("testcase"))
        if not outcomes:
            sys.exit(f"{tier} has no report of a test. Check which tags its profile selects in pom.xml.")
        print(f"{tier} has {len(outcomes)} tests.")
        total.update(outcomes)
    print(f"{total['passed']} passed, {total['failed']} failed, {total['skipped']} skipped")
    sys.exit(1 if total["failed"] else 0)


if __name__ == "__main__":
    main(sys.argv[1:] or sys.exit(__doc__))
