"""The settings with which a Near Cache keeps the bounds of docs/guides/clients.md#near-caches, and the label that declares them."""

import copy
from collections.abc import Iterable
from typing import Any

from hazelcast.config import InMemoryFormat, NearCacheConfig

from throughline.errors import SettingsError
from throughline.map_patterns import matches

_TTL_SECONDS = 5
_LABEL = "throughline-near-cache:"


def near_cache_options(maps: Iterable[str], **hazelcast_options: Any) -> dict[str, Any]:
    """Returns the given options of a HazelcastClient, with the supported Near Cache and its label added for each map.

    This weakens the promise that every client reads the latest write (docs/guides/clients.md#near-caches). If ``near_caches`` has settings for
    a map already, its size and eviction settings stay, and so does a time to live under 5 s. Raises SettingsError for a pattern.
    """
    near_caches = dict(hazelcast_options.get("near_caches") or {})
    labels = copy.copy(hazelcast_options.get("labels") or [])
    if not isinstance(labels, list):
        raise TypeError("labels must be a list")
    # One name is an iterable as well, of characters.
    for name in [maps] if isinstance(maps, str) else maps:
        if "*" in name:
            raise SettingsError(
                f"cannot turn on a Near Cache for '{name}', because Hazelcast's Python client finds the settings in near_caches"
                " only by a map's exact name. Name each map instead of a pattern."
            )
        near_caches[name] = _supported(near_caches.get(name, {}))
        if _LABEL + name not in labels:
            labels.append(_LABEL + name)
    return {**hazelcast_options, "near_caches": near_caches, "labels": labels}


def _supported(given: NearCacheConfig | dict[str, Any]) -> NearCacheConfig:
    settings = NearCacheConfig.from_dict(given) if isinstance(given, dict) else copy.copy(given)
    if not _ends_in_time(settings.time_to_live):
        settings.time_to_live = _TTL_SECONDS
    settings.invalidate_on_change = True
    settings.in_memory_format = InMemoryFormat.BINARY
    return settings


def _ends_in_time(time_to_live: float | None) -> bool:
    return time_to_live is not None and 0 < time_to_live <= _TTL_SECONDS


def is_declared(labels: Iterable[str], name: str) -> bool:
    """A label may hold a pattern, as it may for the members."""
    return any(label.startswith(_LABEL) and matches(label.removeprefix(_LABEL), name) for label in labels)


def check(name: str, settings: NearCacheConfig, overlay: float) -> None:
    """Raises SettingsError with each setting that the resilient map does not support. The overlay is in seconds."""
    faults = []
    ttl = settings.time_to_live
    if not _ends_in_time(ttl):
        faults.append(
            f"time_to_live is {ttl} and should be above 0 and at most {_TTL_SECONDS}: only that expires an entry whose"
            " invalidation was lost"
        )
    elif ttl is not None and ttl > overlay:
        faults.append(
            f"time_to_live is {ttl} and should be at most fallback.overlay, which is {overlay:g} s: an old entry could"
            " outlast this client's direct write"
        )
    if not settings.invalidate_on_change:
        faults.append("invalidate_on_change is False and should be True: the writes of others would stay unseen")
    if settings.in_memory_format != InMemoryFormat.BINARY:
        faults.append(
            "in_memory_format is OBJECT and should be BINARY: a caller that changes a value would change what others read"
        )
    if faults:
        raise SettingsError(f"the resilient map cannot use the Near Cache of {name}: {'; '.join(faults)}")
