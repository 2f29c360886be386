"""A client's own writes to a shard, against its rows."""

import itertools
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import closing
from dataclasses import dataclass, replace
from unittest.mock import Mock, patch

import psycopg
import pytest
import throughline
from psycopg import sql
from throughline.attempt import Attempt, AttemptEnvelope, SentAttempt
from throughline.copies import DirectWrite
from throughline.failures import FailureKind
from throughline.operation import Operation, Verb
from throughline.reads import Read
from throughline.sending import Sending
from throughline.settings import MapSettings, ReadFrom, Settings
from throughline.shard import DirectOutcome, DirectShard
from throughline.statements import Kind

from conftest import fresh_key, fresh_key_where
from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards

SHARD = "shard-1"


@dataclass(frozen=True)
class Row:
    """One key, as this client writes and reads it."""

    key: str
    shard: DirectShard
    settings: Settings
    partition: int
    ids: Iterator[int]

    def write(self, kind: Kind, value: str | None, expected: str | None = None) -> DirectWrite:
        operation = Operation(Verb.PUT, "kv", self.key, self.partition, SHARD)
        return DirectWrite(
            kind, operation, self.settings.maps["kv"], value, expected, next(self.ids) + kind.conditional
        )

    def send(self, write: DirectWrite, attempt: SentAttempt | None = None) -> DirectOutcome:
        return self.shard.write(write, attempt, Sending(), self.shard.patience(write.operation))

    def put(self, value: str) -> DirectOutcome:
        return self.send(self.write(Kind.PUT, value))

    def read(self) -> object:
        return read_together(self, self.key)[0].result()


def read_together(row: Row, *keys: str) -> list[Future[object]]:
    """All wait already when the first has its turn."""
    kv, shard = row.settings.maps["kv"], row.shard
    columns = [Future() for _ in keys]
    reads = [
        Read(
            key,
            shard.patience(Operation(Verb.LOAD, "kv", key, row.partition, SHARD)),
            lambda found, _, column=column: column.set_result(found),
            column.set_exception,
        )
        for key, column in zip(keys, columns)
    ]
    for read in reads:
        shard.waiting_reads(kv).add(read, lambda: lambda: None)
    for read in reads:
        shard.read(kv, read)
    return columns


@pytest.fixture(scope="module")
def settings(grid: GridUnderTest) -> Settings:
    return Settings.read(grid.settings_file)


@pytest.fixture
def shard(settings: Settings) -> Iterator[DirectShard]:
    shard = DirectShard(settings, SHARD)
    # It has told the time then, and no second connection, made in haste, tells it again.
    shard._pool.wait()
    yield shard
    shard.close()


@pytest.fixture
def row(settings: Settings, shard: DirectShard, shards: Shards) -> Row:
    key = fresh_key_where(lambda key: shards.owner(key) == SHARD)
    return Row(key, shard, settings, shards.partition(key), itertools.count(1000, 2))


@pytest.fixture
def from_standbys(settings: Settings, row: Row) -> Iterator[Row]:
    """Its standbys have answered once."""
    maps = {name: replace(map, read_from=ReadFrom.STANDBY) for name, map in settings.maps.items()}
    shard = DirectShard(replace(settings, maps=maps), SHARD)
    until = time.monotonic() + PATIENCE
    while answers_of_standby(shard, maps["kv"]) is None:
        assert time.monotonic() < until, "no standby answers"
    yield replace(row, shard=shard, settings=replace(settings, maps=maps))
    shard.close()


def answers_of_standby(shard: DirectShard, map: MapSettings, *keys: str) -> dict[str, object] | None:
    """None where the primary has to be read."""
    with shard._pool.connection() as primary:
        return shard.standbys.read(primary, map, list(keys))


def test_what_standbys_answer_is_what_the_primary_has_and_never_outdated(from_standbys: Row, grid: GridUnderTest):
    row = from_standbys
    keys = [row.key, *(fresh_key() for _ in range(5))]
    row.put("before")
    with grid.standbys_not_replaying(SHARD):
        for number in range(10):
            row.put(f"put {number}")
            assert [column.result() for column in read_together(row, *keys)] == [f"put {number}", *[None] * 5]
        assert answers_of_standby(row.shard, row.settings.maps["kv"], row.key) is None
    until = time.monotonic() + PATIENCE
    while answers_of_standby(row.shard, row.settings.maps["kv"], row.key) != {row.key: "put 9"}:
        assert time.monotonic() < until, "the standbys answer no more"


