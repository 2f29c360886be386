"""Maps on a user's own tables. They have a small grid to themselves, because a table must exist before the members start."""

import copy
import json
import os
import subprocess
import uuid
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal
from itertools import count
from pathlib import Path

import psycopg
import pytest
import throughline
from conftest import PATIENT, changed_settings, from_new_thread
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from hazelcast.core import HazelcastJsonValue
from hazelcast.errors import HazelcastError
from hazelcast.serialization.api import CompactSerializer
from patience import PATIENCE
from test_listeners import events_of
from test_shared_commits import piling_up
from throughline import (
    RefusedError,
    ServedBy,
    SettingsError,
    UnknownOutcomeError,
    composite_key,
)
from throughline.attempt import AttemptEnvelope
from throughline.breaker import Breaker
from throughline.operation import Verb
from throughline.sending import Sending
from throughline.settings import Settings
from throughline.statements import Kind
from throughline.table_lookup import look_up

SHARD = "shard-2"

TABLES = """
CREATE TABLE customers (
    id bigint PRIMARY KEY, name text NOT NULL, email text UNIQUE, "100% sure?" numeric CHECK ("100% sure?" >= 0),
    seen timestamptz, shout text GENERATED ALWAYS AS (upper(name)) STORED, secret text);
CREATE TABLE "Odd %s {table}?" (number serial PRIMARY KEY, code varchar(3) UNIQUE, waits interval[]);
CREATE TABLE tickets (id serial PRIMARY KEY, title text);
CREATE TABLE devices (id uuid PRIMARY KEY, name text);
CREATE VIEW names AS SELECT id, name FROM customers;
CREATE TABLE records (id integer PRIMARY KEY, name text, visits integer DEFAULT 1);
CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
CREATE TRIGGER skip BEFORE DELETE ON devices FOR EACH ROW EXECUTE FUNCTION skip();
CREATE TABLE logins (tenant integer, name text, login text GENERATED ALWAYS AS (lower(name)) STORED, PRIMARY KEY (tenant, login));
CREATE TABLE writer (zone text);
CREATE TABLE books (id serial PRIMARY KEY, title text UNIQUE);
CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
    AS $$ BEGIN INSERT INTO writer VALUES (current_setting('TimeZone')); RETURN NULL; END $$;
CREATE TRIGGER note AFTER INSERT OR UPDATE ON books FOR EACH ROW EXECUTE FUNCTION note();
CREATE TABLE order_lines (line smallint, "order %s" bigint, item text, amount integer, PRIMARY KEY ("order %s", line));
CREATE TABLE memberships (person uuid, club varchar(3), PRIMARY KEY (person, club));
CREATE TABLE readings (day date, local timestamp(3), at timestamptz, level integer, PRIMARY KEY (day, local, at)) PARTITION BY RANGE (day);
CREATE TABLE all_readings PARTITION OF readings DEFAULT;
CREATE TABLE invoices (tenant text, number serial, paid boolean, PRIMARY KEY (tenant, number));
CREATE TYPE channel AS ENUM ('mail', 'push');
CREATE TABLE links (country char(3), urgent boolean, channel channel, amount integer, UNIQUE (channel, urgent, country));
CREATE TABLE countries (code char(3) PRIMARY KEY, amount integer);
CREATE TABLE days (day date PRIMARY KEY, amount integer);
CREATE TABLE wallets (id bigint PRIMARY KEY, name text, balance numeric(38, 18), rate numeric, rates numeric[], zero float8,
    nothing jsonb, extra jsonb, spelt json, padded bpchar);
CREATE TABLE indexed (a integer, b integer, c integer, d text,
    UNIQUE (a, b) INCLUDE (c), UNIQUE (b, a) INCLUDE (d) DEFERRABLE, UNIQUE (b, d));
CREATE UNIQUE INDEX ON indexed (c, d COLLATE "POSIX");
CREATE UNIQUE INDEX ON indexed (d COLLATE "POSIX");
GRANT ALL ON ALL TABLES IN SCHEMA public TO throughline;
GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO throughline;
GRANT USAGE ON SCHEMA public TO throughline;
ALTER ROLE throughline SET TimeZone = 'Asia/Tokyo'"""

