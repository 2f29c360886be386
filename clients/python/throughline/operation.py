"""What is done to which row, as every error about it says."""

from dataclasses import dataclass
from enum import Enum
from typing import Any

from throughline.errors import RefusedError, UnknownOutcomeError
from throughline.rows import Key

_SHOWN_CHARACTERS = 80


class Verb(Enum):
    PUT = "put"
    REMOVE = "remove"
    LOAD = "load"


@dataclass(frozen=True)
class Operation:
    verb: Verb
    map: str
    key: Key
    partition: int
    shard: str

    def refused(self, code: str, what: str, way_out: str) -> RefusedError:
        """Takes what happened and what to do, a sentence."""
        past = "read" if self.verb is Verb.LOAD else "stored"
        return RefusedError(code, f"{self}: {what.removesuffix('.')}. Nothing was {past}. {way_out}")

    def unknown(self, code: str, what: str, way_out: str) -> UnknownOutcomeError:
        return UnknownOutcomeError(code, f"{self}: {what.removesuffix('.')}. It may be stored, now or later. {way_out}")

    def __str__(self) -> str:
        return f"{named(self.verb, self.map, self.key)} (partition {self.partition}, {self.shard})"


def named(verb: Verb, map: str, key: Any) -> str:
    return f"{verb.value} of key {shown(key)} in map '{map}'"


def shown(key: Any) -> str:
    """The key as an error shows it: on one line, cut when long."""
    try:
        text = str(key)
    except ValueError:  # Python refuses to print an int of more than 4,300 digits.
        text = f"<{type(key).__name__}>"
    cut = "".join(c if c.isprintable() else _escaped(c) for c in text[:_SHOWN_CHARACTERS])
    return f"'{cut}…'" if len(text) > _SHOWN_CHARACTERS else f"'{cut}'"


def _escaped(character: str) -> str:
    return f"\\u{ord(character):04x}"
