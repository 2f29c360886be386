"""A grid as an application uses it that must not wait for a slow member."""

# Annotations stay text here, or inspect.signature would fail on CollectorRegistry, which only type checkers import.
from __future__ import annotations

import sys
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from os import PathLike
from types import TracebackType
from typing import TYPE_CHECKING, Any, Self

from hazelcast.client import HazelcastClient
from hazelcast.errors import HazelcastError, SplitBrainProtectionError
from hazelcast.proxy.map import Map
from hazelcast.serialization.api import StreamSerializer

from throughline import main_thread
from throughline.aio import AsyncResilientMap
from throughline.attempt import AttemptEnvelope, AttemptSerializer
from throughline.errors import RefusedError, SettingsError
from throughline.fallback_reports import FallbackReports
from throughline.fallbacks import Fallbacks
from throughline.login import Login, is_foreign_login, reaches_members
from throughline.map_operations import MapOperations
from throughline.member_answer import MemberAnswer
from throughline.member_tls import with_tls
from throughline.member_wait import MemberWait
from throughline.near_cache import near_cache_options
from throughline.resilient_map import ResilientMap
from throughline.routes import Placement
from throughline.serialization import Serialization
from throughline.settings import Settings
from throughline.shard_map import first_routes
from throughline.table_lookup import look_up

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry

# What a HazelcastClient has to be given as custom_serializers.
SERIALIZERS: dict[type[Any], type[StreamSerializer]] = {AttemptEnvelope: AttemptSerializer}

# A member that keeps a map in memory refuses to say whether this key is locked (StorageQuestion.java).
_STORAGE_QUESTION = "throughline.is-stored"


def connect(
    throughline_yaml: str | PathLike[str],
    cluster_members: Sequence[str],
    cluster_name: str = "throughline",
    registry: CollectorRegistry | None = None,
    near_cached_maps: Sequence[str] = (),
    timeout: float | None = None,
    **hazelcast_options: Any,
) -> ResilientGrid:
    """Makes a Hazelcast client as config/hazelcast-client.yaml has it, and opens the grid with it.

    Takes the members' own throughline.yaml, the addresses of one member or more, and whatever else a HazelcastClient does.
    Raises SettingsError. In a registry of prometheus_client, such as its REGISTRY, it registers its metrics.

    It waits until it has reached a member, and logs a warning with the reason from time to time. If `timeout` is given, it raises
    TimeoutError after so many seconds. The option async_start has no effect.

    The maps in near_cached_maps get a Near Cache, so this client sees the writes of others to them a little later
    (:func:`near_cache_options`).

    On a secure grid, give creds_username, creds_password and ssl_cafile. The same login is used at the shards, and RefusedError is
    raised if they refuse it. A login switches TLS on, unless ssl_enabled=False is given.
    """
    # One address is a sequence as well, of characters, and would be waited for without end.
    members = [cluster_members] if isinstance(cluster_members, str) else list(cluster_members)
    wait = MemberWait(members, cluster_name)
    return wait.run(lambda: _connect(throughline_yaml, members, wait, registry, near_cached_maps, hazelcast_options), timeout)


def _connect(
    throughline_yaml: str | PathLike[str],
    members: Sequence[str],
    wait: MemberWait,
    registry: CollectorRegistry | None,
    near_cached_maps: Sequence[str],
    hazelcast_options: dict[str, Any],
) -> ResilientGrid:
    login = Login.given(hazelcast_options.get("creds_username"), hazelcast_options.get("creds_password"))
    settings = Settings.read(throughline_yaml, login)
    if login and (settings.security_mode or "ssl_cafile" in hazelcast_options):
        hazelcast_options = with_tls(hazelcast_options, members)
    elif settings.security_mode == "require":
        # Hazelcast's client would try for ever.
        raise RefusedError("ACCESS_DENIED", "this grid needs a login. Give connect creds_username, creds_password and ssl_cafile.")
    # If the file has no block security, only the members can tell whether a login is a role at the shards.
    routes = None if login and not settings.security_mode else first_routes(settings)
    options: dict[str, Any] = {
        # Backups acknowledge to the owner: a backup that this client isn't connected to yet can't answer it.
        "backup_ack_to_client_enabled": False,
        "heartbeat_interval": 1,
        "heartbeat_timeout": 8,
        "connection_timeout": 2,
        # By default the pause between tries to reconnect grows to 30 s, and puts would bypass restarted members for as long.
        "retry_max_backoff": 2,
        **near_cache_options(near_cached_maps, **hazelcast_options),
        # The grid cannot open before a member has answered.
        "async_start": False,
    }
    serializers = {**options.pop("custom_serializers", {}), **SERIALIZERS}
    client = wait.client(custom_serializers=serializers, **options)
    try:
        if routes is None:
            settings = _settings_of(client, throughline_yaml)
            routes = first_routes(settings)
        return ResilientGrid(settings, client, routes, owns_client=True, registry=registry)
    except BaseException:
        client.shutdown()
        raise


def _settings_of(client: HazelcastClient, file: str | PathLike[str]) -> Settings:
    """The file alone does not decide on the role, because an old copy of it must not lend a reader the members' role."""
    settings = Settings.read(file, Login.of(client))
    return Settings.read(file) if settings.own_login and not settings.security_mode and is_foreign_login(client) else settings


def _register(fallbacks: Fallbacks, registry: CollectorRegistry) -> Callable[[], None]:
    # Applications without metrics need not have what this needs.
    from throughline.metrics import ClientMetrics

    metrics = ClientMetrics(fallbacks)
    registry.register(metrics)
    return lambda: registry.unregister(metrics)


