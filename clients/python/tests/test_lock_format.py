"""The keys and values of locks and counters. These tests need no grid."""

import random
from collections.abc import Callable
from pathlib import Path

import pytest
from test_settings import GOOD, read
from throughline import RefusedError, SettingsError
from throughline.lock_format import (
    CALLERS,
    DECLARATION,
    MAP,
    Entry,
    LockState,
    parse_name,
    parse_number,
)

KEYS = {
    "\0 a\t@ DeFault\x01": "lock:a",
    "default": "lock:default",
    "\u00a0a\u2003": "lock:\u00a0a\u2003",
    "a @ B": "lock:a%40B",
    "a%40B": "lock:a%2540B",
}


def test_a_name_has_the_key_that_java_gives_it():
    assert {name: parse_name("lock", name)[1] for name in KEYS} == KEYS


@pytest.mark.parametrize("name", ["", " ", "a@", "@b", "a@b@c", "\ud800", None, b"a"], ids=ascii)
def test_an_invalid_name_is_refused(name: str):
    with pytest.raises(RefusedError, match="KEY_"):
        parse_name("lock", name)


@pytest.mark.parametrize("text", ["", "1_0", " 1", "1\n", "1.0", str(2**63), str(-(2**63) - 1)])
def test_a_number_that_java_cannot_read_is_refused(text: str):
    with pytest.raises(ValueError, match="64 bits"):
        parse_number(text)


def test_an_entry_knows_when_it_may_have_forgotten_a_caller():
    entry = Entry("0").next("1", "a", 5).next("2", "b", 1).next("3", "a", 6)
    assert str(entry) == "1 3 a:6:3 b:1:2"
    for other in range(2 * CALLERS):
        entry = entry.next("3", str(other), 1)
        assert entry.may_have_forgotten(3) == (" a:" not in str(entry)) == (other >= CALLERS - 1)


@pytest.mark.parametrize("parse, valid", [(Entry.parse, "1 -7 a:6:3 b:1:2"), (LockState.parse, "7,a-1,2,1,0"), (parse_number, "-17")])
def test_a_mutated_text_is_refused_or_survives_being_written_again(parse: Callable[[str], object], valid: str):
    chance, accepted = random.Random(83), 0
    for _ in range(5000):
        pieces = list(valid)
        for _ in range(chance.randint(1, 3)):
            pieces[chance.randrange(len(pieces))] = chance.choice([*"019 ,:+-_a\n\0²٣", "", str(2**31), str(2**63)])
        try:
            parsed = parse("".join(pieces))
        except ValueError:
            continue
        accepted += 1
        assert parse(str(parsed)) == parsed
    assert 100 < accepted < 4900


def test_the_declaration_is_read_and_gives_no_resilient_map(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PASSWORD_OF_THE_TEST", "secret")
    assert DECLARATION in (Path(__file__).parent / "throughline.yaml").read_text()
    settings = read(tmp_path, f"{GOOD}  {DECLARATION}\n")
    assert list(settings.maps) == ["kv"]
    with pytest.raises(SettingsError, match="LocksAndCounters"):
        settings.map(MAP)