def test_the_primary_reads_where_its_wal_functions_fail(from_standbys: Row, grid: GridUnderTest):
    row = from_standbys
    row.put("there")
    with grid.superuser(SHARD) as superuser:
        superuser.execute("REVOKE EXECUTE ON FUNCTION pg_current_wal_flush_lsn FROM PUBLIC")
        try:
            assert answers_of_standby(row.shard, row.settings.maps["kv"], row.key) is None
            assert read_together(row, row.key, *(fresh_key() for _ in range(5)))[0].result() == "there"
        finally:
            superuser.execute("GRANT EXECUTE ON FUNCTION pg_current_wal_flush_lsn TO PUBLIC")


def test_what_a_standby_lacks_is_read_on_the_primary(settings: Settings):
    """A delete may wait for its commit: the value would come back for whoever reads it on the primary next."""
    rows = {"deleted": "there still", "a": "outdated", "absent": None}
    primary = Mock()
    primary.execute = lambda _, parameters: [(key, rows[key]) for key in parameters["keys"] if rows[key]]
    shard = Mock()
    shard.standbys.read.return_value = {"a": "1"}
    found = DirectShard._columns(shard, primary, settings.maps["kv"], ["deleted", "a", "absent", "a", "a"])
    assert found == {"deleted": "there still", "a": "1"}


@pytest.mark.parametrize("map, value", [("documents", '{ "a" :1}'), ("blobs", b"\0x")])
def test_standbys_answer_in_every_format(from_standbys: Row, grid: GridUnderTest, map: str, value: str | bytes):
    key = fresh_key()
    with grid.connect(SHARD) as connection:
        insert = sql.SQL("INSERT INTO {} (key, partition, value, written_at) VALUES (%s, 2, %s, now())")
        connection.execute(insert.format(sql.Identifier(map, "entries")), (key, value))
    until = time.monotonic() + PATIENCE
    while not (found := answers_of_standby(from_standbys.shard, from_standbys.settings.maps[map], key)):
        assert time.monotonic() < until, "no standby answers"
    assert found == {key: value}


def test_the_server_notices_soon_that_a_client_has_vanished(shard: DirectShard):
    names = ["tcp_keepalives_idle", "tcp_keepalives_interval", "tcp_keepalives_count", "tcp_user_timeout"]
    with shard._pool.connection() as connection:
        session = [connection.execute("SELECT current_setting(%s)", [name]).fetchone()[0] for name in names]
    assert session == ["5", "1", "3", "10000"]


def test_an_answer_that_keeps_coming_may_take_longer_than_a_silence(settings: Settings):
    """As large values do on a slow line. The clock moves only when bytes arrive, so no silence lasts longer than 0.6 s."""
    now = time.monotonic()

    def slowly(exchange):
        nonlocal now
        ready = None
        try:
            while True:
                ready = yield exchange.send(ready)
                now += 0.6 if ready else 0
        except StopIteration as done:
            return done.value

    with (
        patch("throughline.silence.time", Mock(monotonic=lambda: now)),
        closing(DirectShard(replace(settings, socket_timeout=1), SHARD)) as shard,
        shard._pool.connection() as connection,
    ):
        wait = connection.wait
        with patch.object(connection, "wait", lambda exchange: wait(slowly(exchange))):
            rows = connection.execute("SELECT repeat('x', 100000), pg_sleep(0.25) FROM generate_series(1, 5)").fetchall()
    assert len(rows) == 5


def test_a_row_remembers_its_last_four_operations_and_when_it_took_them(row: Row, shards: Shards):
    for number in range(6):
        row.put(f"put {number}")
    (taken,) = shards.rows("kv", row.key)
    assert taken.operations == [1010, 1008, 1006, 1004]
    times = taken.attempts[1::2]
    assert times == sorted(times, reverse=True)
    assert all(abs(moment - row.shard.now()) < 5_000 for moment in times)


def test_an_operation_that_the_row_may_have_forgotten_is_not_written_again(row: Row, shards: Shards):
    """It landed, and four others have pushed it out of the row's memory before its fallback came. It is too old for a receipt."""
    row.put("mine")
    mine = row.write(Kind.PUT, "mine")
    attempt = SentAttempt(Attempt(row.shard.now() + 250, mine.id), row.shard.now() - 70_000)
    values = ["mine", *(f"built {number}" for number in range(4))]
    for before, after in itertools.pairwise(values):
        assert row.send(row.write(Kind.REPLACE, after, before)).applied
    with pytest.raises(throughline.UnknownOutcomeError, match="than it remembers") as unknown:
        row.send(mine, attempt)
    assert unknown.value.code == "ATTEMPT_REPEATED"
    assert shards.value("kv", row.key) == "built 3"

    for number in range(4):
        row.put(f"put {number}")
    assert row.send(mine, attempt).applied, "overwritten: it counts as written before the next put"
    assert shards.value("kv", row.key) == "put 3"


