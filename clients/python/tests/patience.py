"""How long a test waits for something that must happen eventually. The bound only ends a test that hangs."""

import os
from typing import Any

import pytest

PATIENCE = float(os.environ.get("TESTS_PATIENCE", "180"))


def latency_bound(seconds: float) -> Any:
    """Runs a test twice. Its parameter `within` is PATIENCE in CI, and this bound where the soak has the machine to itself."""
    timed = pytest.param(seconds, id="timed", marks=[pytest.mark.soak, pytest.mark.latency])
    return pytest.mark.parametrize("within", [pytest.param(PATIENCE, id="patient"), timed])
