"""The ids by which a row recognises an operation that it has taken already."""

import os
import random

from throughline.statements import Kind

# The system seeds it. Asking the system for each id would give up the GIL in every write.
_ids = random.Random()

# A row would take a forked process's write for a repetition if it had the id of its parent's.
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_ids.seed)


def new_id(kind: Kind) -> int:
    """The id is odd if a condition decides, because only a write without one overwrites whatever came before it."""
    bits = _ids.getrandbits(63)
    return bits | 1 if kind.conditional else bits & ~1