MAPS = f"""\
  customers:
    table: Customers
    shard: {SHARD}
    value-format: json
    columns: {{"100% sure?": {{field: share}}, secret: {{omit: true}}}}
  odd: {{table: 'public."Odd %s {{table}}?"', shard: {SHARD}, value-format: json, key-column: code}}
  books: {{table: books, shard: {SHARD}, value-format: json, key-column: title}}
  tickets: {{table: tickets, shard: {SHARD}, value-format: json}}
  logins: {{table: logins, shard: {SHARD}, value-format: json}}
  devices: {{table: devices, shard: {SHARD}, value-format: json}}
  names: {{table: names, shard: {SHARD}, value-format: json, key-column: id}}
  records: {{table: records, shard: {SHARD}, value-format: columns}}
  lines: {{table: order_lines, shard: {SHARD}, value-format: json, columns: {{"order %s": {{field: order}}}}}}
  memberships: {{table: memberships, shard: {SHARD}, value-format: json}}
  readings: {{table: readings, shard: {SHARD}, value-format: json}}
  links: {{table: links, shard: {SHARD}, value-format: json, key-column: [channel, urgent, country]}}
  countries: {{table: countries, shard: {SHARD}, value-format: json}}
  days: {{table: days, shard: {SHARD}, value-format: json}}
  wallets: {{table: wallets, shard: {SHARD}, value-format: json}}
  invoices: {{table: invoices, shard: {SHARD}, value-format: json}}
"""

_KEYS = count(1000)


@pytest.fixture(scope="module")
def shop() -> Iterator[GridUnderTest]:
    directory = Path(__file__).resolve().parents[1] / "target" / "tables-grid"

    def run(*arguments: str) -> None:
        environment = {**os.environ, "GRID_JVM_OPTIONS": "-XX:TieredStopAtLevel=1"}
        subprocess.run([os.environ["GRID_COMMAND"], *arguments, "--dir", directory], check=True, env=environment)

    if directory.exists():
        run("destroy", "--yes")  # A killed run has left it behind.
    file = directory / "config" / "throughline.yaml"
    file.parent.mkdir(parents=True)
    file.write_text(
        "# --- Written by ./grid up at each start:\n# --- From here on it is yours.\nmaps:\n  kv: {value-format: text}\n"
    )
    up = ("up", "--detach", "--members", "1", "--shards", "2")
    try:
        run(*up)
        with GridUnderTest.of(directory).superuser(SHARD) as connection:
            connection.execute(TABLES)
        run("down")
        file.write_text(file.read_text() + MAPS)
        run(*up)
        yield GridUnderTest.of(directory)
    finally:
        run("destroy", "--yes")


@pytest.fixture
def resilient(shop: GridUnderTest) -> Iterator[throughline.ResilientGrid]:
    """Its client outlasts a stalled member."""
    with throughline.connect(shop.settings_file, shop.members, heartbeat_timeout=600) as resilient:
        yield resilient


@pytest.fixture
def database(shop: GridUnderTest) -> Iterator[psycopg.Connection]:
    with shop.connect(SHARD) as connection:
        yield connection


@pytest.fixture
def key() -> int:
    return next(_KEYS)


def value(**fields: object) -> HazelcastJsonValue:
    return HazelcastJsonValue(json.dumps(fields))


def name_in(database: psycopg.Connection, key: int) -> str | None:
    return database.execute("SELECT (SELECT name FROM customers WHERE id = %s)", [key]).fetchone()[0]


def test_the_stock_client_reads_and_writes_rows(resilient, database):
    plain = resilient.hazelcast.get_map("tickets").blocking()
    (key,) = database.execute("INSERT INTO tickets (title) VALUES ('open') RETURNING id").fetchone()

    assert plain.get(key).loads() == {"id": key, "title": "open"}
    plain.put(key, value(title="closed"))

    assert database.execute("SELECT title FROM tickets WHERE id = %s", [key]).fetchone() == ("closed",)