def test_a_fallback_on_a_busy_key_is_written_if_and_only_if_its_attempt_was_not(row, resilient, shards):
    row = replace(row, ids=itertools.count(time.time_ns() * 2, 2))
    taken, stuck = row.write(Kind.PUT, "taken"), row.write(Kind.PUT, "stuck")
    of_taken, of_stuck = row.shard.attempt(taken.id, 50), row.shard.attempt(stuck.id, 50)
    resilient._operations("kv")._cache.set(row.key, AttemptEnvelope(of_taken.attempt, "taken"), 0).result()
    for _ in range(5):
        row.put("later")

    assert row.send(taken, of_taken).applied
    assert shards.value("kv", row.key) == "later"
    assert row.send(stuck, of_stuck).applied
    assert shards.value("kv", row.key) == "stuck"


def test_a_row_that_breaks_a_deferred_constraint_is_refused(row: Row, grid: GridUnderTest):
    with grid.superuser(SHARD) as superuser:
        superuser.execute(
            "CREATE FUNCTION kv.too_late() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''too late''; END';"
            " CREATE CONSTRAINT TRIGGER too_late AFTER INSERT ON kv.entries INITIALLY DEFERRED"
            " FOR EACH ROW WHEN (new.value = 'deferred') EXECUTE FUNCTION kv.too_late()"
        )
        try:
            with pytest.raises(throughline.RefusedError, match="too late"):
                row.put("deferred")
        finally:
            superuser.execute("DROP FUNCTION kv.too_late CASCADE")


@pytest.fixture
def obeying_trigger(row: Row, grid: GridUnderTest) -> Iterator[None]:
    """A put of the row sleeps, or raises the state that is its value."""
    with grid.superuser(SHARD) as superuser:
        superuser.execute(
            "CREATE FUNCTION kv.obey() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN"
            " PERFORM pg_sleep(600) WHERE new.value = 'sleep'; RAISE 'as told' USING ERRCODE = new.value; END $$;"
            " CREATE CONSTRAINT TRIGGER obey AFTER INSERT ON kv.entries INITIALLY DEFERRED"
            f" FOR EACH ROW WHEN (new.key = '{row.key}') EXECUTE FUNCTION kv.obey()"
        )
        yield
        superuser.execute("DROP FUNCTION kv.obey CASCADE")


@pytest.mark.usefixtures("obeying_trigger")
def test_a_write_is_refused_whatever_state_its_trigger_raises(row: Row):
    for state in ("08006", "25006", "40001", "40003", "53100", "55000", "57014", "57P01", "58030", "XX000"):
        with pytest.raises(throughline.RefusedError, match=f"SQLState {state}: as told"):
            row.put(state)


