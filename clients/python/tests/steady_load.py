"""Puts and gets at a given rate, whether or not the earlier ones have ended."""

import asyncio
import math
import random
import threading
import time
from collections import Counter
from dataclasses import dataclass
from typing import NamedTuple

import throughline
from throughline import ServedBy

KEYS = 100_000
VALUE = "v" * 200

# The load shares its processor with the client. It can only outrun the client if it begins many calls before it takes any answer.
_BURST = 10_000


class Call(NamedTuple):
    """The outcome is the way that served the call, or its error. Of its seconds, `late` had passed before the load could begin it."""

    is_put: bool
    due: float
    late: float
    seconds: float
    outcome: ServedBy | str


@dataclass(frozen=True)
class Period:
    """The calls that were due in some seconds."""

    calls: list[Call]
    seconds: float

    @property
    def failures(self) -> dict[str, int]:
        return dict(Counter(call.outcome for call in self.calls if isinstance(call.outcome, str)))

    @property
    def puts(self) -> list[Call]:
        return [call for call in self.calls if call.is_put and isinstance(call.outcome, ServedBy)]

    def put_seconds(self, share: float) -> float:
        ordered = sorted(call.seconds for call in self.puts)
        return ordered[math.ceil(share * len(ordered)) - 1]

    @property
    def direct_share(self) -> float:
        return sum(call.outcome is ServedBy.SHARD for call in self.puts) / len(self.puts)

    def __str__(self) -> str:
        times = "/".join(f"{1000 * self.put_seconds(share):.0f}" for share in (0.5, 0.99, 1))
        rate = len(self.puts) / self.seconds
        late = max(call.late for call in self.calls)
        return (
            f"{self.seconds:.0f} s, {rate:.0f} puts/s, p50/p99/max {times} ms, begun up to {1000 * late:.0f} ms late,"
            f" {self.direct_share:.0%} direct, failed: {self.failures}"
        )


class SteadyLoad:
    """A call's time counts from when it was due, so a client that falls behind cannot hide it."""

    def __init__(self, map: throughline.AsyncResilientMap[str]):
        self._map = map
        self._random = random.Random(1)
        self._calls: list[Call] = []
        self._under_way: dict[asyncio.Task[None], float] = {}
        self._schedule = (0.0, 0.0)
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()
        self._closed = False
        self._pacing = asyncio.run_coroutine_threadsafe(self._pace(), self._loop)

    def highest_rate(self, seconds: float) -> float:
        """Returns the puts a second, with as many gets, of 256 callers that wait for each answer."""

        async def caller(until: float) -> None:
            while time.monotonic() < until:
                await self._call(True, time.monotonic())
                await self._call(False, time.monotonic())

        async def callers(until: float) -> None:
            await asyncio.gather(*(caller(until) for _ in range(256)))

        begun = time.monotonic()
        asyncio.run_coroutine_threadsafe(callers(begun + seconds), self._loop).result()
        period = self.between(begun, begun + seconds)
        print(f"256 callers: {period}")
        return len(period.puts) / seconds

    def set_rate(self, puts_a_second: float) -> None:
        self._schedule = (time.monotonic(), 2 * puts_a_second)

    def between(self, begin: float, end: float) -> Period:
        """Waits until the calls of that time have ended."""
        while time.monotonic() < end + 0.5 or min(self._under_way.copy().values(), default=end) < end:
            time.sleep(0.1)
        return Period([call for call in self._calls.copy() if begin <= call.due < end], end - begin)

    def close(self) -> None:
        self._closed = True
        self._pacing.result()
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    async def _pace(self) -> None:
        schedule, sent = self._schedule, 0
        while not self._closed:
            if schedule is not self._schedule:
                schedule, sent = self._schedule, 0
            begun, rate = schedule
            late = int((time.monotonic() - begun) * rate) - sent
            for _ in range(min(late, _BURST)):
                due = begun + sent / rate
                task = self._loop.create_task(self._call(sent % 2 == 0, due))
                self._under_way[task] = due
                task.add_done_callback(self._under_way.pop)
                sent += 1
            await asyncio.sleep(0 if late > _BURST else 0.005)
        await asyncio.gather(*self._under_way)

    async def _call(self, is_put: bool, due: float) -> None:
        key = f"key-{self._random.randrange(KEYS)}"
        late = time.monotonic() - due
        outcome: ServedBy | str
        try:
            outcome = await self._map.put(key, VALUE) if is_put else (await self._map.get(key)).served_by
        except throughline.ThroughlineError as error:
            outcome = f"{error.outcome} {error.code}"
        self._calls.append(Call(is_put, due, late, time.monotonic() - due, outcome))