def test_a_put_and_a_get_reach_the_row(resilient, database, key):
    customers = resilient.map("customers")
    customers.put(key, value(id=key, name="Ada"))
    assert name_in(database, key) == "Ada"
    assert customers.get(key).value.loads()["name"] == "Ada"


def test_without_the_member_every_key_goes_to_the_tables_shard(shop, resilient, database):
    customers = resilient.map("customers")
    keys = [next(_KEYS) for _ in range(12)]
    written = HazelcastJsonValue('{"name": "Ada", "share": 0.10000000000000000001, "seen": "2026-01-31T13:30:00+01:00", "shout": ""}')

    with shop.stalled(shop.members[0]):
        assert customers.put_all(dict.fromkeys(keys, written)) == dict.fromkeys(keys, ServedBy.SHARD)
        readings = customers.get_all(keys)

    for key in keys:
        assert name_in(database, key) == "Ada"
        assert readings[key].value.to_string() == (
            f'{{"id":{key},"name":"Ada","email":null,"share":0.10000000000000000001,"seen":"2026-01-31T12:30:00+00:00","shout":"ADA"}}'
        )


def test_a_late_attempt_is_refused_after_a_fallback(resilient, database, key):
    operations = resilient.map("customers")._operations
    route = operations._route(Verb.PUT, key)
    write = operations._write(route, Kind.PUT, '{"name": "direct"}')
    # The deadline is still ahead when the attempt arrives, so only the key's guard can refuse it.
    sent = route.shard.attempt(42, seconds=40)
    assert route.shard.write(write, sent, Sending(), route.shard.patience(route.operation)).applied

    with pytest.raises(HazelcastError, match="ATTEMPT_OVERTAKEN"):
        operations._cache.set(key, AttemptEnvelope(sent.attempt, value(name="late")), 0).result()

    assert name_in(database, key) == "direct"


def test_a_batch_writes_each_puts_own_columns_and_skips_no_put(resilient, database, monkeypatch):
    monkeypatch.setattr(Breaker, "allows", lambda _: False)
    customers, (first, second, third, bad) = resilient._operations("customers"), (next(_KEYS) for _ in range(4))
    with piling_up(resilient):
        puts = [
            customers.put(second, value(name="Grace", share=2)),
            customers.put(first, value(name="Ada")),
            customers.put(third, value(name="Edsger")),
            from_new_thread(customers.put, second, value(name="Grace Hopper")),
        ]
    assert {put.result(PATIENCE) for put in puts} == {ServedBy.SHARD}
    query = 'SELECT name, "100%% sure?" FROM customers WHERE id = ANY (%s) ORDER BY id'
    assert database.execute(query, [[first, second, third]]).fetchall() == [("Ada", None), ("Grace Hopper", 2), ("Edsger", None)]

    with piling_up(resilient):
        refused = customers.put(bad, value(name="bad", share=-1))
        others = [customers.put(first, value(name="Ada Lovelace")), customers.remove(second), customers.remove(third)]
    assert refused.exception(60).code == "DATABASE_REFUSED"
    assert {call.result(PATIENCE) for call in others} == {ServedBy.SHARD}
    assert database.execute(query, [[first, second, third, bad]]).fetchall() == [("Ada Lovelace", None)]


def test_conditions_are_decided_by_the_row(resilient, database, key):
    customers = resilient.map("customers")
    assert customers.put_if_absent(key, value(name="Ada", share=1)).applied
    row = customers.put_if_absent(key, value(name="Grace")).current
    assert not customers.replace(key, value(name="other"), value(name="Grace")).applied
    assert customers.replace(key, row, value()).applied
    assert customers.replace(key, value(**dict(sorted(row.loads().items()))), value(name="Grace")).applied
    assert customers.replace(key, row, value(name="Edsger")).current.loads() == {**row.loads(), "name": "Grace", "shout": "GRACE"}

    customers.remove(key)

    assert name_in(database, key) is None
    assert customers.get(key).value is None


