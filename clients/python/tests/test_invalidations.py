"""How the cache is told that rows have changed: with one message for each member, again where that failed, and so many at most."""

import json
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from conftest import PATIENT, Open, fresh_key
from patience import PATIENCE
from hazelcast import HazelcastClient
from hazelcast.errors import ClientOfflineError, HazelcastError
from hazelcast.future import Future as CacheFuture
from hazelcast.protocol.client_message import Frame, InboundMessage
from hazelcast.serialization.data import Data
from test_breaker import Clock
from test_key_formats import eventually
from test_statement_vectors import serialized_string
from throughline import evictor, invalidations, notices
from throughline.evictor import Evicted, Evictor
from throughline.invalidations import Invalidations
from throughline.notices import Change, Happened
from throughline.overlay import Overlay

TIME_TO_LIVE = 5
DONE, WAITING, FAILED = Evicted.DONE, Evicted.WAITING, Evicted.FAILED


class Members:
    """They answer when the test says so. A key's partition is its first letter, and that is also the name of its first owner."""

    name = "kv"

    def __init__(self) -> None:
        self.calls: list[tuple[str, list[str], CacheFuture[Any]]] = []
        self.moved: dict[str, str] = {}
        self.is_connected = True
        self.are_new = True
        self.out_of_reach = ""

    def prepare(self, key: str) -> tuple[str, str]:
        return key, key[0]

    def owner(self, partition: str) -> str:
        return self.moved.get(partition, partition)

    def takes_many(self, member: str) -> bool:
        return self.are_new and member != self.out_of_reach

    def is_out_of_reach(self, member: str) -> bool:
        return member == self.out_of_reach

    def evict(self, key: str) -> CacheFuture[Any]:
        return self.evict_many("single", [key])

    def evict_partition_of(self, key: str) -> CacheFuture[Any]:
        return self.evict_many("partition", [key[0]])

    def evict_many(self, member: str, keys: list[str]) -> CacheFuture[Any]:
        self.calls.append((member, keys, CacheFuture()))
        return self.calls[-1][2]

    def takes_notices(self, member: str) -> bool:
        return True

    def send_notice(self, partition: str, body: list[tuple[str, Change]]) -> CacheFuture[Any]:
        return self.evict_many("notice", [key for key, _ in body])

    @property
    def under_way(self) -> list[tuple[str, list[str]]]:
        return [(member, keys) for member, keys, _ in self.calls]

    def answer(self, *outcomes: int) -> None:
        self.calls.pop(0)[2].set_result(outcomes)

    def fail(self, error: Exception) -> None:
        self.calls.pop(0)[2].set_exception(error, None)


class Told:
    def __init__(self) -> None:
        self.clock = Clock()
        self.members = Members()
        self.overlay = Overlay(TIME_TO_LIVE, self.clock, lambda key: key[0])
        self.closed = False
        self._sweeps: list[Callable[[], None]] = []
        of_map = Invalidations(self.members, self.overlay, self, self.clock)
        self.of, self.of_all = of_map.of, of_map.of_all

    def start(self, sweep: Callable[[], None]) -> bool:
        self._sweeps.append(sweep)
        return not self.closed

    def sweep_after(self, seconds: float) -> None:
        self.clock.seconds += seconds
        self._sweeps.pop()()


@pytest.fixture
def told() -> Told:
    return Told()


def test_a_key_stays_in_the_overlay_until_its_answer_and_for_one_more_time_to_live(told: Told):
    answer = told.of("a")
    told.sweep_after(2 * TIME_TO_LIVE)
    assert "a" in told.overlay and not answer.done()
    told.members.answer(DONE)
    assert answer.done() and "a" in told.overlay
    told.clock.seconds += TIME_TO_LIVE
    assert "a" not in told.overlay


def test_keys_share_a_message_and_a_key_that_was_sent_is_sent_again_for_a_later_write(told: Told):
    first = told.of_all(["a1", "b1", "a2"])
    later = [told.of(key) for key in ("a1", "a3", "a1")]
    assert told.members.under_way == [("a", ["a1", "a2"]), ("b", ["b1"])]
    told.members.answer(DONE, DONE)
    assert first["a1"].done() and not any(answer.done() for answer in later)
    assert told.members.under_way == [("b", ["b1"]), ("a", ["a1", "a3"])]


