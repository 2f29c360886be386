"""Throughline's resilient map: what the cache doesn't answer in time is written to, or read from, its shard.

    grid = throughline.connect("throughline.yaml", ["127.0.0.1:5701"])
    kv = grid.map("kv")
    kv.put("hello", "world")
"""

from throughline.aio import AsyncResilientMap
from throughline.atomic_long import AtomicLong
from throughline.composite_keys import composite_key
from throughline.errors import RefusedError, SettingsError, ThroughlineError, UnknownOutcomeError
from throughline.fenced_lock import FencedLock
from throughline.grid import SERIALIZERS, ResilientGrid, connect
from throughline.locks import LocksAndCounters
from throughline.near_cache import near_cache_options
from throughline.outcomes import Decision, Outcome, Reading, ServedBy
from throughline.resilient_map import ResilientMap

__all__ = [
    "SERIALIZERS",
    "AsyncResilientMap",
    "AtomicLong",
    "Decision",
    "FencedLock",
    "LocksAndCounters",
    "Outcome",
    "Reading",
    "RefusedError",
    "ResilientGrid",
    "ResilientMap",
    "ServedBy",
    "SettingsError",
    "ThroughlineError",
    "UnknownOutcomeError",
    "composite_key",
    "connect",
    "near_cache_options",
]
