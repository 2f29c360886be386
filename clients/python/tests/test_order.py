"""One thread's asynchronous calls of one key keep their order."""

import asyncio
import random
from concurrent.futures import Future
from functools import partial
from typing import Any

import pytest
import throughline
from conftest import Open, fresh_key
from grid_under_test import GridUnderTest
from patience import PATIENCE
from shards import Shards
from test_shared_commits import piling_up
from throughline.futures import succeeded
from throughline.key_order import KeyOrder, Turn


def test_calls_of_every_kind_act_as_if_each_had_been_awaited(resilient: throughline.ResilientGrid, shards: Shards):
    kv, chance = resilient.async_map("kv"), random.Random(1)
    model: dict[str, Any] = {fresh_key(): None for _ in range(20)}

    async def call(key: str, other: str, value: str) -> None:
        name = chance.choice(["put", "put", "remove", "conditional", "put_all", "put_each", "put_all_direct"])
        before, model[key] = model[key], None if name == "remove" else value
        if name == "conditional":
            assert (await (kv.replace(key, before, value) if before else kv.put_if_absent(key, value))).applied
        elif name in ("put", "remove"):
            await (kv.put(key, value) if name == "put" else kv.remove(key))
        else:
            model[other] = value
            await getattr(kv, name)({key: value, other: value})

    async def calls() -> None:
        writes = [call(*chance.sample(list(model), 2), str(number)) for number in range(150)]
        direct, *readings = (await asyncio.gather(*writes, kv.get_all_direct(model), *map(kv.get, model)))[len(writes) :]
        assert {key: reading.value for key, reading in direct.items()} == model
        assert [reading.value for reading in readings] == list(model.values())

    asyncio.run(calls())
    assert {key: shards.value("kv", key) for key in model} == model


def test_a_burst_on_one_key_waits_for_a_frozen_member_once(open_resilient: Open, grid: GridUnderTest, shards: Shards, key: str):
    resilient = open_resilient()
    kv, attempts = resilient._operations("kv"), []
    owner = resilient.hazelcast.partition_service.get_partition_owner(shards.partition(key))
    (member,) = resilient.hazelcast.cluster_service.get_members(lambda member: member.uuid == owner)
    send = kv._cache.set
    kv._cache.set = lambda *arguments: attempts.append(arguments) or send(*arguments)
    with grid.stalled(f"{member.address.host}:{member.address.port}"):
        with piling_up(resilient):
            puts = [kv.put(key, str(number)) for number in range(100)]
        assert {put.result(PATIENCE) for put in puts} == {throughline.ServedBy.SHARD}
    assert (len(attempts), shards.value("kv", key)) == (1, "99")


def test_waiting_writes_are_bounded_and_a_refused_one_holds_nothing_up(open_resilient: Open, shards: Shards, key: str):
    resilient = open_resilient(write={"queue-limit": 2, "batch-limit": 2})
    kv = resilient._operations("kv")
    with piling_up(resilient):
        kv.remove(key)
        with pytest.raises(throughline.RefusedError, match="VALUE_TYPE"):
            kv.put_all({key: "never", fresh_key(): 1})
        kv.put(key, "first")
        kv.put(key, "second")
        with pytest.raises(throughline.RefusedError, match="OVERLOADED"):
            kv.put(key, "third")
    resilient.close()
    assert shards.value("kv", key) == "second"


@pytest.mark.parametrize("seed", range(20))
def test_writes_start_in_order_and_overlap_only_before_another_of_their_kind(seed: int):
    order, chance = KeyOrder(), random.Random(seed)
    kinds = chance.choices(["put", "remove", None], [6, 2, 1], k=200)
    running: dict[int, Future[None]] = {}
    started, overlaps = [], []

    def begin(number: int, _: Turn) -> Future[None]:
        started.append(number)
        overlaps.extend((other, number) for other in running)
        return succeeded(None) if chance.random() < 0.2 else running.setdefault(number, Future())

    places = list(enumerate(order.enter("key", kind) for kind in kinds))
    for number, place in chance.sample(places, len(places)):
        order.run(place, partial(begin, number))
    while running:
        running.pop(chance.choice(list(running))).set_result(None)
    assert started == list(range(len(kinds)))
    assert overlaps and all(kinds[first] == kinds[second] == kinds[second + 1] is not None for first, second in overlaps)
    assert not order.is_busy("key")


def test_a_get_does_not_wait_until_a_large_put_all_has_reached_its_key():
    order = KeyOrder()
    place = order.enter("key")
    order.prepare(place, lambda _: succeeded("written"))
    assert place.result is None
    assert order.read("key", lambda: succeeded("read")).result(0) == "read"
    assert not order.withdraw(place)
    assert order.start(place).result(0) == "written"
