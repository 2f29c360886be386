#!/usr/bin/env python3
"""Fails if the output of mvn test-compile -Plint has a warning that counts: .ci/check-warnings.py LOG

A file is exempt from the checks that are newer than it is. Error Prone itself can exempt a file only from all checks.
"""

import re
import subprocess
import sys
from pathlib import Path

# Error Prone has added or widened these checks since the version that this commit was linted with.
EARLIER_COMMIT = "c83e99e6"
NEWER_CHECKS = {
    "AnnotateFormatMethod",
    "BoxingComparator",
    "ExposedPrivateType",
    "IfChainToSwitch",
    "InlineFormatString",
    "JUnitMethodInvoked",
    "JdkObsolete",
    "ListRemoveAmbiguous",
    "MixedMutabilityReturnType",
    "NotJavadoc",
    "PreferCharsetOverload",
    "ReferenceEquality",
    "UnnamedVariable",
}
WARNING = re.compile(r"^\[WARNING\] (?P<file>.+?\.java):\[[\d,]+\] (?:\[(?P<check>\w+)\])?.*", re.MULTILINE)


def main(log: str) -> None:
    listed = subprocess.run(["git", "ls-tree", "-r", "--name-only", EARLIER_COMMIT], capture_output=True, text=True, check=False)
    if listed.returncode:
        print(f"All files count as old, because a shallow clone lacks commit {EARLIER_COMMIT}.")
    # The log has absolute paths, of a copy of the sources.
    old_files = tuple(f"/{file}" for file in listed.stdout.splitlines()) or (".java",)
    counted = [
        warning[0]
        for warning in WARNING.finditer(Path(log).read_text(encoding="utf-8"))
        if not (warning["check"] in NEWER_CHECKS and warning["file"].endswith(old_files))
    ]
    sys.exit("\n".join(counted) or None)


if __name__ == "__main__":
    main(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__)
