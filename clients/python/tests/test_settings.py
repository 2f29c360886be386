"""A throughline.yaml that can't be used is refused, with each fault's line and key."""

import json
import os
import re
from pathlib import Path

import pytest
import throughline
from throughline.declared_keys import KEYS
from throughline.server import conninfo
from throughline.settings import Durability, Host, KeyFormat, MapSettings, ReadFrom, Settings, ValueFormat
from throughline.table_settings import ColumnRule, UserTable

from grid_under_test import GridUnderTest

GOOD = """\
database: {password-env: PASSWORD_OF_THE_TEST}
shards:
  shard-1: {hosts: ["db1:5432", "[::1]:5433"]}
maps:
  kv: {value-format: text}
"""


@pytest.fixture(autouse=True)
def environment(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PASSWORD_OF_THE_TEST", "a secret")


def read(folder: Path, text: str) -> Settings:
    file = folder / "throughline.yaml"
    file.write_text(text)
    return Settings.read(file)


def test_what_is_not_there_has_the_defaults_of_the_members(tmp_path: Path):
    settings = read(tmp_path, GOOD)
    assert (settings.partitions, settings.database, settings.user, settings.password.current()) == (
        271,
        "throughline",
        "throughline",
        "a secret",
    )
    assert settings.shards == {"shard-1": (Host("db1", 5432), Host("::1", 5433))}
    assert settings.maps == {"kv": MapSettings("kv", ValueFormat.TEXT, "kv", 1 << 20)}
    assert (settings.connect_timeout, settings.socket_timeout, settings.start_timeout) == (2, 5, 30)
    assert (settings.cache_timeout, settings.direct_timeout, settings.overlay) == (0.25, 15, 5)
    assert (settings.connections, settings.queue_limit, settings.max_clock_skew) == (4, 5000, 60)
    assert settings.refuse_degraded
    assert "secret" not in repr(settings)
    for key in ("refresh-ahead: 0.8", "initial-load: all", "outside-writes: seen-at-once", "keep-for: 6h"):
        assert read(tmp_path, GOOD.replace("text}", f"text, {key}}}")) == settings  # of use to members only


def test_a_retired_key_is_ignored(tmp_path: Path):
    assert read(tmp_path, GOOD + "strict-lease: true\n") == read(tmp_path, GOOD)
    assert read(tmp_path, GOOD + "speed-ups: {stacked-stores: false, shared-commits: false}\n") == read(tmp_path, GOOD)


def test_who_reads_the_rows_is_said_for_all_maps_or_for_one(tmp_path: Path):
    text = GOOD + "  documents: {value-format: json, read-from: any}\nread: {from: standby, lanes: 4}\n"
    maps = read(tmp_path, text).maps
    assert (maps["kv"].read_from, maps["documents"].read_from) == (ReadFrom.STANDBY, ReadFrom.ANY)


@pytest.mark.parametrize("key_format", KeyFormat)
def test_a_map_names_its_key_format(tmp_path: Path, key_format: KeyFormat):
    text = GOOD.replace("{value", f"{{key-format: {key_format.value}, value")
    assert read(tmp_path, text).maps["kv"].key_format is key_format


def test_the_client_has_every_choice_that_the_members_have() -> None:
    enums = {"durability": Durability, "read.from": ReadFrom, "maps.*.key-format": KeyFormat, "maps.*.value-format": ValueFormat}
    for key, enum in enums.items():
        assert [member.value for member in enum] == KEYS[key]["choices"]


def test_a_map_may_name_a_table_of_the_user(tmp_path: Path):
    text = """\
  Plain Customers: {table: customers}
  orders:
    table: sales.orders
    shard: shard-1
    key-column: number
    read-only: true
    allow-inserts: true
    value-format: columns
    type-name: Order
    columns: {total: {field: sum, read-only: true}, secret: {omit: true}}
"""
    maps = read(tmp_path, GOOD + text).maps
    rules = (ColumnRule("total", "sum", read_only=True), ColumnRule("secret", "secret", omit=True))
    assert maps["Plain Customers"].user_table == UserTable("customers", "shard-1")
    assert maps["orders"].user_table == UserTable("sales.orders", "shard-1", "number", True, True, True, rules)
    assert maps["kv"].user_table is None


def test_the_file_of_the_repository_can_be_read(tmp_path: Path):
    text = (Path(__file__).parents[3] / "config" / "throughline.yaml").read_text(encoding="utf-8")
    (tmp_path / "secrets").mkdir()
    password = tmp_path / "secrets" / "throughline.password"
    password.write_text("a secret\n")
    password.chmod(0o600)
    assert list(read(tmp_path, text).maps) == ["kv", "documents", "blobs"]
    # And so it can with all that it shows in comments, which are the defaults.
    text_with_defaults = re.sub(r"^( *)# ( *[a-z][a-z-]*:( .*)?)$", r"\1\2", text.split("\n", 1)[1], flags=re.MULTILINE)
    assert "\nconnections:\n  tls: prefer" in text_with_defaults
    assert read(tmp_path, text_with_defaults) == read(tmp_path, text)


def test_the_servers_certificate_is_verified_as_the_file_says(tmp_path: Path):
    certificate = tmp_path / "ca.pem"
    certificate.write_text("")
    settings = read(tmp_path, GOOD + "connections: {tls: verify-full, root-certificate: ca.pem}\n")
    said = conninfo(settings, settings.shards["shard-1"][0])
    assert "sslmode=verify-full" in said and f"sslrootcert={certificate}" in said
    assert "sslmode=prefer" in conninfo(read(tmp_path, GOOD), settings.shards["shard-1"][0])


@pytest.mark.parametrize(
    ("more", "host", "sslmode"),
    [
        ("security: {}", "db.example", "verify-full"),
        ("security: {mode: accept}", "127.example", "verify-full"),
        ("security: {}\nconnections: {root-certificate: system}", "db.example", "verify-full"),
        ("security: {}", "127.0.0.1", "prefer"),
        ("security: {}", "::1", "prefer"),
        ("security: {}\nconnections: {tls: prefer}", "db.example", "prefer"),
        ("security: {mode: off}", "db.example", "prefer"),
    ],
)
def test_a_secure_grid_verifies_a_server_beyond_loopback(tmp_path: Path, more: str, host: str, sslmode: str):
    assert f"sslmode={sslmode}" in conninfo(read(tmp_path, GOOD + more), Host(host, 5432))


def test_the_systems_authorities_are_those_that_python_trusts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    bundle = tmp_path / "bundle.pem"
    bundle.touch()
    monkeypatch.setenv("SSL_CERT_FILE", str(bundle))
    settings = read(tmp_path, GOOD + "connections: {tls: verify-full, root-certificate: system}\n")
    assert f"sslrootcert={bundle}" in conninfo(settings, settings.shards["shard-1"][0])


@pytest.mark.parametrize("vector", json.loads((Path(__file__).parents[2] / "vectors" / "schemas.json").read_bytes()))
def test_default_schemas_are_those_of_the_vectors(tmp_path: Path, vector: dict):
    text = GOOD.partition("  kv:")[0] + "".join(f"  {json.dumps(name)}: {{value-format: text}}\n" for name in vector["maps"])
    if vector["schemas"] is None:
        with pytest.raises(throughline.SettingsError, match="schema: is missing|a schema of its own"):
            read(tmp_path, text)
    else:
        assert [map.schema for map in read(tmp_path, text).maps.values()] == vector["schemas"]


FAULTS = {
    "anyone's certificate": (GOOD + "connections: {root-certificate: system}\n", ["which needs tls: verify-full"]),
    "no channel": (GOOD + "connections: {tls: disable, channel-binding: require}\n", ["is require, which needs TLS"]),
    "days": (GOOD + "fallback: {overlay: 1d}\n", ["is 1d, which is outside 1s to 3600s"]),
    "no certificate": (GOOD + "connections: {tls: verify-full}\n", ["connections.root-certificate: is missing"]),
    "no such certificate": (GOOD + "connections: {root-certificate: ca.pem}\n", ["ca.pem doesn't exist"]),
    "no block": ("maps:\n  kv: {value-format: text}\n", ["shards: names no shard", "exactly one of password-file"]),
    "unknown key": (GOOD + "fallback: {queueLimit: 5}\n", ["line 6, fallback.queueLimit: unknown key; did you mean queue-limit?"]),
    "unknown block": (GOOD + "fallbak: {}\n", ["line 6, fallbak: unknown key; did you mean fallback?"]),
    "no unit": (GOOD + "fallback:\n  cache-timeout: 250\n", ["line 7, fallback.cache-timeout: is 250 where a time with its unit"]),
    "out of bounds": (GOOD + "fallback: {connections: 0}\n", ["fallback.connections: is 0, which is outside 1 to 100"]),
    "no number": (GOOD + "partitions: many\n", ["line 6, partitions: is many where a whole number is expected"]),
    "no choice": (GOOD + "write: {on-degraded: maybe}\n", ["write.on-degraded: is maybe where one of refuse, warn"]),
    "no port": (GOOD.replace("db1:5432", "db1"), ['line 3, shards.shard-1.hosts[0]: "db1" has no port; write "db1:5432"']),
    "no time to send again": (
        GOOD + "fallback: {direct-timeout: 5s}\n",
        ["fallback.direct-timeout: is 5s, which isn't longer than connections.socket-timeout"],
    ),
    "an unknown key format": (
        GOOD.replace("{value", "{key-format: short, value"),
        ["line 5, maps.kv.key-format: is short where one of text, long, integer, uuid, any"],
    ),
    "no format": (GOOD.replace("text", "xml"), ["line 5, maps.kv.value-format: is xml where one of text, json, binary"]),
    "no such variable": (GOOD.replace("PASSWORD_OF", "NO_PASSWORD_OF"), ["database.password-env: the environment has no NO_"]),
    "no such file": (GOOD.replace("password-env: PASSWORD_OF_THE_TEST", "password-file: nowhere"), ["database.password-file:", "can't be read"]),
    "twice": (GOOD + "maps: {}\n", ["line 6, maps: stands twice"]),
    "not YAML": ("database: [", ["is no YAML"]),
    "empty": ("# nothing\n", ["is empty"]),
    "a space that is none": (GOOD.replace(" text", " text\u00a0"), ["value-format: is text<U+00A0> where one of"]),
    "a false space that breaks YAML": (
        GOOD + "grid:\u00a0orders\npartitions: 271\n",
        ["is no YAML", "line 6 has a character that only looks like a space: grid:<U+00A0>orders"],
    ),
    "several": (GOOD + "partitions: 0\nwrite: {on-degraded: no}\n", ["line 6, partitions", "line 7, write.on-degraded"]),
}


@pytest.mark.parametrize("text, said", FAULTS.values(), ids=FAULTS)
def test_a_fault_is_named_with_its_line_and_key(tmp_path: Path, text: str, said: list[str]):
    with pytest.raises(throughline.SettingsError) as error:
        read(tmp_path, text)
    assert str(tmp_path / "throughline.yaml") in str(error.value)
    for words in said:
        assert words in str(error.value)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_a_file_is_read_as_any_editor_saves_it(tmp_path: Path, encoding: str, end: str):
    file = tmp_path / "throughline.yaml"
    file.write_bytes(GOOD.replace("\n", end).encode(encoding))
    assert Settings.read(file) == read(tmp_path, GOOD)


def test_a_file_in_an_old_code_page_is_refused_with_its_line_and_the_way_out(tmp_path: Path):
    file = tmp_path / "throughline.yaml"
    file.write_bytes((GOOD + "grid: M\u00fcnchen\n").encode("cp1252"))
    with pytest.raises(throughline.SettingsError, match="line 6 isn't UTF-8 text; .* iconv -f WINDOWS-1252"):
        Settings.read(file)


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
def test_utf_16_without_a_mark_is_refused_with_the_way_out(tmp_path: Path, encoding: str):
    file = tmp_path / "throughline.yaml"
    file.write_bytes(GOOD.encode(encoding))
    with pytest.raises(throughline.SettingsError, match="without a byte order mark does; save the file as UTF-8"):
        Settings.read(file)


def test_a_password_that_others_can_read_is_refused(tmp_path: Path):
    password = tmp_path / "password"
    password.write_text("a secret\n")
    text = GOOD.replace("password-env: PASSWORD_OF_THE_TEST", "password-file: password")
    os.chmod(password, 0o640)
    with pytest.raises(throughline.SettingsError, match="can be read by others; chmod 600") as error:
        read(tmp_path, text)
    assert "a secret" not in str(error.value)
    os.chmod(password, 0o600)
    assert read(tmp_path, text).password.current() == "a secret"
    password.write_text("a secret\r\n", encoding="utf-8-sig")
    assert read(tmp_path, text).password.current() == "a secret"


def test_a_file_that_is_not_there_is_said_so(tmp_path: Path):
    with pytest.raises(throughline.SettingsError, match="can't be read"):
        throughline.connect(tmp_path / "throughline.yaml", ["127.0.0.1:5701"])


def test_shards_that_are_not_the_grids_are_refused(grid: GridUnderTest, tmp_path: Path):
    password = grid.directory / "postgres" / "secrets" / "throughline.password"
    hosts = [f'"{address}"' for address in grid.primary_addresses.values()]
    text = GOOD.replace("password-env: PASSWORD_OF_THE_TEST", f"password-file: {password}")
    one = text.replace('"db1:5432", "[::1]:5433"', hosts[0])
    with pytest.raises(throughline.SettingsError, match="the grid was made with shard-1, shard-2"):
        throughline.connect(written(tmp_path, one), grid.members)
    two = one.replace("maps:", f"  shard-2: {{hosts: [{hosts[1]}]}}\nmaps:")
    with pytest.raises(throughline.SettingsError, match="partitions is 31, and the grid was made with 271"):
        throughline.connect(written(tmp_path, two + "partitions: 31\n"), grid.members)


def written(folder: Path, text: str) -> Path:
    file = folder / "throughline.yaml"
    file.write_text(text)
    return file


def test_entry_ttl_at_the_top_is_the_default_of_every_map(tmp_path: Path):
    more = "  plain: {value-format: text, entry-ttl: memory}\n  kept: {value-format: text, keep-for: 1h}\n"
    more += "entry-ttl: row\nundeclared-maps: store\n"
    settings = read(tmp_path, GOOD + more)

    assert [settings.map(name).rows_expire for name in ("kv", "plain", "kept", "undeclared")] == [True, False, False, True]
    with pytest.raises(throughline.SettingsError, match="entry-ttl"):
        read(tmp_path, GOOD + "entry-ttl: rows\n")


def test_a_map_has_the_semantics_of_the_grid_unless_it_has_its_own(tmp_path: Path):
    settings = read(tmp_path, GOOD + "  old: {value-format: text, semantics: cache}\nsemantics: plain\nundeclared-maps: store\n")
    found = {name: (settings.map(name).plain, settings.map(name).rows_expire) for name in ("kv", "old", "undeclared")}
    assert found == {"kv": (True, True), "old": (False, False), "undeclared": (True, True)}
    assert [settings.map(name).max_value_bytes >> 20 for name in found] == [16, 1, 16]


@pytest.mark.parametrize("setting", ["whole-map-calls: memory", "entry-ttl: memory", "keep-for: 1h", "refresh-ahead: 0.8", "table: t"])
def test_what_does_not_go_with_plain_semantics_is_refused(tmp_path: Path, setting: str):
    with pytest.raises(throughline.SettingsError, match=r"line 6, maps\.m\..*set semantics: cache for this map"):
        read(tmp_path, GOOD + f"  m: {{value-format: json, {setting}}}\nsemantics: plain\n")