@pytest.mark.usefixtures("obeying_trigger")
def test_a_write_that_takes_too_long_is_refused_and_its_error_advises_no_retry(row: Row, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(row.shard, "_time_limit_millis", 100)
    with pytest.raises(throughline.RefusedError, match="again will not help"):
        row.put("sleep")


@pytest.mark.parametrize("committed", [False, True])
def test_what_is_cancelled_may_be_stored_where_its_commit_has_run(row: Row, shards: Shards, committed: bool):
    insert = "INSERT INTO kv.entries (key, partition, value, written_at) VALUES (%(key)s, %(partition)s, 'v', now())"
    cancelled = "SELECT pg_cancel_backend(pg_backend_pid()), pg_sleep(5)"
    queries = ["BEGIN", insert, *(["COMMIT", cancelled] if committed else [cancelled, "COMMIT"])]
    with row.shard._pool.connection() as connection:
        with pytest.raises(psycopg.errors.QueryCanceled) as failure:
            connection.in_one_round_trip([(sql.SQL(query), {"key": row.key, "partition": row.partition}) for query in queries])
        kind = FailureKind.of_write(failure.value, connection.info.transaction_status)
        connection.roll_back()
    assert kind is (FailureKind.MAYBE_STORED if committed else FailureKind.NOT_STORED)
    assert shards.value("kv", row.key) == ("v" if committed else None)


def test_a_condition_that_the_row_may_have_forgotten_is_unknown(row: Row, shards: Shards):
    for number in range(4):
        row.put(f"put {number}")
    replace = row.write(Kind.REPLACE, "mine", "put 3")
    attempt = SentAttempt(Attempt(row.shard.now() + 250, replace.id), row.shard.now() - 70_000)  # It is too old for a receipt.
    with pytest.raises(throughline.UnknownOutcomeError, match="than it remembers"):
        row.send(replace, attempt)
    assert shards.value("kv", row.key) == "put 3"


def test_what_the_row_remembers_from_before_shows_that_nothing_was_forgotten(row: Row, shards: Shards):
    for number in range(4):
        row.put(f"put {number}")
    time.sleep(0.1)
    mine = row.write(Kind.PUT, "mine")
    now = row.shard.now()
    assert row.send(mine, SentAttempt(Attempt(now + 250, mine.id), now)).applied
    assert shards.value("kv", row.key) == "mine"
    assert shards.rows("kv", row.key)[0].operations[0] == mine.id


def test_a_seal_is_as_young_as_its_tombstone_must_be(row: Row, shards: Shards, grid: GridUnderTest):
    """Else it would be removed, and what it keeps out could bring the key back."""
    row.send(row.write(Kind.REMOVE, None))
    with grid.connect(SHARD) as connection:
        connection.execute("UPDATE kv.entries SET written_at = now() - interval '2 h' WHERE key = %s", (row.key,))
    replace = row.write(Kind.REPLACE, "new", "old")
    now = row.shard.now()
    assert not row.send(replace, SentAttempt(Attempt(now + 250, replace.id), now)).applied
    (sealed,) = shards.rows("kv", row.key)
    assert sealed.value is None and sealed.not_before >= now + 250
    assert sealed.age.total_seconds() < 60


@pytest.mark.parametrize("off", [-60_000, 59_000])
def test_an_attempt_whose_deadline_is_a_minute_off_is_fallen_back_on_all_the_same(row: Row, shards: Shards, off: int):
    """As after a failover to a machine whose clock is not the old one's."""
    mine = row.write(Kind.PUT, "mine")
    attempt = Attempt(row.shard.now() + off, mine.id)
    assert row.send(mine, SentAttempt(attempt, attempt.deadline - 250)).applied
    assert shards.rows("kv", row.key)[0].not_before > attempt.deadline
    row.put("another")
    assert shards.value("kv", row.key) == "another"


@pytest.mark.parametrize("off", [-120_000, 30_000, 120_000])
def test_a_clock_that_is_off_is_right_after_the_first_answer(row: Row, shards: Shards, off: int):
    moment, right = time.monotonic(), row.shard.now()
    row.shard._primary.clock.set(right + off, moment, moment)
    assert row.put("mine").applied
    assert shards.value("kv", row.key) == "mine"
    # The clock knows only that the shard told the time at some moment during the put.
    now, elapsed = row.shard.now(), (time.monotonic() - moment) * 1000
    assert abs(now - right - elapsed) < 200 + elapsed


def test_a_deadline_of_the_rows_that_is_too_far_ahead_is_refused(row: Row, grid: GridUnderTest, shards: Shards):
    row.put("before")
    with grid.connect(SHARD) as connection:
        connection.execute(
            "UPDATE kv.entries SET not_before = %s WHERE key = %s", (row.shard.now() + 120_000, row.key)
        )
    with pytest.raises(throughline.RefusedError, match="attempts.max-clock-skew") as refused:
        row.put("after")
    assert refused.value.code == "CLOCK_SKEW"
    assert shards.value("kv", row.key) == "before"


Call = Callable[[Row], object]


def fall_back(row: Row) -> DirectOutcome:
    write, now = row.write(Kind.PUT, "after"), row.shard.now()
    return row.send(write, SentAttempt(Attempt(now + 250, write.id), now))


REFUSED: dict[str, Call] = {
    "put": lambda row: row.put("after"),
    "replace": lambda row: row.send(row.write(Kind.REPLACE, "after", "before")),
    "fallback": fall_back,
    "get": Row.read,
}


@pytest.mark.parametrize("call", REFUSED.values(), ids=REFUSED)
def test_a_connection_that_postgresql_refused_a_row_on_serves_the_next(
    row: Row, grid: GridUnderTest, shards: Shards, call: Call
):
    """One refusal must not poison the connection for whoever has it next."""
    row.put("before")
    connects = row.shard._pool.get_stats()["connections_num"]
    with grid.superuser(SHARD) as superuser:
        superuser.execute("REVOKE SELECT, UPDATE ON kv.entries FROM throughline")
        try:
            with pytest.raises(throughline.ThroughlineError) as refused:
                call(row)
        finally:
            superuser.execute("GRANT SELECT, UPDATE ON kv.entries TO throughline")
    assert refused.value.code == "DATABASE_REFUSED"
    assert "SQLState 42501" in str(refused.value)
    assert row.read() == "before"
    row.put("after")
    assert shards.value("kv", row.key) == "after"
    assert row.shard._pool.get_stats()["connections_num"] == connects, "it is the same connection"

