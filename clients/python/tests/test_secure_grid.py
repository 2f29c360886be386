"""The resilient map, and the stock clients for Python and Node.js, on a secure grid."""

import asyncio
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import throughline
import yaml
from hazelcast.core import HazelcastJsonValue
from patience import PATIENCE
from pip._vendor import certifi
from secure_grid import PASSWORD, TARGET, SecureGrid, running
from test_compact import Customer, CustomerSerializer
from test_docs import SECURITY_PAGE
from test_rpo_guard import Replication, archiver
from throughline import (
    Reading,
    ResilientGrid,
    ServedBy,
    SettingsError,
    ThroughlineError,
)
from throughline.login import Login, reaches_members
from throughline.routes import refuse_if_unserved
from throughline.server import WrongShard

pytestmark = pytest.mark.gate

DENIED = "[REFUSED ACCESS_DENIED]"
NODE_CLIENT = "hazelcast-client@5.7.0"


@pytest.fixture(scope="module")
def secure(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SecureGrid]:
    with running(tmp_path_factory.mktemp("application")) as grid:
        yield grid


@pytest.fixture(scope="module")
def shop(secure: SecureGrid) -> Iterator[ResilientGrid]:
    with secure.connect("shop", ssl_check_hostname=True, compact_serializers=[CustomerSerializer("customer", True)]) as grid:
        yield grid


def error_of(call: Callable[..., Any], *arguments: Any) -> str:
    try:
        call(*arguments)
    except ThroughlineError as error:
        return str(error)
    return ""


def assert_denied(words: str, call: Callable[..., Any], *arguments: Any) -> None:
    assert re.match(f"{re.escape(DENIED)}.*{words}", error_of(call, *arguments))


def until(condition: Callable[[], Any]) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.05)


@pytest.mark.parametrize("name", ["kv", "objects", "orders-7", "plain_rows", "codes", "watched", "marked"])
def test_a_writer_needs_only_its_own_password(secure: SecureGrid, shop: ResilientGrid, name: str) -> None:
    secure.sql("INSERT INTO throughline.intercepted_map VALUES ('marked') ON CONFLICT DO NOTHING")
    map = shop.map(name)
    value = Customer("Ada", 36) if name == "objects" else "value"
    assert map.put_if_absent("key", value).applied
    assert map.get("key") == Reading(value, ServedBy.CACHE if name == "marked" else ServedBy.SHARD)
    assert map.replace("key", value, "other").applied
    assert map.put("key", value) is ServedBy.CACHE
    map.remove("key")
    assert map.get("key").value is None


def test_a_user_writes_a_table_until_its_statement_is_denied(secure: SecureGrid, shop: ResilientGrid) -> None:
    until(lambda: not error_of(shop.map, "people"))
    people, ada = shop.map("people"), HazelcastJsonValue({"name": "Ada"})
    assert people.put_if_absent(1, ada).applied
    assert people.get(1).value.loads()["name"] == "Ada"
    assert people.replace(1, people.get(1).value, HazelcastJsonValue({"name": "Bo"})).applied
    with secure.grid.superuser("shard-1") as superuser:
        assert superuser.execute("SELECT has_column_privilege('shop', 'people', 'hash', 'SELECT, INSERT, UPDATE')").fetchone() == (False,)
    people.remove(1)
    secure.sql("REVOKE ALL ON people_number_seq FROM shop")
    assert_denied("'people'.*'shop'.*people_number_seq", people.put_if_absent, 2, ada)


def test_a_user_reads_from_standbys(shop: ResilientGrid) -> None:
    copied, keys = shop.map("copied"), [str(number) for number in range(40)]

    def standby_has_answered() -> int:
        for key in keys:
            copied.put_if_absent(key, "value")  # After a direct write, the key is read at its shard.
        assert {reading.value for reading in copied.get_all(keys).values()} == {"value"}
        return shop._fallbacks.shards["shard-1"].standbys.keys_read

    until(standby_has_answered)


