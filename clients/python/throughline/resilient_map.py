"""The map whose operations block."""

from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future
from functools import partial

from throughline import main_thread
from throughline.map_operations import MapOperations
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.settings import KeyFormat
from throughline.time_to_live import Ttl


class ResilientMap[V]:
    """A map of the grid that a slow or lost member doesn't hold up.

    The map's key-format decides whether keys are ``str`` (1 to 512 bytes), ``int`` or ``uuid.UUID``. Its value-format decides
    whether values are ``str``, ``HazelcastJsonValue`` or ``bytes``. A JSON map also takes a ``dict`` or a ``list``. The format
    ``any`` takes every object that Hazelcast's client can serialize, and compares keys and values by their serialized bytes.
    The type parameter is that of the values. Thread-safe.

    Every operation raises :class:`~throughline.RefusedError` where nothing was stored, and a write
    :class:`~throughline.UnknownOutcomeError` where it may be stored, now or later.
    """

    def __init__(self, operations: MapOperations[V]):
        self._operations = operations
        self._pickles_keys = operations.settings.key_format is KeyFormat.ANY
        self._sent = operations.for_stand_in

    @property
    def name(self) -> str:
        return self._operations.settings.name

    def put(self, key: object, value: V, ttl: Ttl = None) -> ServedBy:
        """When this returns, the value is on a quorum of its shard.

        The entry expires after ``ttl``, which is a positive number of seconds or a ``timedelta``, and needs a map with
        ``entry-ttl: row``. Without it, the entry is permanent, unless a plain map has a time to live of its own.
        """
        return self._call(self._operations.put, key, self._sent(value), ttl)

    def get(self, key: object) -> Reading[V]:
        """What was written last, by this client at least; by others at most one time to live ago."""
        return self._call(self._operations.get, key)

    def remove(self, key: object) -> ServedBy:
        """Straight at the shard, whether or not there is such a key."""
        return self._call(self._operations.remove, key)

    def put_if_absent(self, key: object, value: V, ttl: Ttl = None) -> Decision[V]:
        """The shard decides, not what the cache holds. It takes ``ttl`` as put does."""
        return self._call(self._operations.put_if_absent, key, self._sent(value), ttl)

    def replace(self, key: object, expected: V, value: V) -> Decision[V]:
        """The shard decides, not the cache. It compares rows of your own table, a dict and a list by their fields, and other values byte for byte."""
        return self._call(self._operations.replace, key, self._sent(expected), self._sent(value))

    def put_all[K](self, entries: Mapping[K, V]) -> dict[K, ServedBy]:
        """Each entry on its own way, side by side; no transaction.

        Ends when all have ended. It is refused only if nothing was stored. Otherwise its error lists the keys.
        """
        return self._call(self._operations.put_all, self._all_sent(entries))

    def put_all_direct[K](self, entries: Mapping[K, V]) -> dict[K, ServedBy]:
        """As put_all, but straight to the shards, which is much faster.

        On a map with interceptors, the entries go through the members.
        """
        return self._call(self._operations.put_all_direct, self._all_sent(entries))

    def get_all[K](self, keys: Iterable[K]) -> dict[K, Reading[V]]:
        """A reading for each key, of None where it is absent."""
        return self._call(self._operations.get_all, list(keys))

    def get_all_direct[K](self, keys: Iterable[K]) -> dict[K, Reading[V]]:
        """As get_all, but straight from the shards. It does not wait for a transaction's lock.

        On a map with interceptors, the values come from the members.
        """
        return self._call(self._operations.get_all_direct, list(keys))

    def put_each[K](self, entries: Mapping[K, V]) -> dict[K, Outcome[ServedBy]]:
        """As put_all, and tells for each key what became of it.

        Raises for none: what can't be a row is refused, and the others are written.
        """
        return self._call(self._operations.put_each, self._all_sent(entries))

    def get_each[K](self, keys: Iterable[K]) -> dict[K, Outcome[Reading[V]]]:
        """As get_all, and tells for each key what became of it."""
        return self._call(self._operations.get_each, list(keys))

    def _all_sent[K](self, entries: Mapping[K, V]) -> dict[K, object]:
        return {key: self._sent(value) for key, value in dict(entries).items()}

    def _call[R](self, operation: Callable[..., Future[R]], *arguments: object) -> R:
        fallbacks = self._operations.fallbacks
        fallbacks.refuse_if_forked()
        # A blocking call must not overtake the asynchronous calls that its thread has made before.
        fallbacks.admission.begin_all()
        if self._pickles_keys and main_thread.is_current() and main_thread.is_importing():
            main_thread.catch_up()
            return operation(*arguments).result()
        return main_thread.result_of(partial(operation, *arguments))

    def __repr__(self) -> str:
        return f"ResilientMap({self.name!r})"
