"""Maps that throughline.yaml declares by a pattern, or by undeclared-maps: store."""

from collections.abc import Callable
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
import throughline
import yaml
from conftest import Open, changed_settings
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from test_key_formats import eventually
from test_settings import GOOD, read
from throughline import Decision, Reading, ServedBy, SettingsError
from throughline.settings import KeyFormat, MapSettings, ValueFormat

PATTERNS = (
    GOOD
    + """  "Orders-*": {value-format: text}
  "Orders-eu-*": {value-format: json}
  "*.old": {value-format: binary, schema: archive}
excluded-maps: [sessions, "Orders-tmp-*"]
undeclared-maps: store
"""
)


@pytest.fixture(autouse=True)
def password(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PASSWORD_OF_THE_TEST", "a secret")


@pytest.mark.parametrize(
    "name, schema",
    [
        ("kv", "kv"),
        ("kv@x", "undeclared_maps"),
        ("Orders-", "orders_any"),
        ("Orders-1.old", "orders_any"),
        ("Orders-eu-1", "orders_eu_any"),
        ("orders-1", "undeclared_maps"),
        ("a.old@x", "archive"),
        ("a@x.old", "undeclared_maps"),
        ("sessions-2", "undeclared_maps"),
        pytest.param("ä" * 256, "undeclared_maps", id="512 bytes"),
    ],
)
def test_the_exact_name_wins_and_then_the_longest_pattern(tmp_path: Path, name: str, schema: str):
    found = read(tmp_path, PATTERNS).map(name)
    assert (found.name, found.schema, found.shares_table) == (name, schema, name != "kv")


@pytest.mark.parametrize("name", ["sessions", "sessions@x", "Orders-tmp-1", "__sql.catalog"])
def test_no_pattern_takes_an_excluded_map_or_one_of_hazelcasts(tmp_path: Path, name: str):
    with pytest.raises(SettingsError, match="has no map"):
        read(tmp_path, PATTERNS).map(name)


@pytest.mark.parametrize("name", ["", "Orders-*", "*", "a\n", "a\ud800", pytest.param("ä" * 256 + "a", id="513 bytes")])
def test_a_name_that_no_row_can_have_is_refused(tmp_path: Path, name: str):
    with pytest.raises(SettingsError, match="cannot be stored"):
        read(tmp_path, PATTERNS).map(name)


def test_undeclared_maps_store_needs_no_maps(tmp_path: Path):
    settings = read(tmp_path, GOOD.partition("maps:")[0] + "undeclared-maps: store\n")
    assert settings.map("m") == MapSettings(
        "m", ValueFormat.ANY, "undeclared_maps", 1 << 20, key_format=KeyFormat.ANY, shares_table=True
    )


@pytest.mark.parametrize(
    "lines, fault",
    [
        ('  "a*b*": {value-format: text}\n', "a pattern has one"),
        ('  "a*": {value-format: text}\n  "*b": {value-format: text}\n', "neither is longer"),
        ('  "*": {value-format: text}\nundeclared-maps: store\n', "remove one of the two"),
        ("undeclared-maps: keep\n", "one of refuse, memory, store"),
    ],
)
def test_a_bad_declaration_is_refused(tmp_path: Path, lines: str, fault: str):
    with pytest.raises(SettingsError, match=fault):
        read(tmp_path, GOOD + lines)


def test_the_maps_of_a_pattern_share_a_table_but_no_entries(open_resilient: Open):
    resilient = open_resilient(fallback={"cache-timeout": "30s", "overlay": "1h"})
    one, other = (resilient.map(f"orders-{uuid4()}") for _ in range(2))
    keys = list(range(20))

    one.put_all(dict.fromkeys(keys, "one"))
    for key in keys:
        assert other.replace(key, "one", "stolen") == Decision(False, None)
        assert other.put_if_absent(key, "other").applied
        assert one.replace(key, "one", "replaced").applied
    other.remove(0)

    assert one.get_all(keys) == dict.fromkeys(keys, Reading("replaced", ServedBy.SHARD))
    assert [found.value for found in other.get_all(keys).values()] == [None] + ["other"] * 19
    by_members = open_resilient(fallback={"cache-timeout": "30s"}).map(other.name)
    eventually(lambda: by_members.get(1) == Reading("other", ServedBy.CACHE))


def test_standbys_answer_for_one_map_of_a_pattern(open_resilient: Open):
    resilient = open_resilient(read={"from": "standby"})
    one, other = (f"stored-{uuid4()}" for _ in range(2))
    resilient.map(one).put("a", 1)
    resilient.map(other).put_all({"a": 2, "b": 2})
    operations = resilient._operations(one)
    keys = [operations._conversions.key_column(key) for key in "ab"]

    def on_standbys() -> list[Any]:
        found = {}
        for shard in resilient._fallbacks.shards.values():
            with shard._pool.connection() as primary:
                found.update(shard.standbys.read(primary, operations.settings, keys) or {})
        return [operations._conversions.from_column(found.get(key)) for key in keys]

    eventually(lambda: on_standbys() == [1, None])


ConnectWith = Callable[..., throughline.ResilientGrid]


@pytest.fixture
def connect_with(grid: GridUnderTest, tmp_path: Path) -> ConnectWith:
    """Connects with other maps than the members have."""

    def connect_with(maps: dict[str, Any], undeclared: str = "refuse") -> throughline.ResilientGrid:
        file = tmp_path / "throughline.yaml"
        settings = {**yaml.safe_load(changed_settings(grid)), "maps": maps, "undeclared-maps": undeclared}
        del settings["excluded-maps"]
        file.write_text(yaml.safe_dump(settings))
        return throughline.connect(file, grid.members)

    return connect_with


def test_an_undeclared_map_is_stored_where_the_members_look(connect_with: ConnectWith, client: HazelcastClient):
    name = f"stored-{uuid4()}"
    with connect_with({}, "store") as resilient:
        assert resilient.map(name).put_if_absent((1, 2), {"a": 1}).applied
    assert client.get_map(name).blocking().get((1, 2)) == {"a": 1}


def test_a_map_that_the_members_keep_in_memory_cannot_be_opened(connect_with: ConnectWith):
    with connect_with({"*": {"key-format": "any", "value-format": "any", "semantics": "plain", "schema": "results"}}) as resilient:
        with pytest.raises(SettingsError, match="'in_memory' stays in memory"):
            resilient.map("in_memory")
        assert resilient.map(f"results-{uuid4()}").put_if_absent("a", 1).applied


@pytest.mark.parametrize(
    "maps, fault",
    [
        ({"orders-1": {"key-format": "long", "value-format": "text", "schema": "orders_any"}}, "made for a pattern"),
        ({"kv*": {"value-format": "text", "schema": "kv"}}, "made for one map"),
        ({"orders-*": {"key-format": "integer", "value-format": "text"}}, "has key-format integer"),
    ],
)
def test_a_declaration_that_does_not_fit_the_table_is_refused(connect_with: ConnectWith, maps: dict[str, Any], fault: str):
    with pytest.raises(SettingsError, match=fault):
        connect_with(maps)
