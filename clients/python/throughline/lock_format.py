"""The keys and values of the map of locks and counters, as Java has them. Each parser raises ValueError for a text of another form."""

import re
from dataclasses import dataclass, replace
from typing import NamedTuple

from throughline.errors import RefusedError

MAP = "__throughline.locks"
DECLARATION = MAP + ": {key-format: any, value-format: text, semantics: cache, entry-ttl: row, whole-map-calls: refuse}"

# How many callers an entry remembers. This is a part of the format.
CALLERS = 32

# Java's trim removes these. Python's default is another set, which would give one name two locks.
_BLANKS = "".join(map(chr, range(0x21)))


def parse_name(kind: str, name: str) -> tuple[str, str]:
    """Returns the name without its group, and the key (ObjectName.java). Raises RefusedError."""
    if not isinstance(name, str):
        raise RefusedError("KEY_TYPE", f"The name of a {kind} must be a str, not {type(name).__name__}.")
    parts = [part.strip(_BLANKS) for part in name.split("@")]
    if len(parts) > 2 or not all(parts) or re.search(r"[\ud800-\udfff]", name):
        raise RefusedError("KEY_INVALID", f"The name {name!r} must be valid Unicode of the form 'object' or 'object@group'.")
    full = parts[0] if parts[-1].lower() == "default" else "@".join(parts)
    return parts[0], kind + ":" + full.replace("%", "%25").replace("@", "%40")


def wrapped(number: int) -> int:
    """Overflows as Java's long does."""
    return (number + 2**63) % 2**64 - 2**63


def parse_number(text: str, bits: int = 64) -> int:
    # Unlike Java, int accepts blanks and underscores.
    if not re.fullmatch(r"[+-]?\d+", text) or not -(1 << bits - 1) <= int(text) < 1 << bits - 1:
        raise ValueError(f"{text!r} is not a number of {bits} bits")
    return int(text)


class Write(NamedTuple):
    caller: str
    number: int
    version: int


class Entry(NamedTuple):
    """An object's state, and the last write of each recent caller, newest first (ObjectEntry.java)."""

    state: str
    writes: tuple[Write, ...] = ()

    @staticmethod
    def parse(text: str) -> Entry:
        form, state, *writes = text.split(" ")
        if form != "1":
            raise ValueError("it does not have format 1")
        fields = (write.split(":") for write in writes)
        return Entry(state, tuple(Write(caller, parse_number(number), parse_number(version)) for caller, number, version in fields))

    def __str__(self) -> str:
        return f"1 {self.state}" + "".join(f" {caller}:{number}:{version}" for caller, number, version in self.writes)

    @property
    def version(self) -> int:
        return self.writes[0].version if self.writes else 0

    def next(self, state: str, caller: str, number: int) -> Entry:
        others = (write for write in self.writes if write.caller != caller)
        return Entry(state, (Write(caller, number, self.version + 1), *others)[:CALLERS])

    def may_have_forgotten(self, version: float) -> bool:
        """Tells whether the caller who wrote a version may have dropped out of the list."""
        return len(self.writes) >= CALLERS and self.writes[-1].version > version


@dataclass(frozen=True)
class LockState:
    """A lock, which is free if it has no session (LockState.java)."""

    fence: int
    session: str = ""
    hold: int = 0
    count: int = 0
    wanted: bool = False

    @staticmethod
    def parse(text: str) -> LockState:
        if "," in text:
            fence, session, hold, count, wanted = text.split(",")
            lock = LockState(parse_number(fence), session, parse_number(hold), parse_number(count, 32), wanted == "1")
        else:
            lock = LockState(parse_number(text))
        if lock.fence < 0 or str(lock) != text:
            raise ValueError("its lock is malformed")
        return lock

    def __str__(self) -> str:
        return f"{self.fence},{self.session},{self.hold},{self.count},{self.wanted:d}" if self.session else str(self.fence)

    def without(self, ended_session: str) -> LockState:
        return LockState(self.fence) if self.session == ended_session else self

    def requested_by(self, session: str, hold: int, urgently: bool) -> LockState:
        """Gives a free lock to the caller. A held one stays with its holder."""
        if self.session:
            return replace(self, wanted=self.wanted or (urgently and self.session != session))
        if self.fence == 2**63 - 1:
            raise OverflowError("The lock has used up its fences.")
        return LockState(self.fence + 1, session, hold, 1)

    def with_count(self, count: int) -> LockState:
        return replace(self, count=count) if count else LockState(self.fence)