def test_a_violation_is_refused(resilient, database, key):
    customers = resilient.map("customers")
    customers.put_if_absent(next(_KEYS), value(name="Ada", email="ada@example.com"))
    for state, fields in (("23514", {"share": -1}), ("23505", {"email": "ada@example.com"})):
        with pytest.raises(RefusedError, match=state):
            customers.put_if_absent(key, value(name="Grace", **fields))
    # If the member is slow, the put falls back, and the client cannot know what the member will do.
    with pytest.raises((RefusedError, UnknownOutcomeError), match="DATABASE_REFUSED"):
        customers.put(key, value(name=None))
    assert name_in(database, key) is None


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("[]", "not a JSON object"),
        ('{"secret": "x"}', "has no column"),
        ('{"name": "a", "name": "b"}', "twice"),
        ('{"name": "a", "id": 0}', "must be the key"),
        ('{"name": "a", "seen": "2026-01-31T13:30:00"}', "with an offset"),
    ],
)
def test_what_postgresql_would_misread_is_refused(resilient, key, text, words):
    with pytest.raises(RefusedError, match=words):
        resilient.map("customers").put_if_absent(key, HazelcastJsonValue(text))


def test_odd_names_and_a_key_column_of_text(resilient):
    odd = resilient.map("odd")
    assert odd.put_if_absent("abc", value(waits=["1 day"])).applied
    assert odd.put_if_absent("abc", value()).current.loads() == {"number": 1, "code": "abc", "waits": ["1 day"]}
    with pytest.raises(RefusedError, match="KEY_INVALID"):
        odd.put("abc ", value())


def test_a_trigger_has_the_search_path_and_the_zone_of_the_database(resilient, database):
    books = resilient.map("books")
    assert books.put_if_absent("Emma", value()).applied
    row = books.put_if_absent("Emma", value()).current
    assert books.replace("Emma", row, row).applied
    assert database.execute("SELECT DISTINCT zone FROM public.writer").fetchall() == [("Asia/Tokyo",)]


def test_a_zone_from_the_environment_is_warned_of(resilient, monkeypatch, caplog):
    monkeypatch.setenv("PGTZ", "Europe/Lisbon")
    resilient.map("books")
    assert "time zone Europe/Lisbon" in caplog.text


def test_a_write_takes_no_value_from_under_a_sequence(resilient):
    books = resilient.map("books")
    with pytest.raises(RefusedError, match=r"id = 900.*from a sequence"):
        books.put_if_absent("Ulysses", value(id=900))
    assert books.put_if_absent("Ulysses", value()).applied
    with pytest.raises(RefusedError, match=r"id = 900.*from a sequence"):
        books.replace("Ulysses", books.put_if_absent("Ulysses", value()).current, value(id=900))


def test_a_write_reaches_its_generated_key_and_no_other(resilient, database, monkeypatch):
    monkeypatch.setattr(Breaker, "allows", lambda _: False)
    logins, ada, eve = resilient.map("logins"), composite_key(1, "ada"), value(name="Eve")
    with pytest.raises(RefusedError, match="does not generate this key"):
        logins.put_if_absent(ada, eve)
    assert logins.put_if_absent(ada, value(name="Ada")).applied
    assert logins.put(ada, value(name="ADA")) is ServedBy.SHARD
    with pytest.raises(RefusedError, match="does not generate this key"):
        logins.put(ada, eve)
    with pytest.raises(RefusedError, match="does not generate this key"):
        logins.replace(ada, logins.put_if_absent(ada, eve).current, eve)
    assert database.execute("SELECT name FROM logins").fetchall() == [("ADA",)]


def test_a_write_that_a_trigger_skips_is_reported(resilient):
    devices, key = resilient.map("devices"), uuid.uuid4()
    assert devices.put_if_absent(key, value(id=str(key), name="phone")).applied
    with pytest.raises(UnknownOutcomeError, match="WRITE_ALTERED"):
        devices.remove(key)


def test_what_the_table_or_the_map_does_not_allow_is_refused(resilient, key):
    with pytest.raises(RefusedError, match="from a sequence"):
        resilient.map("tickets").put_if_absent(key, value(title="new"))
    with pytest.raises(RefusedError, match="read-only"):
        resilient.map("names").remove(key)
    with pytest.raises(SettingsError, match="value-format columns"):
        resilient.map("records")


