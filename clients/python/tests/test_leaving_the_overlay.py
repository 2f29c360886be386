"""A key is read from the cache again after it was read from its shard."""

import time

from conftest import fresh_key
from patience import PATIENCE
from throughline import ServedBy


def test_a_read_does_not_go_back_to_an_older_value(open_resilient, kv, key):
    resilient = open_resilient(fallback={"cache-timeout": "30s", "overlay": "3s"}).map("kv")
    resilient.get(fresh_key())
    kv.set(key, "new")
    kv.put_transient(key, "old")
    # A condition that fails puts its key into the overlay, and evicts nothing.
    assert not resilient.put_if_absent(key, "other").applied

    deadline = time.monotonic() + PATIENCE
    while (reading := resilient.get(key)).served_by != ServedBy.CACHE:
        assert time.monotonic() < deadline
        time.sleep(0.1)
    assert reading.value == "new"
