"""Asks one shard for its routes, so that even an idle client knows the new shards before the old ones are gone."""

import threading
from collections.abc import Callable
from contextlib import suppress

from psycopg_pool import PoolClosed

from throughline.periodic_task import PeriodicTask
from throughline.routes import Placement
from throughline.shard import DirectShard

_EVERY_SECONDS = 2


class RoutesWatch:
    """Each shard has its own thread, because a silent one must not hold up the others. Nothing is sent before "shards enable"."""

    def __init__(self, shard: DirectShard, enabled: threading.Event, hear: Callable[[DirectShard, Placement], None]):
        self._shard = shard
        self._enabled = enabled
        self._hear = hear
        self._woken = threading.Event()
        self._thread = threading.Thread(target=self._run, name=f"throughline-{shard.name}-routes", daemon=True)
        self._thread.start()

    def wake(self) -> None:
        self._woken.set()

    def _run(self) -> None:
        last = None
        task = PeriodicTask(f"reads the routes of {self._shard.name}", ends_with=(PoolClosed,))
        with suppress(PoolClosed):
            while not self._shard.is_retired:
                self._woken.wait(_EVERY_SECONDS)
                self._woken.clear()
                with task:
                    if not self._enabled.is_set():
                        self._shard.replace_ended_session()
                    elif last := self._shard.read_routes(last):
                        self._hear(self._shard, last)

    def await_end(self, seconds: float) -> None:
        """The watch ends when its shard has been closed."""
        self.wake()
        self._thread.join(seconds)
