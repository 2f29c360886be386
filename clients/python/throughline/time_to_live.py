"""An entry's time to live, as the milliseconds that are stored with its row. TimeToLive.java has the same rules."""

from datetime import timedelta

# Seconds or a timedelta; None for a permanent entry.
Ttl = float | timedelta | None

PERMANENT = 0

# Hazelcast keeps whole seconds in 32 bits, of which the largest number stands for no end. That is about 68 years.
_ENDLESS_SECONDS = 2**31 - 1


def millis(ttl: float | timedelta) -> int:
    """Takes seconds. Raises ValueError for zero or less, which a computed time that has run out would be."""
    seconds = ttl.total_seconds() if isinstance(ttl, timedelta) else ttl
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)):
        raise TypeError(f"ttl is a {type(ttl).__name__}; give a number of seconds, or a timedelta")
    if not seconds > 0:
        raise ValueError(f"ttl is {ttl}, and must be positive. Leave it out for a permanent entry")
    return PERMANENT if seconds >= _ENDLESS_SECONDS else max(1, round(seconds * 1000))
