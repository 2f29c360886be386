"""Finds the project's tests, and says which run has each of them: the gate, the rest or the soak.

The gate has the default tier, and the tests that the page of promises or gate.txt names. The rest has all other tests of the tiers slow
and faults. Neither list says what is left out, so a new test always belongs to a run.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree

PROMISES = Path("docs/reference/promises.md")
GATE = Path(".ci/gate.txt")
PROMISED_TEST = re.compile(r"`(\w+(?:Test|IT)|test_\w+\.py)(?:#([\w*]+))?`")
# pytest also runs the tests of the examples from here.
PYTHON_MODULE = "clients/python"

# The formatter puts each annotation on a line of its own. ArchUnit's rules are fields, which count as methods.
JAVA_TOKEN = re.compile(
    r"""^(?P<indent>\ *)(?:
        @Tag\("(?P<tag>[\w-]+)"\)
      | @(?P<test>Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\b
      | (?:(?:public|protected|static|final)\ )*(?:void|ArchRule|\w+<[^(\n]+>)\s+(?P<method>\w+)(?:\(|\ =))""",
    re.MULTILINE | re.VERBOSE,
)


@dataclass(frozen=True)
class Test:
    """A method in Java, a file in Python, or all scripts that test a module."""

    module: str
    # The module's folder stands for its scripts.
    source: Path
    # It is empty except in Java.
    method: str
    tier: str

    @property
    def name(self) -> str:
        """Returns what the lists call the test's source. Classes of different modules may share a name."""
        return self.source.name.removesuffix(".java") if self.source.suffix else self.module

    def is_named(self, name: str, methods: str) -> bool:
        return name in (self.name, self.module) and (not self.method or fnmatchcase(self.method, methods or "*"))


def modules(folder: Path = Path()) -> Iterator[Path]:
    """Yields the modules of the build that are below this folder."""
    for child in ElementTree.parse(folder / "pom.xml").iterfind("{*}modules/{*}module"):
        yield folder / (child.text or "")
        yield from modules(folder / (child.text or ""))


def tier_of(tags: set[str]) -> str:
    """The profiles of pom.xml give a test with several tags to the latest tier."""
    if tags & {"soak", "sabotage"}:
        return "soak"
    return next((tier for tier in ("faults", "slow") if tier in tags), "default")


def java_tests(source: Path) -> Iterator[Test]:
    text = source.read_text(encoding="utf-8")
    # The tests of an abstract class run as part of the classes that extend it.
    if re.search(r"^(public )?abstract class", text, re.MULTILINE):
        return
    of_class: set[str] = set()
    of_method: set[str] = set()
    is_test = False
    for token in JAVA_TOKEN.finditer(text):
        if token["tag"]:
            (of_method if token["indent"] else of_class).add(token["tag"])
        elif token["test"]:
            is_test = True
        else:
            if is_test:
                yield Test(source.as_posix().partition("/src/test/")[0], source, token["method"], tier_of(of_class | of_method))
            of_method, is_test = set(), False


def sources(folder: Path = Path()) -> Iterator[Path]:
    """Yields the files that may have tests. Builds, local grids and Python's environments hold none of ours."""
    for path in sorted(folder.iterdir()):
        if not path.is_dir():
            if fnmatchcase(path.as_posix(), "*/src/test/java/*.java") or path.match("test_*.py"):
                yield path
        elif not (path.name.startswith(".") or path.name in ("target", "node_modules") or (path / "pyvenv.cfg").exists()):
            yield from sources(path)


def python_tests(source: Path, module: str) -> Iterator[Test]:
    text = source.read_text(encoding="utf-8")
    marked = text.count("@pytest.mark.soak")
    all_marked = re.search(r"^pytestmark = .*mark\.soak", text, re.MULTILINE) or marked >= text.count("def test_")
    if marked or all_marked:
        yield Test(module, source, "", "soak")
    if not all_marked:
        yield Test(module, source, "", "slow")


def all_tests() -> Iterator[Test]:
    scripted = [module for module in modules() if "${tests.scripts.skip}" in (module / "pom.xml").read_text(encoding="utf-8")]
    for source in sources():
        if source.suffix == ".java":
            yield from java_tests(source)
        else:
            yield from python_tests(source, next((str(module) for module in scripted if module in source.parents), PYTHON_MODULE))
    yield from (Test(str(module), module, "", "slow") for module in scripted if str(module) != PYTHON_MODULE)


def listed_in_gate() -> list[tuple[str, str]]:
    """Returns the name and the pattern of methods from each line of gate.txt."""
    lines = [line for line in GATE.read_text(encoding="utf-8").splitlines() if line.strip() and not line.startswith("#")]
    return [line.split()[0].partition("#")[::2] for line in lines]


def promised() -> list[tuple[str, str]]:
    return PROMISED_TEST.findall(PROMISES.read_text(encoding="utf-8"))


def tests_by_run() -> dict[str, list[Test]]:
    named = listed_in_gate() + promised()
    runs: dict[str, list[Test]] = {"gate": [], "rest": [], "soak": []}
    for test in all_tests():
        in_gate = test.tier == "default" or any(test.is_named(*each) for each in named)
        runs["soak" if test.tier == "soak" else "gate" if in_gate else "rest"].append(test)
    return runs
