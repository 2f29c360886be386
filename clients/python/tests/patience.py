"""How long a test waits for something that must happen eventually. The bound only ends a test that hangs."""

import os
import time
from collections.abc import Callable
from typing import Any
from unittest.mock import patch

import pytest
from throughline.failures import Patience

PATIENCE = float(os.environ.get("TESTS_PATIENCE", "180"))


def direct_timeout_only_if(condition: Callable[[str], bool]) -> Any:
    """Within this context, a call outlasts fallback.direct-timeout until the text of its last failure meets the condition."""
    is_over, end = Patience.is_over, time.monotonic() + PATIENCE
    return patch.object(Patience, "is_over", lambda call: is_over(call) and (condition(str(call._last or "")) or time.monotonic() > end))


def no_direct_timeout() -> Any:
    """A context for the calls that must succeed on a client with a short fallback.direct-timeout."""
    return direct_timeout_only_if(lambda _: False)


def latency_bound(seconds: float) -> Any:
    """Runs a test twice. Its parameter `within` is PATIENCE in CI, and this bound where the soak has the machine to itself."""
    timed = pytest.param(seconds, id="timed", marks=[pytest.mark.soak, pytest.mark.latency])
    return pytest.mark.parametrize("within", [pytest.param(PATIENCE, id="patient"), timed])
