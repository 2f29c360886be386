"""Decides which pattern of throughline.yaml a map's name belongs to, by the members' rules (MapPatterns.java)."""

import re
from dataclasses import dataclass

_MAX_NAME_BYTES = 512
_NAME = re.compile(r"[^*\x00-\x1f\ud800-\udfff]+")
NAME_RULE = f"1 to {_MAX_NAME_BYTES} bytes of valid Unicode, without * or control characters"

# Hazelcast knows one wildcard in a pattern, and cuts a map's name off at an @ before it compares.
PATTERN = re.compile(r"(?!__)[^*@]*\*[^*@]*")

_HAZELCASTS_OWN = "__*"


@dataclass(frozen=True)
class MapPatterns:
    """The patterns under `maps`, and the names and patterns under `excluded-maps`."""

    patterns: tuple[str, ...] = ()
    excluded: tuple[str, ...] = ()

    def winner(self, name: str) -> str | None:
        """Returns the longest pattern that matches the name, unless the name is excluded."""
        base = name.partition("@")[0]
        if any(matches(excluded, base) for excluded in (_HAZELCASTS_OWN, *self.excluded)):
            return None
        return max((pattern for pattern in self.patterns if matches(pattern, base)), key=len, default=None)


def is_storable(name: str) -> bool:
    return _NAME.fullmatch(name) is not None and len(name.encode()) <= _MAX_NAME_BYTES


def default_schema(name: str) -> str:
    """Returns the schema of a map or pattern that names none. It need not be an allowed one."""
    if "*" not in name and not re.fullmatch("[ -~]+", name):
        return name
    return re.sub("[^a-z0-9_]", "_", name.replace("*", "any").lower())


def tie(one: str, other: str) -> bool:
    """Returns whether some name matches both patterns, and neither wins."""
    (prefix, _, suffix), (other_prefix, _, other_suffix) = one.partition("*"), other.partition("*")
    name = max(prefix, other_prefix, key=len) + max(suffix, other_suffix, key=len)
    return len(one) == len(other) and matches(one, name) and matches(other, name)


def matches(pattern: str, name: str) -> bool:
    prefix, wildcard, suffix = pattern.partition("*")
    return name.startswith(prefix) and name.endswith(suffix) if wildcard else name == pattern
