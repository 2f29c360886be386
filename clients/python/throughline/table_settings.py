"""The settings of a map that names one of the user's own tables."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from throughline.yaml_section import Section


@dataclass(frozen=True)
class ColumnRule:
    column: str
    field: str
    read_only: bool = False
    omit: bool = False


@dataclass(frozen=True)
class UserTable:
    """The name is as throughline.yaml has it. Commas separate several key columns. Without any, the table's primary key is the key."""

    name: str
    shard: str
    key_column: str = ""
    read_only: bool = False
    allow_inserts: bool = False
    has_records: bool = False
    rules: tuple[ColumnRule, ...] = ()
    shard_stated: bool = field(default=True, compare=False)

    def rule_of(self, column: str) -> ColumnRule:
        return next((rule for rule in self.rules if rule.column == column), ColumnRule(column, column))


def read_user_table(map: Section, shards: Sequence[str]) -> UserTable:
    columns = map.section("columns")
    return UserTable(
        name=map.text("table"),
        shard=map.choice("shard", shards[0] if len(shards) == 1 else None, shards),
        key_column=",".join(map.one_or_more("key-column")),
        read_only=map.flag("read-only"),
        allow_inserts=map.flag("allow-inserts"),
        has_records=map.choice("value-format", "json", ["json", "columns"]) == "columns",
        rules=tuple(_rule(name, columns.section(name)) for name in columns.names()),
        shard_stated=map.has("shard"),
    )


def _rule(column: str, section: Section) -> ColumnRule:
    rule = ColumnRule(column, section.text("field", column), section.flag("read-only"), section.flag("omit"))
    section.refuse_unknown_keys()
    return rule