def test_a_user_does_not_take_an_archiver_for_a_standby(secure: SecureGrid, shop: ResilientGrid, key: str) -> None:
    with secure.grid.superuser("shard-1") as superuser, Replication(superuser).waiting_for("ANY 1 (archiver)"), archiver(secure.grid):
        assert "NOT_REPLICATED" in error_of(shop.map("kv").put_if_absent, key, "value")


def test_a_user_learns_of_a_restore_and_nothing_else_about_the_writers(secure: SecureGrid, shop: ResilientGrid) -> None:
    """The restore is rolled back, because it would fence the member."""
    with secure.grid.superuser("shard-1") as sql, sql.transaction(force_rollback=True):
        sql.execute((Path(__file__).parents[3] / "docker" / "pgbackrest" / "restored.sql").read_text())
        rights = """SELECT has_function_privilege(role, 'throughline.is_unserved_since_restore()', 'EXECUTE'),
            has_any_column_privilege(role, 'throughline.writer', 'SELECT'),
            has_function_privilege(role, 'throughline.shrink_committed_batch()', 'EXECUTE') FROM unnest('{shop,public}'::name[]) AS role"""
        assert sql.execute(rights).fetchall() == [(True, False, False), (False, False, False)]
        sql.execute("SET LOCAL ROLE shop")
        with pytest.raises(WrongShard, match="was restored"):
            refuse_if_unserved(sql, "shard-1")


def test_a_forbidden_map_is_refused_only_when_it_is_asked_for(shop: ResilientGrid) -> None:
    assert_denied("'shop'.*'forbidden'.*GRANT SELECT", shop.map, "forbidden")


def test_a_reader_gains_nothing_from_the_members_password(secure: SecureGrid, shop: ResilientGrid, key: str) -> None:
    shop.map("kv").put(key, "value")
    members_file = secure.grid.settings_file
    with secure.connect(secure.add_user("reader", "SELECT"), members_file) as first, ResilientGrid.open(first.hazelcast, members_file) as second:
        for grid in (first, second):
            kv, words = grid.map("kv"), "'kv'.*'reader'.*GRANT INSERT, UPDATE"
            assert_denied(words, kv.put, key, "other")
            assert_denied(words, kv.put_all, {key: "other"})
            assert_denied(words, kv.put_if_absent, key, "other")
            assert_denied(words, kv.replace, key, "value", "other")
            assert_denied(words, kv.remove, key)
            assert_denied(words, asyncio.run, grid.async_map("kv").put(key, "other"))
            assert asyncio.run(grid.async_map("kv").get(key)).value == "value"
            first.hazelcast.shutdown()  # The second grid has no members.


def test_a_file_from_before_the_grid_was_secure_does_not_lend_the_members_role(secure: SecureGrid, key: str) -> None:
    settings = yaml.safe_load(secure.grid.settings_file.read_text())
    del settings["security"]
    earlier = secure.grid.settings_file.with_name("earlier.yaml")
    earlier.write_text(yaml.safe_dump(settings))
    with secure.connect(secure.add_user("behind", "SELECT"), earlier) as grid:
        assert_denied("'behind'", grid.map("kv").remove, key)


def test_a_login_that_members_without_security_have_taken_is_not_used_at_the_shards(grid, key, monkeypatch) -> None:
    # Hazelcast Enterprise would have checked this name. These members would refuse it, so they do not get to see it.
    start = throughline.grid.MemberWait.client

    def logged_in(wait, creds_username, **options):
        client = start(wait, **options)
        monkeypatch.setattr(Login, "of", lambda _: Login(creds_username, "unknown to PostgreSQL"))
        return client

    monkeypatch.setattr(throughline.grid.MemberWait, "client", logged_in)
    with throughline.connect(grid.settings_file, grid.members, creds_username="enterprise") as resilient:
        assert resilient.map("kv").put_if_absent(key, "value").applied