def _require_stored(proxy: Map[Any, Any]) -> None:
    """On a drop-in grid, the application's settings can keep a map in memory, where no member would read a direct write."""
    try:
        # A member checks its majority only after it has found the map stored.
        with suppress(SplitBrainProtectionError):
            proxy.is_locked(_STORAGE_QUESTION).result()
    except HazelcastError as error:
        answer = MemberAnswer.of(error)
        if answer.code == "ENVELOPE_INVALID":
            raise SettingsError(answer.story) from error
        raise


class ResilientGrid:
    """One for an application: its connections, breakers and overlays are shared by all its maps.

    Made by :func:`connect` or :meth:`open`. Thread-safe; to be closed.
    """

    def __init__(
        self,
        settings: Settings,
        client: HazelcastClient,
        routes: Placement,
        owns_client: bool,
        registry: CollectorRegistry | None = None,
    ):
        self._serialization = Serialization(client)
        if not self._serialization.is_big_endian:
            raise SettingsError(
                "the Hazelcast client serializes in little-endian order, so its keys would be written to the wrong shards."
                " Remove is_big_endian=False from its configuration."
            )
        count = client.partition_service.get_partition_count()
        if count != settings.partitions:
            raise SettingsError(f"{settings.file}: partitions is {settings.partitions}, and the members have {count}")
        self._settings = settings
        self._client = client
        self._owns_client = owns_client
        self._fallbacks = Fallbacks(settings, client.partition_service, routes, lambda: reaches_members(client))
        self._maps: dict[str, MapOperations[Any]] = {}
        self._lock = threading.Lock()
        try:
            for name, declared in settings.maps.items():
                if not declared.shares_table and not declared.user_table and self._fallbacks.rights.may_read(declared):
                    # A member may know better. Its denial is raised when the application asks for the map.
                    with suppress(RefusedError):
                        self._operations(name)
            self._withdraw_metrics = _register(self._fallbacks, registry) if registry else lambda: None
        except BaseException:
            # Such as a registry with the metrics of another grid. Nobody else could end its threads.
            self._fallbacks.close()
            raise
        self._reports = FallbackReports(client, self._fallbacks)

    @staticmethod
    def open(
        hazelcast: HazelcastClient,
        throughline_yaml: str | PathLike[str],
        registry: CollectorRegistry | None = None,
    ) -> ResilientGrid:
        """With a client of the application's own, made with ``custom_serializers=throughline.SERIALIZERS``.

        It stays the application's to shut down. Raises SettingsError. The registry is as in :func:`connect`.
        If the client was made with async_start, this waits until it has reached a member.
        """
        wait = MemberWait(hazelcast._config.cluster_members, hazelcast._config.cluster_name)

        def open() -> ResilientGrid:
            wait.until_started(hazelcast)
            settings = _settings_of(hazelcast, throughline_yaml)
            return ResilientGrid(settings, hazelcast, first_routes(settings), owns_client=False, registry=registry)

        return wait.run(open, None)

    @property
    def hazelcast(self) -> HazelcastClient:
        """The client beneath, for all that is not a resilient map. Raises RefusedError in a forked process."""
        self._fallbacks.refuse_if_forked()
        return self._client

    def map(self, name: str) -> ResilientMap[Any]:
        """Raises SettingsError for a map that throughline.yaml doesn't declare, that the members keep in memory, or whose declared Near
        Cache is not supported.

        The first call for a map of a pattern waits for a member, which creates the map. The first call for a map on a table
        of yours also asks its shard for the table's columns. Raises RefusedError if the client's user may not read the map.
        """
        return ResilientMap(self._operations(name))

    def async_map(self, name: str) -> AsyncResilientMap[Any]:
        """As :meth:`map`, for asyncio."""
        return AsyncResilientMap(self._operations(name))

    def _operations(self, name: str) -> MapOperations[Any]:
        if name not in self._maps:
            self._fallbacks.refuse_if_forked()
            main_thread.blocking(lambda: self._open_map(name))
        return self._maps[name]

    def _open_map(self, name: str) -> None:
        settings = self._settings.map(name)
        if settings.user_table:
            if self._settings.own_login:
                self._proxy(name)  # A table is not looked up for a user who may not read it.
            settings = look_up(self._settings, settings, settings.user_table)
            self._fallbacks.rights.include(settings)
        proxy = self._proxy(name)
        if settings.plain and settings.shares_table and self._settings.patterns.winner(name) == "*":
            _require_stored(proxy)
        # A map must have one overlay, or this client could miss its own writes.
        with self._lock:
            if name not in self._maps:
                self._maps[name] = MapOperations(self._fallbacks, settings, proxy, self._serialization)

    def _proxy(self, name: str) -> Map[Any, Any]:
        try:
            return self._client.get_map(name)
        except HazelcastError as error:
            answer = MemberAnswer.of(error)
            if answer.is_denial:
                raise answer.refusal() from error
            raise

    def close(self) -> None:
        """Ends what is under way at the shards, then closes every connection. In a forked process it does nothing."""
        # A __del__ can call this while Python is being finalized, when the threads that it would wait for run no more.
        if not self._fallbacks.is_forked and not sys.is_finalizing():
            self._fallbacks.admission.begin_all()
            main_thread.blocking(self._close)

    def _close(self) -> None:
        self._fallbacks.finish_waiting_calls()
        self._reports.close()
        try:
            self._fallbacks.close()  # The last evictions need the client.
        finally:
            if self._owns_client:
                self._client.shutdown()
        withdraw, self._withdraw_metrics = self._withdraw_metrics, lambda: None
        withdraw()

    def __enter__(self) -> Self:
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self.close()
