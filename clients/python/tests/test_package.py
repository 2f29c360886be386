"""The package as it is installed and as type checkers see it."""

import ast
import graphlib
import inspect
import shutil
import subprocess
import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path

import pytest
import throughline

pytestmark = pytest.mark.gate

FOLDER = Path(__file__).parents[1]
PIP = ("--quiet", "--disable-pip-version-check", "--no-index", "--no-build-isolation")


@pytest.fixture
def source(tmp_path: Path) -> Path:
    # A copy: a build leaves files behind.
    source = tmp_path / "repository" / "clients" / "python"
    shutil.copytree(FOLDER, source, ignore=shutil.ignore_patterns("target", "tests", "__pycache__"))
    return source


@pytest.fixture
def clean(tmp_path: Path) -> Path:
    """The Python of an environment that has what this one has, but for the package: pip finds what it depends on."""
    _run("venv", "--without-pip", tmp_path / "venv")
    packages = next((tmp_path / "venv").glob("lib/python*/site-packages"))
    (packages / "others.pth").write_text(sysconfig.get_path("purelib"))
    return tmp_path / "venv" / "bin" / "python"


def test_pip_makes_a_wheel_of_the_source_archive_and_installs_it(source: Path, clean: Path, tmp_path: Path):
    build = "import sys, setuptools.build_meta as backend; backend.build_sdist(sys.argv[1])"
    subprocess.run([sys.executable, "-c", build, tmp_path], cwd=source, check=True, capture_output=True)
    _run("pip", "wheel", *PIP, "--no-deps", "--wheel-dir", tmp_path, *tmp_path.glob("throughline-*.tar.gz"))
    _run("pip", "--python", clean, "install", *PIP, *tmp_path.glob("throughline-*.whl"))
    _is_installed(clean)


def test_pip_installs_it_from_the_repository(source: Path, clean: Path, tmp_path: Path):
    repository = tmp_path / "repository"
    committer = ("-c", "user.name=a", "-c", "user.email=a@localhost")
    for command in (("init", "-q"), ("add", "."), (*committer, "commit", "-q", "-m", "all")):
        subprocess.run(["git", *command], cwd=repository, check=True)
    url = f"git+{repository.as_uri()}#subdirectory=clients/python"
    _run("pip", "--python", clean, "install", *PIP, url)
    _is_installed(clean)


def _is_installed(python: Path) -> None:
    answer = subprocess.run(
        [python, "-c", "import throughline; print(throughline.__file__)"],
        cwd=python.parent, env={}, check=True, capture_output=True, text=True,
    )
    package = Path(answer.stdout.strip()).parent
    assert package.is_relative_to(python.parents[1])
    assert (package / "py.typed").exists()


def test_every_public_name_is_listed():
    listed = (FOLDER.parents[1] / "docs" / "public" / "python.txt").read_text(encoding="utf-8").splitlines()
    assert sorted(set(_public_names())) == listed, "Edit docs/public/python.txt, as docs/reference/compatibility.md allows."


def _public_names() -> Iterator[str]:
    for name in throughline.__all__:
        thing = getattr(throughline, name)
        if not isinstance(thing, type):
            yield name + _parameters(thing)
            continue
        yield name
        for own in (base for base in thing.__mro__ if base.__module__.startswith("throughline")):
            members = {**inspect.get_annotations(own), **vars(own)}
            yield from {f"{name}.{member}{_parameters(what)}" for member, what in members.items() if member[0] != "_"}


def _parameters(thing: object) -> str:
    return f"({', '.join(inspect.signature(thing).parameters)})" if inspect.isroutine(thing) else ""


def test_no_modules_import_each_other() -> None:
    modules = {f"throughline.{file.stem}": file for file in (FOLDER / "throughline").glob("*.py")}
    graphlib.TopologicalSorter({name: modules.keys() & _imports(file) for name, file in modules.items()}).prepare()


def _imports(file: Path) -> Iterator[str]:
    """Includes the imports in functions, and those for type checkers."""
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            yield from (str(node.module), *(f"{node.module}.{alias.name}" for alias in node.names))


def test_its_types_hold():
    _run("mypy", "--cache-dir", FOLDER / "target" / "mypy")


def _run(module: str, *arguments: object) -> None:
    command = [sys.executable, "-m", module, *(str(argument) for argument in arguments)]
    answer = subprocess.run(command, cwd=FOLDER, capture_output=True, text=True)
    assert answer.returncode == 0, answer.stdout + answer.stderr