def test_the_client_accepts_the_same_unique_indexes_as_the_members(shop):
    settings = Settings.read(shop.settings_file)
    links = settings.map("links")

    def key_of(columns: str) -> list[str]:
        table = replace(links.user_table, name="indexed", key_column=columns)
        return [part.name for part in look_up(settings, links, table).shape.key_parts]

    assert key_of("b,d") == ["b", "d"]
    assert key_of("d") == ["d"]
    with pytest.raises(SettingsError, match="no deferrable index may have the same columns"):
        key_of("a,b")
    with pytest.raises(SettingsError, match="must have their collations"):
        key_of("c,d")


@pytest.fixture(params=list(ServedBy))
def path(request, monkeypatch) -> ServedBy:
    """Sends the test's calls to the member, or straight to the shard."""
    if request.param is ServedBy.SHARD:
        monkeypatch.setattr(Breaker, "allows", lambda _: False)
    return request.param


@pytest.fixture
def patient(shop: GridUnderTest, tmp_path: Path) -> Iterator[throughline.ResilientGrid]:
    """It does not give up on a member just because the machine is busy."""
    file = tmp_path / "throughline.yaml"
    file.write_text(changed_settings(shop, fallback=PATIENT))
    with throughline.connect(file, shop.members) as resilient:
        yield resilient


def test_a_row_that_is_read_and_put_back_changes_in_no_other_column(
    patient, database, path, key
):
    database.execute(
        """INSERT INTO wallets VALUES (%s, 'Ada', 1234.123456789012345678, 1.50, '[0:1]={0.10,1.00000000000000000001}', '-0', 'null',
        '{"a": [0.1000000000000000000001, 2.0]}', '{"b":1.10,  "a":"é"}', 'a  ')""",
        [key],
    )
    whole = "SELECT wallets::text FROM wallets WHERE id = %s"
    (before,) = database.execute(whole, [key]).fetchone()
    wallets = patient.map("wallets")

    stored = wallets.get(key).value
    row = copy.deepcopy(stored.loads())
    assert wallets.put(key, {**row, "name": "Eve"}) is path

    assert database.execute(whole, [key]).fetchone() == (before.replace("Ada", "Eve"),)
    assert (type(stored), type(row["rate"]), row["balance"] * 0.5) == (
        HazelcastJsonValue,
        float,
        617.0617283945062,
    )
    with pytest.raises(
        RefusedError, match="rounds balance = 1234.123456789012345678 to a double"
    ):
        wallets.put(key, HazelcastJsonValue(row))
    assert wallets.replace(
        key, {**row, "name": "Eve"}, {"balance": Decimal(str(row["balance"])) + 1}
    ).applied
    assert str(wallets.get(key).value.loads()["balance"]) == "1235.123456789012345678"


def test_every_call_works_with_a_key_of_several_columns(patient, database, path, key):
    lines = patient.map("lines")
    one, two, three, four, five, six = keys = [composite_key(key, line) for line in range(1, 7)]
    # A statement that compared each column by itself would reach this row too.
    other, neighbour = next(_KEYS), "SELECT item FROM order_lines WHERE \"order %%s\" = %s AND line = 1"
    database.execute("INSERT INTO order_lines VALUES (1, %s, 'untouched')", [other])

    def rows() -> list[tuple]:
        return database.execute('SELECT line, item, amount FROM order_lines WHERE "order %%s" = %s ORDER BY line', [key]).fetchall()

    assert lines.put(one, value(order=key, line=1, item="nut", amount=1)) is path
    assert lines.put_all({one: value(amount=2), two: value(item="bolt")}) == {one: path, two: path}
    assert lines.put_each({three: value(item="pin")})[three].or_raise() is path
    assert set(lines.put_all_direct({four: value(amount=4), five: value(amount=5), composite_key(other, 4): value()})) >= {four, five}
    assert lines.put_if_absent(six, value(item="cog")).applied
    row = lines.put_if_absent(six, value(item="other")).current
    assert row.loads() == {"line": 6, "order": key, "item": "cog", "amount": None}
    assert not lines.replace(six, value(item="other"), value(amount=7)).applied
    assert lines.replace(six, row, value(amount=6)).applied
    lines.remove(three)

    assert rows() == [(1, "nut", 2), (2, "bolt", None), (4, None, 4), (5, None, 5), (6, "cog", 6)]
    assert database.execute(neighbour, [other]).fetchall() == [("untouched",)]
    # A client answers with its own recent writes, so these are rows that it has not written.
    database.execute("INSERT INTO order_lines VALUES (7, %s, 'seven'), (8, %s, 'eight')", [key, other])
    seven, eight, absent = composite_key(key, 7), composite_key(other, 8), composite_key(key, 8)
    assert lines.get(seven) == throughline.Reading(lines.get_each([seven])[seven].or_raise().value, path)
    found = {key: reading.value and reading.value.loads()["item"] for key, reading in lines.get_all([seven, eight, absent]).items()}
    assert found == {seven: "seven", eight: "eight", absent: None}
    assert [reading.value is None for reading in lines.get_all(keys).values()] == [False, False, True, False, False, False]


