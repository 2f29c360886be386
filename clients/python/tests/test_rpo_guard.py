"""What a client writes directly is on a quorum when it is acknowledged, whatever is done to the shard meanwhile."""

import struct
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import psycopg
import psycopg.sql
import pytest
import throughline
from throughline import Decision, ServedBy

from conftest import Open, fresh_key_where
from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards

pytestmark = pytest.mark.gate

# Nobody has this name, so no commit is released.
NOBODY = "ANY 1 (nobody)"


class Replication:
    """Of shard-1."""

    def __init__(self, superuser: psycopg.Connection):
        self._superuser = superuser
        # Its own writes, of settings, must not wait.
        superuser.execute("SET synchronous_commit = 'local'")
        self._names = self._ask("SHOW synchronous_standby_names")

    def _ask(self, query: str) -> str:
        return self._superuser.execute(query).fetchone()[0]

    @contextmanager
    def waiting_for(self, names: str) -> Iterator[None]:
        self.set(names)
        try:
            yield
        finally:
            self.set(self._names)

    def set(self, names: str) -> None:
        self._superuser.execute(
            psycopg.sql.SQL("ALTER SYSTEM SET synchronous_standby_names = {}").format(names)
        )
        self._superuser.execute("SELECT pg_reload_conf()")
        _await(lambda: self._ask("SHOW synchronous_standby_names") == names)
        # Other sessions read it when they are next idle, the checkpointer, which has a say too, within moments.
        time.sleep(0.2)

    def restore(self) -> None:
        self.set(self._names)

    def await_waiting_commits(self, application: str = "throughline resilient client") -> None:
        _await(lambda: self._waiting(application))

    def cancel_waiting_commits(self, application: str = "throughline resilient client") -> None:
        for pid in self._waiting(application):
            self._superuser.execute("SELECT pg_cancel_backend(%s)", (pid,))

    def _waiting(self, application: str) -> list[int]:
        return [
            pid
            for (pid,) in self._superuser.execute(
                "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND application_name = %s", (application,)
            )
        ]


def _await(condition) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


@pytest.fixture
def replication(grid: GridUnderTest) -> Iterator[Replication]:
    with grid.superuser("shard-1") as superuser:
        replication = Replication(superuser)
        yield replication
        replication.restore()


@pytest.fixture
def key(shards: Shards) -> str:
    return fresh_key_where(lambda key: shards.owner(key) == "shard-1")


@pytest.fixture
def map(resilient: throughline.ResilientGrid, key: str) -> throughline.ResilientMap:
    map = resilient.map("kv")
    map.remove(key)
    return map


def test_while_replication_is_off_a_direct_write_is_refused_and_reads_go_on(
    open_resilient: Open, replication: Replication, key: str, shards: Shards
):
    # A put that gives up on its member ends as unknown, and a member's first put can take longer than the usual 250 ms.
    map = open_resilient(fallback={"cache-timeout": "30s"}).map("kv")
    map.put_if_absent(key, "before")
    with replication.waiting_for(""):
        for write in (
            lambda: map.remove(key),
            lambda: map.put_if_absent(key, "during"),
            lambda: map.replace(key, "before", "during"),
            lambda: map.put(key, "during"),
        ):
            with pytest.raises(throughline.RefusedError) as refused:
                write()
            assert refused.value.code == "NOT_REPLICATED"
        assert map.get(key).value == "before"
        assert shards.value("kv", key) == "before"
    assert map.replace(key, "before", "after") == Decision(True, None)


def test_a_commit_whose_wait_was_cancelled_is_not_acknowledged(
    map: throughline.ResilientMap, replication: Replication, key: str, shards: Shards
):
    """PostgreSQL reports it as a success, with a WARNING."""
    with ThreadPoolExecutor(1) as thread, replication.waiting_for(NOBODY):
        answered = thread.submit(map.put_if_absent, key, "during")
        replication.await_waiting_commits()
        replication.cancel_waiting_commits()
        with pytest.raises(throughline.UnknownOutcomeError) as unknown:
            answered.result(PATIENCE)
    assert unknown.value.code == "NOT_REPLICATED"
    assert "it was committed on the primary, and no standby has confirmed it" in str(unknown.value)
    assert shards.value("kv", key) == "during"


