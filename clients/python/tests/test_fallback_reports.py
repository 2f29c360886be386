"""Members show on their console what this client did past them."""

import asyncio
import json
import time
import urllib.request
from typing import Any

import throughline
from conftest import fresh_key_where
from grid_under_test import GridUnderTest
from hazelcast import HazelcastClient
from patience import PATIENCE
from test_stalled_member import owner
from throughline import ServedBy


def samples(grid: GridUnderTest, since: float) -> list[dict[str, Any]]:
    """Of one member: each hears of everything."""
    url = grid.metrics_urls[0].replace("/metrics", f"/console/grid.json?since={since * 1000:.0f}")
    with urllib.request.urlopen(url, timeout=PATIENCE) as answer:
        figures = json.load(answer)
    return next(member["samples"] for member in figures["members"] if member["address"] == grid.members[0])


def test_fallbacks_and_open_breakers_of_both_kinds_of_map_show(grid: GridUnderTest, client: HazelcastClient):
    begun = time.time()
    stalled = grid.members[1]
    keys = [fresh_key_where(lambda key: owner(client, key) == stalled) for _ in range(16)]
    with throughline.connect(grid.settings_file, grid.members) as resilient:
        kv, awaited = resilient.map("kv"), resilient.async_map("kv")

        async def put_all() -> None:
            assert {await awaited.put(key, "v") for key in keys} == {ServedBy.SHARD}

        with grid.stalled(stalled):
            assert {kv.put(key, "v") for key in keys} == {ServedBy.SHARD}
            asyncio.run(put_all())

        # Nobody asks again, so the breakers stay open.
        deadline = time.monotonic() + PATIENCE
        fallbacks = breakers = 0
        while (fallbacks < 2 * len(keys) or breakers == 0) and time.monotonic() < deadline:
            time.sleep(0.5)
            heard = samples(grid, begun)
            fallbacks = sum(sample["fallbacks"] for sample in heard)
            breakers = max((sample["breakersOpen"] for sample in heard), default=0)
        assert fallbacks >= 2 * len(keys)
        assert breakers > 0