def test_a_batch_removes_only_the_rows_of_its_keys(resilient, database, monkeypatch, key):
    monkeypatch.setattr(Breaker, "allows", lambda _: False)
    lines, other = resilient._operations("lines"), next(_KEYS)
    database.execute("INSERT INTO order_lines SELECT line, id FROM generate_series(1, 2) AS line, unnest(%s) AS id", [[key, other]])
    with piling_up(resilient):
        removes = [lines.remove(composite_key(key, 1)), lines.remove(composite_key(other, 2))]
    assert {remove.result(PATIENCE) for remove in removes} == {ServedBy.SHARD}
    left = database.execute('SELECT "order %%s", line FROM order_lines WHERE "order %%s" = ANY (%s) ORDER BY 1', [[key, other]])
    assert left.fetchall() == [(key, 2), (other, 1)]


def test_a_link_table_has_rows_without_other_columns(patient, database, path):
    memberships, person = patient.map("memberships"), uuid.uuid4()
    first, second = composite_key(person, '"é\n'), composite_key(person, "😀\\'")

    def clubs() -> set[str]:
        return {club for (club,) in database.execute("SELECT club FROM memberships WHERE person = %s", [person])}

    assert [memberships.put(first, value()), memberships.put(first, value(person=str(person).upper()))] == [path, path]
    assert memberships.put_if_absent(second, value()).applied
    row = memberships.put_if_absent(second, value()).current
    assert row.loads() == {"person": str(person), "club": "😀\\'"}
    assert memberships.replace(second, row, row).applied
    assert clubs() == {'"é\n', "😀\\'"}
    memberships.remove(first)
    assert clubs() == {"😀\\'"}


@pytest.mark.parametrize(
    ("name", "good", "misspelt", "impossible"),
    [
        ("links", composite_key("mail", True, "de"), '["mail", true, "de "]', composite_key("fax", True, "de")),
        ("countries", "deu", "deu ", "deut"),
        ("days", "2026-01-31", " 2026-01-31", "2026-02-30"),
    ],
)
def test_enums_booleans_padded_texts_and_dates_are_keys(patient, database, path, name, good, misspelt, impossible):
    rows = patient.map(name)
    assert rows.put_if_absent(good, value(amount=1)).applied
    row = rows.put_if_absent(good, value()).current
    assert rows.replace(good, row, row).applied
    outcomes = rows.put_each({good: value(amount=2), impossible: value(amount=3)})
    assert outcomes[good].or_raise() is path
    with pytest.raises(RefusedError):
        outcomes[impossible].or_raise()
    with pytest.raises(RefusedError, match="must be spelt"):
        rows.get(misspelt)
    assert database.execute(f"SELECT amount FROM {name}").fetchall() == [(2,)]
    rows.remove(good)
    assert database.execute(f"SELECT amount FROM {name}").fetchall() == []