def test_a_commit_released_by_emptying_the_standby_names_is_not_acknowledged(
    map: throughline.ResilientMap, replication: Replication, key: str
):
    with ThreadPoolExecutor(1) as thread, replication.waiting_for(NOBODY):
        answered = thread.submit(map.remove, key)
        replication.await_waiting_commits()
        replication.set("")
        with pytest.raises(throughline.UnknownOutcomeError) as unknown:
            answered.result(PATIENCE)
    assert unknown.value.code == "NOT_REPLICATED"


def test_what_a_trigger_says_is_no_word_about_the_replication(
    map: throughline.ResilientMap, grid: GridUnderTest, key: str, shards: Shards
):
    with grid.superuser("shard-1") as superuser:
        superuser.execute(
            """
            CREATE FUNCTION kv.talk() RETURNS trigger LANGUAGE plpgsql AS
                $$BEGIN RAISE NOTICE 'a row'; RAISE WARNING 'another row'; RETURN NULL; END$$;
            CREATE TRIGGER talk AFTER INSERT OR UPDATE ON kv.entries FOR EACH ROW EXECUTE FUNCTION kv.talk()"""
        )
        try:
            assert map.put_if_absent(key, "told") == Decision(True, None)
        finally:
            superuser.execute("DROP FUNCTION kv.talk() CASCADE")
    assert shards.value("kv", key) == "told"


def test_a_standby_that_has_it_in_memory_only_is_not_enough(open_resilient: Open, grid: GridUnderTest, key: str):
    role = "ALTER ROLE throughline IN DATABASE throughline"
    with grid.superuser("shard-1") as superuser:
        superuser.execute(f"{role} SET synchronous_commit = remote_write")
        try:
            map = open_resilient().map("kv")
            with pytest.raises(throughline.RefusedError, match="NOT_REPLICATED"):
                map.put_if_absent(key, "in memory")
        finally:
            superuser.execute(f"{role} RESET synchronous_commit")


def test_a_commit_that_waits_longer_than_the_socket_timeout_is_sent_again_and_takes_effect_once(
    open_resilient: Open, replication: Replication, key: str, shards: Shards
):
    """Nothing is cancelled: the connection is closed, and the copy that follows waits for the one before."""
    map = open_resilient(connections={"socket-timeout": "1s"}, fallback={"direct-timeout": f"{PATIENCE:.0f}s"}).map("kv")
    map.remove(key)
    with ThreadPoolExecutor(1) as thread:
        with replication.waiting_for(NOBODY):
            answered = thread.submit(map.put_if_absent, key, "slow")
            replication.await_waiting_commits()
            time.sleep(1.5)
            assert not answered.done()
        assert answered.result(PATIENCE) == Decision(True, None)
    (row,) = shards.rows("kv", key)
    assert (row.value, len(row.operations)) == ("slow", 2)


def test_a_row_whose_commit_waits_for_the_standbys_is_waited_for(
    open_resilient: Open, replication: Replication, key: str
):
    """While the standbys are restarted, say: a pause, and no error."""
    map = open_resilient(fallback={"direct-timeout": "9s"}).map("kv")
    map.put_if_absent(key, "before")
    with ThreadPoolExecutor(2) as threads:
        with replication.waiting_for(NOBODY):
            first = threads.submit(map.remove, key)
            replication.await_waiting_commits()
            second = threads.submit(map.remove, key)
            time.sleep(4)  # a third of the timeout, and some
            assert not second.done()
        assert first.result(PATIENCE) is ServedBy.SHARD
        assert second.result(PATIENCE) is ServedBy.SHARD


def test_whoever_chooses_availability_is_acknowledged_on_one_machine(
    open_resilient: Open, replication: Replication, key: str, shards: Shards
):
    map = open_resilient(write={"on-degraded": "warn"}).map("kv")
    with replication.waiting_for(""):
        assert map.remove(key) is ServedBy.SHARD
        assert map.put_if_absent(key, "on one machine") == Decision(True, None)
    assert shards.value("kv", key) == "on one machine"


@contextmanager
def altered(grid: GridUnderTest, change: str, undo: str) -> Iterator[None]:
    with grid.superuser("shard-1") as superuser:
        superuser.execute("SET synchronous_commit = 'local'")
        superuser.execute(change)
        try:
            yield
        finally:
            superuser.execute(undo)


