"""A second database on the grid's servers, whose routes a test changes step by step. No member knows it."""

import uuid
from pathlib import Path
from string import Template

import psycopg
from grid_under_test import GridUnderTest
from throughline.server import UPGRADE_NOTICE

DATABASE = "moves"
SOURCE, RECEIVER = "shard-1", "shard-2"
# A proxy may replace a session's name, so "shards enable" must find it by this lock.
SESSIONS = """FROM pg_stat_activity JOIN pg_locks USING (pid)
WHERE datname = current_database() AND locktype = 'advisory' AND (classid, objid) = (1953002095, 1668050548)"""

_PARTITIONS = 271
_SQL = Path(__file__).parents[3] / "sql"


def _script(name: str, schema: str = "throughline") -> str:
    text = (_SQL / name).read_text()
    return Template(text.replace("$$", "$$$$")).safe_substitute(schema=schema, member_role="throughline", value_type="text")


class MovableShards:
    """All partitions are on one shard, which is the source at first. A third shard takes the place of the receiver on its servers."""

    def __init__(self, grid: GridUnderTest):
        self.hosts = {shard: [primary, *grid.standby_addresses[shard]] for shard, primary in grid.primary_addresses.items()}
        self.hosts["shard-3"] = self.hosts[RECEIVER]
        self._grid = grid
        self.sql: dict[str, psycopg.Connection] = {}
        for shard in (SOURCE, RECEIVER):
            with grid.superuser(shard) as server:
                server.execute(f"CREATE DATABASE {DATABASE}")
                self.sql[shard] = psycopg.connect(server.info.dsn, password=server.info.password, dbname=DATABASE, autocommit=True)

    def close(self) -> None:
        for shard, connection in self.sql.items():
            connection.close()
            with self._grid.superuser(shard) as server:
                server.execute(f"DROP DATABASE {DATABASE} WITH (FORCE)")

    def reset(self) -> None:
        for shard, sql in self.sql.items():
            sql.execute("DROP SCHEMA IF EXISTS throughline, kv CASCADE; CREATE SCHEMA throughline; CREATE SCHEMA kv")
            for file in sorted((_SQL / "shard").glob("V*.sql"), key=lambda file: int(file.name[1:].split("__")[0])):
                sql.execute(_script(f"shard/{file.name}"))
            sql.execute(_script("map/V1__entries.sql", "kv"))
            sql.execute("GRANT USAGE ON SCHEMA throughline, kv TO throughline")
            sql.execute("GRANT ALL ON ALL TABLES IN SCHEMA throughline, kv TO throughline")
            sql.execute("GRANT EXECUTE ON FUNCTION throughline.is_unserved_since_restore TO throughline")
            sql.execute("INSERT INTO throughline.grid VALUES (%s, %s, now())", [uuid.UUID(int=0), shard])
            for name, owned in ((SOURCE, list(range(_PARTITIONS))), (RECEIVER, [])):
                sql.execute("INSERT INTO throughline.shard_map VALUES (%s, %s, %s)", [name, _PARTITIONS, owned])

    def enable(self) -> None:
        for shard, sql in self.sql.items():
            sql.execute(_script("routes/routes.sql"))
            self.set_routes(shard, 1, SOURCE)
            self.end_sessions(shard)

    def set_missing(self, partitions: list[int]) -> None:
        self.sql[SOURCE].execute(_script("routes/missing.sql").replace("${partitions}", ",".join(map(str, partitions))))

    def end_sessions(self, shard: str) -> None:
        self.sql[shard].execute(f"SELECT pg_terminate_backend(pid, 60000) {SESSIONS}")

    def set_routes(self, shard: str, version: int, owner: str, names: tuple[str, ...] = (SOURCE, RECEIVER)) -> None:
        """The source decides every version after the first. Unlike adopt_routes, this can also go back."""
        sql = self.sql.get(shard, self.sql[RECEIVER])
        row = [
            version,
            uuid.UUID(int=version),
            SOURCE if version > 1 else "",
            list(names),
            [",".join(self.hosts[name]) for name in names],
            [2 if version > 1 else 0] * len(names),
            [name for name in self.sql if name not in names],
            [names.index(owner) + 1] * _PARTITIONS,
            [0] * _PARTITIONS,
            [owner == shard] * _PARTITIONS,
        ]
        with sql.transaction():
            sql.execute("LOCK throughline.writer, throughline.routes IN EXCLUSIVE MODE; DELETE FROM throughline.routes")
            sql.execute("INSERT INTO throughline.routes VALUES (%s, %s, %s, %s, %s, %s, %s, %s, %s, %s)", row)
            sql.execute("UPDATE throughline.grid SET shard = %s", [shard + UPGRADE_NOTICE])

    def decide(self) -> None:
        with self.sql[SOURCE].transaction():
            self.set_routes(SOURCE, 2, RECEIVER)
            self.sql[RECEIVER].cursor().executemany("INSERT INTO kv.entries VALUES (%s, %s, %s, %s, %s, %s)", self.rows(SOURCE))

    def publish(self) -> None:
        self.set_routes(RECEIVER, 2, RECEIVER)

    def rows(self, shard: str) -> list[tuple]:
        return self.sql[shard].execute("TABLE kv.entries ORDER BY key").fetchall()

    def values(self, shard: str) -> list[str]:
        return [row[2] for row in self.rows(shard)]