def test_a_key_that_waits_at_its_member_goes_into_the_next_message(told: Told):
    answers = told.of_all(["a1", "a2"])
    later = told.of("a1")
    told.members.answer(WAITING, DONE)
    assert told.members.under_way == [("a", ["a1"])] and not answers["a1"].done()
    told.members.answer(DONE)
    assert answers["a1"].done() and later.done()


def test_one_that_fails_is_sent_again_for_half_a_minute_and_then_its_partition_is_until_it_is_answered(told: Told):
    answer = told.of("a")
    told.members.answer(FAILED)
    assert told.members.under_way == []
    told.sweep_after(0.2)
    told.members.fail(ClientOfflineError())
    told.sweep_after(0.2)
    assert told.members.under_way == []
    told.sweep_after(1)
    told.members.answer()
    assert not answer.done()
    told.sweep_after(30)
    assert answer.done()
    told.members.fail(ClientOfflineError())
    told.sweep_after(3600)
    assert told.members.under_way == [("partition", ["a"])] and "a" in told.overlay


def test_a_notice_is_repeated_however_long_its_owner_does_not_answer(told: Told, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(notices, "body", list)
    answer = told.of("a", [Change("a", 1, Happened.ADDED, "value")])
    told.members.answer(Evicted.HEARD)
    told.members.fail(ClientOfflineError())
    told.sweep_after(3600)
    assert told.members.under_way == [("notice", ["a"])] and not answer.done()
    told.members.answer(True)
    assert answer.done()


def test_one_that_is_denied_is_given_up_with_a_warning(told: Told, caplog: pytest.LogCaptureFixture):
    answer = told.of("a")
    told.members.fail(HazelcastError("[REFUSED ACCESS_DENIED] no"))
    assert answer.done() and "map kv, because they deny" in caplog.text


def test_a_new_owner_is_told_and_the_former_ones_answer_does_not_count(told: Told):
    answer = told.of("a")
    told.members.moved["a"] = "b"
    told.sweep_after(0.2)
    assert told.members.under_way == [("a", ["a"]), ("b", ["a"])]
    told.members.answer(DONE)
    assert not answer.done()
    told.members.answer(DONE)
    assert answer.done()


def test_without_a_member_nothing_is_sent_until_one_is_back(told: Told):
    told.members.is_connected = False
    told.of("a")
    told.sweep_after(1)
    assert told.members.under_way == []
    told.members.is_connected = True
    told.sweep_after(1)
    assert told.members.under_way == [("a", ["a"])]


def test_the_sweeps_go_on_after_one_has_failed(told: Told, monkeypatch: pytest.MonkeyPatch):
    told.of("a1")
    with monkeypatch.context() as broken, pytest.raises(ZeroDivisionError):
        broken.setattr(told.members, "owner", lambda _: 1 / 0)
        told.sweep_after(1)
    told.members.moved["a"] = "b"
    told.sweep_after(1)
    assert told.members.under_way[-1] == ("b", ["a1"])


def test_a_sweep_does_not_look_at_each_key_that_waits_for_a_member(told: Told):
    told.members.is_connected = False
    told.of_all([f"a{number}" for number in range(1000)])
    asked = []
    told.members.owner = lambda partition: asked.append(partition) or partition
    told.sweep_after(1)
    assert asked == ["a"]


def test_a_member_that_fails_everything_is_probed_until_a_key_succeeds(told: Told):
    told.of_all([f"a{number}" for number in range(200)])
    told.members.fail(ClientOfflineError())
    told.of("a later")
    assert told.members.under_way == []
    told.sweep_after(0.2)
    assert [len(keys) for _, keys in told.members.under_way] == [64]
    told.members.answer(*[DONE] * 64)
    assert [len(keys) for _, keys in told.members.under_way] == [137]


def test_an_earlier_member_gets_single_evictions_that_do_not_wait_for_each_other(told: Told):
    told.members.are_new = False
    answers = told.of_all([f"a{number}" for number in range(evictor.MOST_KEYS + 1)])
    assert len(told.members.under_way) == evictor.MOST_KEYS
    told.members.answer(DONE)
    assert answers["a0"].done() and told.members.under_way[-1] == ("single", [f"a{evictor.MOST_KEYS}"])


def test_an_owner_that_is_out_of_reach_gets_few_evictions_at_once_and_its_successor_gets_all(told: Told):
    told.members.out_of_reach = "a"
    keys = [f"a{number}" for number in range(100)]
    told.of_all(keys)
    assert len(told.members.under_way) == 16
    told.members.moved["a"] = "b"
    told.sweep_after(0.2)
    assert told.members.under_way[16:] == [("b", keys)]


def test_closing_sends_what_waits_and_ends_all_with_a_warning(told: Told, caplog: pytest.LogCaptureFixture):
    answers = [told.of("a1"), told.of("a2")]
    told.closed = True
    told.sweep_after(0)
    assert told.members.under_way == [("a", ["a1"]), ("partition", ["a"])]
    assert "closed before they answered" in caplog.text
    assert all(answer.done() for answer in answers) and told.of("b").done()


def test_what_is_beyond_a_members_bound_stays_in_the_overlay_until_a_later_eviction_of_its_partition(told: Told):
    told.of_all([f"a{number}" for number in range(10_000)])
    assert told.of("a beyond").done() and "a beyond" in told.overlay
    assert not told.of("b").done()
    told.members.calls.clear()
    told.sweep_after(0.2)
    told.of("a later")
    told.members.answer()
    told.sweep_after(2 * TIME_TO_LIVE)
    assert told.members.under_way == [("partition", ["a"])] and "a later" in told.overlay and "c" not in told.overlay
    told.members.answer()
    told.sweep_after(TIME_TO_LIVE)
    assert told.members.under_way == [] and "a later" not in told.overlay and "a0" in told.overlay


def test_a_partition_follows_its_owner(told: Told):
    told.of("a")
    told.members.calls.clear()
    told.sweep_after(30)
    told.members.moved["a"] = "b"
    told.sweep_after(0.2)
    told.members.answer()
    assert told.members.under_way == [("partition", ["a"])]
    told.members.answer()
    assert told.members.under_way == []


def test_closing_waits_until_members_have_dropped_the_keys_that_found_no_room(
    open_resilient: Open, client: HazelcastClient, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
):
    monkeypatch.setattr(invalidations, "_MOST", 1)
    resilient, stock = open_resilient(fallback=PATIENT), client.get_map("kv")
    keys = [fresh_key() for _ in range(300)]
    for put in [stock.put_transient(key, "only in memory") for key in keys]:
        put.result()

    resilient._operations("kv")._invalidations.of_all(keys)
    resilient.close()

    assert stock.get_all(keys).result() == {}
    assert "may have missed" not in caplog.text


@pytest.mark.parametrize("vector", json.loads((Path(__file__).parents[2] / "vectors" / "evictions.json").read_text(encoding="utf-8")))
def test_the_message_is_that_of_the_vectors(vector: dict[str, Any]):
    message = evictor.request(vector["map"], [Data(serialized_string(key)) for key in vector["keys"]])
    message.set_partition_id(-1)
    assert message.buf.hex() == vector["request"]

    wire = bytes.fromhex(vector["answer"])
    answer = InboundMessage(Frame(wire[6 : wire[0]], 0))
    answer.add_frame(Frame(wire[wire[0] + 6 :], 0))
    assert [Evicted(outcome).name for outcome in evictor.outcomes(answer)] == vector["outcomes"]


@pytest.mark.parametrize("members_take_many", [True, False])
def test_members_drop_the_copies_of_many_keys(
    open_resilient: Open, client: HazelcastClient, monkeypatch: pytest.MonkeyPatch, members_take_many: bool
):
    first_messages, evict_many = {}, Evictor.evict_many

    def counted(self: Evictor, member: Any, keys: Sequence[Data]) -> Any:
        first_messages.setdefault(member, len(keys))
        return evict_many(self, member, keys)

    monkeypatch.setattr(Evictor, "evict_many", counted)
    if not members_take_many:
        monkeypatch.setattr(evictor, "_ATTRIBUTE", "unknown")
    resilient, stock = open_resilient(fallback=PATIENT), client.get_map("kv")
    keys = [fresh_key() for _ in range(60)]
    for put in [stock.put_transient(key, "only in memory") for key in keys]:
        put.result()
    connections = resilient.hazelcast._context.connection_manager.active_connections
    partitions = resilient.hazelcast.partition_service
    eventually(lambda: all(partitions.get_partition_owner(partitions.get_partition_id(key)) in connections for key in keys))

    for answer in resilient._operations("kv")._invalidations.of_all(keys).values():
        answer.result(PATIENCE)

    assert stock.get_all(keys).result() == {}
    assert sum(first_messages.values()) == (len(keys) if members_take_many else 0)