def test_a_denial_by_a_member_is_final(secure: SecureGrid, key: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with secure.connect(secure.add_user("unaware", "SELECT")) as grid:
        # So it is until the client has heard of a REVOKE.
        monkeypatch.setattr(grid._fallbacks.rights, "require", lambda *_: None)
        for _ in range(30):
            assert_denied("'unaware' lacks the right 'write' on map 'kv'", grid.map("kv").put, key, "value")
        assert_denied("'unaware' lacks the right 'delete'", grid.map("kv").remove, key)


def test_a_user_who_may_only_delete_is_told_which_call_works(secure: SecureGrid, key: str) -> None:
    with secure.connect(secure.add_user("janitor", "SELECT, DELETE")) as grid:
        assert_denied("lacks the right 'write'.*IMap's delete works", grid.map("kv").remove, key)
        grid.hazelcast.get_map("kv").blocking().delete(key)


def test_a_revoke_ends_one_map_and_leaves_the_other_with_its_listener(secure: SecureGrid, shop: ResilientGrid, key: str) -> None:
    with secure.connect(secure.add_user("demoted", "ALL"), near_cached_maps=["kv"]) as grid:
        heard: list[str] = []
        for name in ("kv", "codes"):
            grid.hazelcast.get_map(name).add_entry_listener(True, updated_func=lambda event: heard.append(event.value)).result()
        states: list[str] = []
        grid.hazelcast.lifecycle_service.add_listener(states.append)
        grid.map("kv").get(key)
        secure.sql("REVOKE ALL ON kv.entries FROM demoted; REVOKE DELETE ON codes.entries FROM demoted")

        until(lambda: "GRANT DELETE ON" in error_of(grid.map("codes").remove, key))
        assert_denied("GRANT SELECT ON", grid.map("kv").get, key)
        assert_denied("GRANT SELECT ON", grid.map("kv").get_all, ["a", "b"])
        until(lambda: "CONNECTED" in states)
        until(lambda: shop.map("kv").put(key, "secret") and shop.map("codes").put(key, "open") and len(heard) > 1)
        assert set(heard) == {"open"}


def test_a_role_without_login_cannot_use_its_open_sessions(secure: SecureGrid, key: str) -> None:
    with secure.connect(secure.add_user("dismissed", "ALL")) as grid:
        kv = grid.map("kv")
        secure.sql("ALTER ROLE dismissed NOLOGIN")
        until(lambda: "is no user" in error_of(kv.replace, key, "old", "new"))
        assert_denied("LOGIN", kv.put, key, "value")
        assert_denied("LOGIN", kv.get, key)


def test_a_dropped_role_is_refused_after_its_sessions_have_ended(secure: SecureGrid, key: str) -> None:
    with secure.connect(secure.add_user("dropped", "ALL")) as grid:
        secure.sql("DROP OWNED BY dropped; DROP ROLE dropped")
        secure.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usesysid NOT IN (SELECT oid FROM pg_roles)")
        until(lambda: not reaches_members(grid.hazelcast) and error_of(grid.map("kv").remove, key).startswith(DENIED))
        assert_denied("'dropped'", grid.map("kv").put, key, "value")


def test_a_changed_password_ends_only_the_direct_path(secure: SecureGrid, key: str) -> None:
    with secure.connect(secure.add_user("changed", "ALL")) as grid:
        secure.sql("ALTER ROLE changed PASSWORD NULL")
        secure.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'changed'")
        until(lambda: error_of(grid.map("kv").remove, key).startswith(DENIED))
        assert grid.map("kv").put(key, "value") is ServedBy.CACHE


def test_connect_says_what_is_wrong_with_a_login(secure: SecureGrid) -> None:
    assert_denied("'shop' cannot log in to shard-1", lambda: secure.connect("shop", creds_password="wrong"))
    assert_denied("needs a login", throughline.connect, secure.grid.settings_file, secure.grid.members)
    with pytest.raises(SettingsError, match="a login needs ssl_cafile"):
        secure.connect("shop", ssl_cafile=None)
    with pytest.raises(SettingsError, match="cannot be used"):
        secure.connect("shop", ssl_cafile="absent.pem")
    with pytest.raises(SettingsError, match="no member's certificate is trusted"):
        secure.connect("shop", ssl_cafile=certifi.where())


class StockProgram:
    """The program that docs/operations/security.md shows for a secure grid."""

    def __init__(self, secure: SecureGrid, language: str, *command: str):
        self._secure = secure
        self.language = language
        self._command = command
        section = SECURITY_PAGE.read_text(encoding="utf-8").partition("## Clients")[2]
        self._text = re.findall(f"```{language}\n(.*?)```", section, re.DOTALL)[0].replace("127.0.0.1:5701", secure.grid.members[0])

    def output(self, changes: dict[str, str], password: str = PASSWORD) -> str:
        """Takes patterns and their replacements."""
        text = self._text
        for pattern, replacement in changes.items():
            text, count = re.subn(pattern, replacement, text)
            assert count
        environment = {**os.environ, "GRID_PASSWORD": password}
        ended = subprocess.run(
            self._command, input=text, cwd=self._secure.application, env=environment, capture_output=True, text=True, timeout=PATIENCE, check=False
        )
        return ended.stdout + ended.stderr


def _node_modules() -> Path:
    if shutil.which("npm") is None:
        pytest.skip("npm is not installed")
    folder = TARGET / NODE_CLIENT
    if not (folder / "package-lock.json").exists():
        subprocess.run(["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", NODE_CLIENT], check=True)
    return folder / "node_modules"


@pytest.fixture(scope="module", params=["python", "js"])
def program(request: pytest.FixtureRequest, secure: SecureGrid) -> StockProgram:
    if request.param == "python":
        return StockProgram(secure, "python", sys.executable)
    (secure.application / "node_modules").symlink_to(_node_modules())
    return StockProgram(secure, "js", "node", "--input-type=module")


ONE_TRY = {r"(?<=timeout=)30|(?<=Millis: )30000": "0"}


def test_the_snippet_of_up_works_as_printed(secure: SecureGrid, shop: ResilientGrid) -> None:
    snippet = secure.output_of_up.split("\nPython   ")[1].split("\n\n")[0].replace("\n" + " " * 9, "\n")
    subprocess.run([sys.executable, "-c", snippet], check=True, timeout=PATIENCE)
    assert shop.map("kv").get("a").value == "hello"


def test_a_stock_client_logs_in_with_tls(program: StockProgram) -> None:
    assert "hello" in program.output({}).splitlines()


def test_a_stock_client_is_told_which_grant_it_lacks(program: StockProgram) -> None:
    assert re.search(re.escape(DENIED) + " user 'shop' .* map 'forbidden'.*GRANT SELECT", program.output({'"kv"': '"forbidden"'}))


LISTING = {
    "python": 'print("listed", *(found.name for found in client.get_distributed_objects()))',
    "js": 'console.log("listed", ...(await client.getDistributedObjects()).map((found) => found.getName()));',
}


def test_a_stock_client_lists_the_objects_that_it_can_open(secure: SecureGrid, program: StockProgram) -> None:
    def listed(user: str) -> set[str]:
        output = program.output({'"shop"': f'"{user}"', r'.*kv.get\("greeting"\).*': LISTING[program.language]})
        assert "\nlisted " in "\n" + output, output
        return set(re.findall("(?m)^listed (.*)", output)[0].split())

    admin = secure.add_user(f"admin_{program.language}", "ALL")
    secure.sql(f"GRANT throughline_admins TO {admin}")
    with secure.connect(admin) as grid:
        grid.hazelcast.get_reliable_topic("news")
        grid.hazelcast.get_executor("throughline-inventory")
        grid.hazelcast.get_topic("alarms")

        of_admin, of_shop = listed(admin), listed("shop")

    assert {"kv", "forbidden", "news"} <= of_admin
    assert ("alarms" in of_admin) == (program.language == "python")
    assert "kv" in of_shop
    assert not {"forbidden", "news", "alarms"} & of_shop
    assert not [name for name in of_admin | of_shop if name.startswith("throughline-")]


def test_a_stock_client_with_a_wrong_password_says_so(program: StockProgram) -> None:
    output = program.output(ONE_TRY, password="wrong")
    assert f"{DENIED} user 'shop' cannot log in" in output
    assert "Unable to connect to any cluster" in output


def test_a_stock_client_refuses_a_member_of_another_authority(program: StockProgram) -> None:
    output = program.output({**ONE_TRY, "config/tls/ca.pem": certifi.where()})
    assert re.search("certificate verify failed|unable to verify|self.signed certificate", output)
    assert "Unable to connect to any cluster" in output