@pytest.mark.parametrize("durability", ["provider", "single"])
def test_without_standbys_a_write_needs_only_a_flush(
    open_resilient: Open, grid: GridUnderTest, replication: Replication, key: str, shards: Shards, durability: str
):
    with replication.waiting_for(""):
        assert open_resilient(durability=durability).map("kv").put_if_absent(key, "flushed").applied
        role = "ALTER ROLE throughline IN DATABASE throughline"
        with altered(grid, f"{role} SET synchronous_commit = off", f"{role} RESET synchronous_commit"):
            map = open_resilient(durability=durability, write={"on-degraded": "warn"}).map("kv")
            with pytest.raises(throughline.RefusedError, match="NOT_REPLICATED.*before it is on disk"):
                map.replace(key, "flushed", "in memory")
    assert shards.value("kv", key) == "flushed"


def test_an_unlogged_table_takes_no_write(map: throughline.ResilientMap, grid: GridUnderTest, key: str, shards: Shards):
    with (
        altered(grid, "ALTER TABLE kv.entries SET UNLOGGED", "ALTER TABLE kv.entries SET LOGGED"),
        pytest.raises(throughline.RefusedError, match="NOT_REPLICATED.*Make it a logged table"),
    ):
        map.put_if_absent(key, "lost")
    assert shards.value("kv", key) is None


@pytest.mark.parametrize("call", ["put", "put_if_absent"])
@pytest.mark.parametrize("body", ["RETURN NULL", "NEW.value := 'another'; RETURN NEW"])
def test_a_write_that_a_trigger_skips_or_changes_is_not_acknowledged(
    open_resilient: Open, grid: GridUnderTest, key: str, body: str, call: str
):
    """A put goes through its member, and put_if_absent goes to the shard."""
    map = open_resilient(fallback={"cache-timeout": "30s"}).map("kv")
    trigger = f"""
        CREATE FUNCTION kv.meddle() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN {body}; END$$;
        CREATE TRIGGER meddle BEFORE INSERT OR UPDATE ON kv.entries FOR EACH ROW EXECUTE FUNCTION kv.meddle()"""
    with (
        altered(grid, trigger, "DROP FUNCTION kv.meddle() CASCADE"),
        pytest.raises(throughline.UnknownOutcomeError, match="WRITE_ALTERED"),
    ):
        getattr(map, call)(key, "mine")


def test_a_row_that_a_policy_hides_is_an_error(map: throughline.ResilientMap, grid: GridUnderTest, key: str):
    map.put_if_absent(key, "there")
    table = "ALTER TABLE kv.entries"
    with (
        altered(grid, f"{table} ENABLE ROW LEVEL SECURITY", f"{table} DISABLE ROW LEVEL SECURITY"),
        pytest.raises(throughline.RefusedError, match="row-level security"),
    ):
        map.replace(key, "there", "next")


@contextmanager
def archiver(grid: GridUnderTest) -> Iterator[None]:
    """Receives the WAL of shard-1 under the name "archiver", and reports all of it as flushed and nothing as replayed."""
    with grid.superuser("shard-1") as superuser:
        (position,) = superuser.execute("SELECT pg_current_wal_flush_lsn()::text").fetchone()
        password = (grid.directory / "postgres" / "secrets" / "replicator.password").read_text().strip()
        login = {"user": "replicator", "password": password, "replication": "true", "application_name": "archiver"}
        with psycopg.connect(superuser.info.dsn, autocommit=True, **login) as connection:
            stream = connection.pgconn
            assert stream.exec_(f"START_REPLICATION {position}".encode()).status == psycopg.pq.ExecStatus.COPY_BOTH
            everything = 1 << 62
            stream.put_copy_data(struct.pack("!cqqqq?", b"r", everything, everything, 0, 0, False))
            stream.flush()
            state = "SELECT FROM pg_stat_replication WHERE application_name = 'archiver' AND sync_state = 'quorum'"
            _await(lambda: superuser.execute(state).fetchone() is not None)
            try:
                yield
            finally:
                connection.close()


def test_an_archiver_in_the_quorum_acknowledges_nothing(
    map: throughline.ResilientMap, grid: GridUnderTest, replication: Replication, key: str, shards: Shards
):
    with replication.waiting_for("ANY 1 (*)"), archiver(grid):
        assert map.put_if_absent(key, "beside standbys").applied
        replication.set("ANY 1 (archiver)")
        with pytest.raises(throughline.RefusedError, match="none of them can take over"):
            map.replace(key, "beside standbys", "alone")
    assert shards.value("kv", key) == "beside standbys"
