"""Reads the password of the database role, from a file that others can't read or from the environment."""

import logging
import os
import stat
import threading
from dataclasses import dataclass, field
from pathlib import Path

from throughline.settings_text import decoded
from throughline.yaml_section import Section

_log = logging.getLogger("throughline")


@dataclass
class Password:
    """A password that follows its file, if it has one. Its repr doesn't show it. Thread-safe."""

    _value: str = field(repr=False)
    _file: Path | None = field(default=None, repr=False)
    _reported: str = field(default="", repr=False, compare=False)
    _lock: threading.Lock = field(default_factory=threading.Lock, repr=False, compare=False)

    def current(self) -> str:
        """A file that is being replaced can be missing or empty for a moment. The last usable password then stands in."""
        if self._file is None:
            return self._value
        with self._lock:
            try:
                self._value = _content(self._file)
                self._reported = ""
            except ValueError as problem:
                if str(problem) != self._reported:
                    _log.warning("The password that was last read stays in use, because %s", problem)
                    self._reported = str(problem)
            return self._value


def read_password(database: Section, folder: Path) -> Password:
    in_file, in_environment = database.has("password-file"), database.has("password-env")
    file = database.text("password-file", "")
    variable = database.text("password-env", "")
    if in_file == in_environment:
        database.problem("password-file", "exactly one of password-file and password-env is expected")
        return Password("")
    return _from_file(database, folder / file) if in_file else _from_environment(database, variable)


def _from_environment(database: Section, variable: str) -> Password:
    password = os.environ.get(variable, "")
    if not password:
        database.problem("password-env", f"the environment has no {variable}")
    return Password(password)


def _from_file(database: Section, file: Path) -> Password:
    try:
        # The application may change its directory. Links stay unresolved, because Kubernetes replaces a secret by changing one.
        return Password(_content(file), file.absolute())
    except ValueError as problem:
        database.problem("password-file", str(problem))
        return Password("")


def _content(file: Path) -> str:
    """Raises ValueError with what is wrong with the file, and never with its content."""
    try:
        is_open = _is_open_to_others(file)
        password = decoded(file.read_bytes()).rstrip("\r\n")
    except (OSError, ValueError) as error:
        raise ValueError(f"{file} can't be read: {error}") from None
    if is_open:
        raise ValueError(f"{file} can be read by others; chmod 600 {file}")
    if not password:
        raise ValueError(f"{file} is empty")
    return password


def _is_open_to_others(file: Path) -> bool:
    """Container engines mount secrets readable to all, on a read-only file system: there the container is the wall."""
    if os.name != "posix":
        return False
    mode = file.stat().st_mode
    mounted = os.statvfs(file).f_flag & os.ST_RDONLY and not mode & (stat.S_IWGRP | stat.S_IWOTH)
    return bool(mode & (stat.S_IRWXG | stat.S_IRWXO)) and not mounted
