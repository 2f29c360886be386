"""A small secure grid, and the folder of an application that has none of the members' secrets."""

import os
import secrets
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import throughline
import yaml
from grid_under_test import GridUnderTest

TARGET = Path(__file__).resolve().parents[1] / "target"
PASSWORD = secrets.token_hex(16)

_DIRECTORY = TARGET / "secure-grid"
_SETTINGS = """\
# --- Written by ./grid up at each start:
# --- From here on it is yours.
undeclared-maps: memory
fallback: {cache-timeout: 30s, overlay: 30s}
maps:
  kv: {value-format: text}
  objects: {key-format: any, value-format: any}
  "orders-*": {value-format: text}
  plain_rows: {value-format: text, semantics: plain}
  codes: {value-format: text, entry-ttl: row}
  watched: {value-format: text, outside-writes: seen-at-once}
  copied: {value-format: text, read-from: standby}
  marked: {value-format: text}
  forbidden: {value-format: text}
"""


class SecureGrid:
    """The user shop may write every map except `forbidden`."""

    def __init__(self, application: Path):
        self.grid = GridUnderTest.of(_DIRECTORY)
        self.application = application
        self.output_of_up = (_DIRECTORY / "up.log").read_text()
        self.authority = application / "config" / "tls" / "ca.pem"
        self.settings_file = application / "config" / "throughline.yaml"
        settings = self._declare_table()
        password_file = application / "shop.password"
        password_file.touch(0o600)
        password_file.write_text(PASSWORD)
        rights = [f"--write={name}" for name in settings["maps"] if name != "forbidden"]
        _run("users", "add", "shop", *rights, f"--password-file={password_file}")
        self.authority.parent.mkdir(parents=True)
        shutil.copy(_DIRECTORY / "config" / "tls" / "ca.pem", self.authority)
        settings["database"]["password-file"] = "absent"
        self.settings_file.write_text(yaml.safe_dump(settings))

    def _declare_table(self) -> dict[str, Any]:
        """To save a restart, the running member takes `people` for a map in memory. Only its direct path can be tested."""
        self.sql("CREATE TABLE people (id bigint PRIMARY KEY, name text, number serial, hash text); GRANT ALL ON people TO throughline")
        self.sql("GRANT USAGE ON SCHEMA public TO throughline; GRANT USAGE ON people_number_seq TO throughline")
        settings = yaml.safe_load(self.grid.settings_file.read_text())
        settings["maps"]["people"] = {"table": "people", "value-format": "json", "columns": {"hash": {"omit": True}}}
        settings["security"] = {**settings["security"], "structures": {"people": {"write": ["shop"]}}}
        self.grid.settings_file.write_text(yaml.safe_dump(settings))
        return settings

    def sql(self, statements: str) -> None:
        with self.grid.superuser("shard-1") as connection:
            connection.execute(statements)

    def add_user(self, name: str, privileges: str) -> str:
        """The user gets these privileges on the maps kv and codes."""
        self.sql(
            f"CREATE ROLE {name} LOGIN PASSWORD '{PASSWORD}' IN ROLE throughline_users;"
            f" GRANT USAGE ON SCHEMA kv, codes TO {name}; GRANT {privileges} ON kv.entries, codes.entries TO {name}"
        )
        return name

    def connect(self, user: str, file: Path | None = None, **options: Any) -> throughline.ResilientGrid:
        login = {"creds_username": user, "creds_password": PASSWORD, "ssl_cafile": str(self.authority), "cluster_connect_timeout": 60}
        return throughline.connect(file or self.settings_file, self.grid.members, **{**login, **options})


@contextmanager
def running(application: Path) -> Iterator[SecureGrid]:
    if _DIRECTORY.exists():
        _run("destroy", "--yes")  # A killed run has left it behind.
    (_DIRECTORY / "config").mkdir(parents=True)
    (_DIRECTORY / "config" / "throughline.yaml").write_text(_SETTINGS)
    try:
        _run("up", "--secure", "--detach", "--members=1", "--shards=1")
        yield SecureGrid(application)
    finally:
        _run("destroy", "--yes")


def _run(*arguments: str) -> None:
    environment = {**os.environ, "GRID_JVM_OPTIONS": "-XX:TieredStopAtLevel=1"}
    subprocess.run([os.environ["GRID_COMMAND"], *arguments, "--dir", _DIRECTORY], check=True, env=environment)