def test_dates_and_times_in_a_key_do_not_depend_on_the_zone_of_the_database(patient, database, path, key):
    readings, day = patient.map("readings"), date(2026, 1, 1) + timedelta(key)
    local, at = datetime(2026, 1, 31, 13, 30, 0, 500_000), datetime(2026, 1, 31, 13, 30, 0, 1, timezone(timedelta(hours=1)))
    assert readings.put(composite_key(day, local, at), value(level=1, at=at.isoformat())) is path
    assert database.execute("SELECT local, at, level FROM readings WHERE day = %s", [day]).fetchall() == [(local, at, 1)]

    database.execute("INSERT INTO readings VALUES (%s, '-infinity', 'infinity', 2), (%s, %s, %s, 3)", [day, day, datetime.min, at])
    found = readings.get_all([composite_key(day, "-infinity", "infinity"), composite_key(day, datetime.min, at)])
    assert [reading.value.loads()["level"] for reading in found.values()] == [2, 3]


def test_a_late_attempt_on_a_key_of_several_columns_is_refused_after_a_fallback(resilient, database, key):
    operations, line = resilient.map("lines")._operations, composite_key(key, 1)
    route = operations._route(Verb.PUT, line)
    sent = route.shard.attempt(42, seconds=40)
    write = operations._write(route, Kind.PUT, '{"item": "direct"}')
    assert route.shard.write(write, sent, Sending(), route.shard.patience(route.operation)).applied

    with pytest.raises(HazelcastError, match="ATTEMPT_OVERTAKEN"):
        operations._cache.set(line, AttemptEnvelope(sent.attempt, value(item="late")), 0).result()


def test_a_key_of_several_columns_that_could_reach_another_row_is_refused(resilient):
    person = uuid.uuid4()
    with pytest.raises(RefusedError, match=r"KEY_INVALID.*\[17, 2\]"):
        resilient.map("lines").get("[17,2]")
    with pytest.raises(HazelcastError, match=r"KEY_INVALID.*\[17, 2\]"):
        resilient.hazelcast.get_map("lines").get("[17,2]").result()
    with pytest.raises(RefusedError, match="KEY_TYPE.*composite_key"):
        resilient.map("lines").get((17, 2))
    with pytest.raises(RefusedError, match="VALUE_TYPE.*'line'"):
        resilient.map("lines").put("[17, 2]", value(line=17))
    with pytest.raises(RefusedError, match="KEY_INVALID.*3 characters"):
        resilient.map("memberships").put(composite_key(person, "abc "), value())
    with pytest.raises(RefusedError, match="KEY_INVALID.*3 digits"):
        resilient.map("readings").put(composite_key("infinity", datetime(2026, 1, 1, microsecond=100), "infinity"), value())
    with pytest.raises(RefusedError, match="from a sequence"):
        resilient.map("invoices").put_if_absent(composite_key("acme", 1), value(paid=True))


@dataclass
class Record:
    name: str
    visits: int | None = None


class RecordSerializer(CompactSerializer):
    def read(self, reader):
        return Record(reader.read_string("name"), reader.read_nullable_int32("visits"))

    def write(self, writer, obj):
        writer.write_string("name", obj.name)

    def get_type_name(self):
        return "records"

    def get_class(self):
        return Record


def test_a_plain_client_reads_and_writes_compact_records(shop):
    client = HazelcastClient(
        cluster_name="throughline", cluster_members=shop.members, compact_serializers=[RecordSerializer()]
    )
    try:
        records = client.get_map("records").blocking()
        records.set(1, Record("Ada"))
        assert records.get(1) == Record("Ada", 1)
    finally:
        client.shutdown()


def test_listeners_hear_the_rows_that_direct_writes_leave(resilient):
    countries, key = resilient.map("countries"), "ZZZ"
    with events_of(resilient.hazelcast.get_map("countries").blocking(), key) as events:
        countries.remove(key)
        countries.put_all_direct({key: value(amount=1)})
        kind, _, row, _ = events.next()
        assert (kind, row.loads()) == ("added", {"code": key, "amount": 1})
        countries.put_all_direct({key: value(amount=2)})
        assert events.next()[0] == "updated"
        countries.remove(key)
        assert events.next() == ("removed", key, None, None)
