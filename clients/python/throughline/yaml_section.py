"""A mapping of a YAML file whose every fault is noted with its line and key, so that all are named at once.

The known keys, their defaults and their bounds come from declared_keys.py.
"""

import difflib
import re
from collections.abc import Collection, Iterator, Sequence
from enum import Enum
from typing import Any

import yaml

from throughline.declared_keys import KEYS

# Earlier releases had these keys. They are accepted and ignored, as by the members.
_RETIRED = {"strict-lease", "speed-ups.stacked-stores", "speed-ups.stacked-put-all", "speed-ups.shared-commits"}

_DURATION = re.compile(r"([0-9]{1,9})(ms|s|m|h|d)")
_SECONDS = {"ms": 0.001, "s": 1.0, "m": 60.0, "h": 3600.0, "d": 86400.0}


class Section:
    def __init__(self, problems: list[str], path: str, node: yaml.Node | None, line: int = 1, declared: str = ""):
        """`declared` is what the paths of its keys start with in KEYS."""
        self._problems = problems
        self._path = path
        self._line = node.start_mark.line + 1 if node is not None else line
        self._declared = declared
        self._nodes = self._read(node)

    def _read(self, node: yaml.Node | None) -> dict[str, yaml.Node]:
        nodes: dict[str, yaml.Node] = {}
        if node is None or node.tag == "tag:yaml.org,2002:null":
            return nodes
        if not isinstance(node, yaml.MappingNode):
            self._problem(node, "", "is no block of keys")
            return nodes
        for key_node, value in node.value:
            key = str(key_node.value)
            if key in nodes:
                self._problem(key_node, key, "stands twice")
            nodes[key] = value
        return nodes

    def names(self) -> list[str]:
        """The keys that stand in it, for a block whose keys are names."""
        return list(self._nodes)

    def has(self, key: str) -> bool:
        return key in self._nodes

    def section(self, key: str) -> Section:
        declared = self._declared + (key if self._declared + key in KEYS and "." not in key else "*")
        return Section(self._problems, self._name(key), self._nodes.get(key), self._line, declared + ".")

    def text(self, key: str, default: str | None = None) -> str:
        node = self._scalar(key)
        return self._default(key, default) if node is None else str(node.value)

    def text_in_form(self, key: str, default: str) -> str:
        node, form = self._scalar(key), self._facts(key)["form"]
        if node is not None and not re.fullmatch(form, node.value):
            self._problem(node, key, f"is {node.value}, which has not the form {form}")
        return default if node is None else str(node.value)

    def choice(self, key: str, default: str | None = None, choices: Sequence[str] | None = None) -> str:
        node = self._scalar(key)
        if node is None:
            return self._default(key, default)
        allowed = self._facts(key)["choices"] if choices is None else choices
        if node.value not in allowed:
            self._problem(node, key, f"is {node.value} where one of {', '.join(allowed)} is expected")
        return str(node.value)

    def member[E: Enum](self, key: str, kind: type[E], default: E | None = None) -> E:
        """Accepts only what the enum has, because the client can handle nothing else."""
        members = {member.value: member for member in kind}
        chosen = self.choice(key, default.value if default else None, list(members))
        return members.get(chosen, next(iter(kind)))

    def flag(self, key: str) -> bool:
        text = self.text(key)
        if text.lower() not in ("true", "false"):
            self.problem(key, f"is {text} where true or false is expected")
        return text.lower() == "true"

    def number(self, key: str, default: int | None = None) -> int:
        low, high = self._facts(key)["bounds"]
        default = int(self._facts(key)["default"]) if default is None else default
        node = self._scalar(key)
        if node is None:
            return default
        if node.tag != "tag:yaml.org,2002:int" or not node.value.isdecimal():
            self._problem(node, key, f"is {node.value} where a whole number is expected")
            return default
        if not low <= int(node.value) <= high:
            self._problem(node, key, f"is {node.value}, which is outside {low} to {high}")
        return int(node.value)

    def seconds(self, key: str) -> float:
        low, high = self._facts(key)["bounds"]
        default: float = self._facts(key)["default"]
        node = self._scalar(key)
        if node is None:
            return default
        match = _DURATION.fullmatch(node.value)
        if match is None:
            self._problem(
                node,
                key,
                f"is {node.value} where a time with its unit is expected, such as 15s or 250ms; units are ms, s, m, h and d",
            )
            return default
        seconds = int(match.group(1)) * _SECONDS[match.group(2)]
        if not low <= seconds <= high:
            self._problem(node, key, f"is {node.value}, which is outside {low:g}s to {high:g}s")
        return seconds

    def texts(self, key: str) -> Iterator[tuple[str, str]]:
        """Each text of a list, with the name of its place."""
        node = self._nodes.get(key)
        if not isinstance(node, yaml.SequenceNode) or not node.value:
            self.problem(key, "is no list" if node is not None else "is missing")
            return
        for index, item in enumerate(node.value):
            if isinstance(item, yaml.ScalarNode):
                yield f"{key}[{index}]", item.value
            else:
                self._problem(item, f"{key}[{index}]", "is no text")

    def one_or_more(self, key: str) -> list[str]:
        """The text at this key, or the texts of a list there. It is empty if the key is absent."""
        if isinstance(self._nodes.get(key), yaml.SequenceNode):
            return [text for _, text in self.texts(key)]
        return [self.text(key, "")] if self.has(key) else []

    def refuse_unknown_keys(self, unknown_here: Collection[str] = ()) -> None:
        """Keys that are of no use to a client are known too. The members check their values."""
        below = (path.removeprefix(self._declared) for path in KEYS if path.startswith(self._declared))
        known = [key for key in below if "." not in key and key not in unknown_here]
        for key, node in self._nodes.items():
            if key not in known and self._name(key) not in _RETIRED:
                near = difflib.get_close_matches(key.replace("_", "-"), known, n=1)
                hint = f"did you mean {near[0]}? " if near else ""
                self._problem(node, key, f"unknown key; {hint}known here: {', '.join(known)}")

    def problem(self, key: str, what: str) -> None:
        self._problem(self._nodes.get(key.split("[")[0]), key, what)

    def _problem(self, node: yaml.Node | None, key: str, what: str) -> None:
        line = self._line if node is None else node.start_mark.line + 1
        self._problems.append(f"line {line}, {self._name(key)}: {what}")

    def _name(self, key: str) -> str:
        return ".".join(part for part in (self._path, key) if part) or "the file"

    def _scalar(self, key: str) -> yaml.ScalarNode | None:
        node = self._nodes.get(key)
        if node is None or node.tag == "tag:yaml.org,2002:null":
            return None
        if not isinstance(node, yaml.ScalarNode):
            self._problem(node, key, "is no single value")
            return None
        return node

    def _facts(self, key: str) -> dict[str, Any]:
        return KEYS[self._declared + key]

    def _default(self, key: str, default: str | None) -> str:
        found = self._facts(key).get("default") if default is None else default
        if found is None:
            self._problem(None, key, "is missing")
            return ""
        return str(found)
