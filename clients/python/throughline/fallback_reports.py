"""Tells the members how often this client went past them, for their console: they don't hear of it otherwise."""

import logging
import threading
import uuid

from hazelcast.client import HazelcastClient
from hazelcast.errors import HazelcastError
from hazelcast.proxy.topic import Topic

from throughline.fallbacks import Fallbacks
from throughline.periodic_task import PeriodicTask

EVERY_SECONDS = 5.0

# Each member listens to it.
_TOPIC = "throughline-fallbacks"

_log = logging.getLogger("throughline")


class FallbackReports:
    """Says nothing while there is nothing to say.

    On a thread of its own: with members that are stalled it may wait for minutes, and then it alone.
    """

    def __init__(self, client: HazelcastClient, fallbacks: Fallbacks):
        self._client = client
        self._fallbacks = fallbacks
        self._id = uuid.uuid4()
        self._told = 0
        self._closed = threading.Event()
        threading.Thread(target=self._run, name="throughline-report", daemon=True).start()

    def close(self) -> None:
        """Returns at once."""
        self._closed.set()

    def _run(self) -> None:
        task = PeriodicTask("reports fallbacks to the members")
        while not self._closed.wait(EVERY_SECONDS):
            with task:
                try:
                    self._tell()
                except (HazelcastError, OSError):
                    _log.debug("no member heard of the fallbacks", exc_info=True)

    def _tell(self) -> None:
        fallbacks = self._fallbacks.timings.from_shards
        breakers = self._fallbacks.breakers.open
        if fallbacks > self._told or breakers > 0:
            topic: Topic[str] = self._client.get_topic(_TOPIC)
            topic.publish(f"{self._id} {fallbacks} {breakers}").result()
            self._told = fallbacks
