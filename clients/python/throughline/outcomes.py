"""What an operation ends in when it was done."""

from dataclasses import dataclass
from enum import Enum
from typing import cast

from throughline.errors import ThroughlineError


class ServedBy(Enum):
    """Which of the two ways an operation went."""

    CACHE = "cache"
    SHARD = "shard"


@dataclass(frozen=True)
class Reading[V]:
    """What a key has. It is false if the key is absent, and true for any value, also an empty one.

    Attributes:
        value: None where the key is absent.
    """

    value: V | None
    served_by: ServedBy

    def __bool__(self) -> bool:
        return self.value is not None


@dataclass(frozen=True)
class Decision[V]:
    """What the shard made of a conditional write. It is true if the write was applied.

    Attributes:
        applied: whether it was written.
        current: the value that stood in its way; None where it was written, or where there was none.
    """

    applied: bool
    current: V | None

    def __bool__(self) -> bool:
        return self.applied

    @property
    def served_by(self) -> ServedBy:
        return ServedBy.SHARD


@dataclass(frozen=True)
class Outcome[R]:
    """What became of one key in ``put_each`` or ``get_each``. It is false if the key has failed.

    Attributes:
        answer: what ``put`` or ``get`` returns; None where it failed.
        error: what it raises, a RefusedError or an UnknownOutcomeError; None where it is done.
    """

    answer: R | None
    error: ThroughlineError | None

    def __bool__(self) -> bool:
        return self.error is None

    def or_raise(self) -> R:
        """The answer, or else the error."""
        if self.error is not None:
            raise self.error
        return cast(R, self.answer)
