"""A stored counter (StoredCounter.java)."""

from throughline.errors import RefusedError
from throughline.lock_format import wrapped
from throughline.lock_register import Register


class AtomicLong:
    """A counter of 64 bits that starts at 0 and overflows as Java's does. Thread-safe.

    A call that returns has taken effect once, durably. One that is interrupted, or raises UnknownOutcomeError, takes effect at most once.
    """

    def __init__(self, register: Register[int]):
        self._register = register

    def get(self) -> int:
        return self.get_and_add(0)

    def set(self, new_value: int) -> None:
        self.get_and_set(new_value)

    def get_and_set(self, new_value: int) -> int:
        new_value = self._long(new_value)
        return self._register.change(lambda _: new_value)

    def compare_and_set(self, expect: int, update: int) -> bool:
        expect, update = self._long(expect), self._long(update)
        return self._register.change(lambda value: update if value == expect else value) == expect

    def get_and_add(self, delta: int) -> int:
        delta = self._long(delta)
        return self._register.change(lambda value: wrapped(value + delta))

    def add_and_get(self, delta: int) -> int:
        return wrapped(self.get_and_add(delta) + delta)

    def get_and_increment(self) -> int:
        return self.get_and_add(1)

    def increment_and_get(self) -> int:
        return self.add_and_get(1)

    def get_and_decrement(self) -> int:
        return self.get_and_add(-1)

    def decrement_and_get(self) -> int:
        return self.add_and_get(-1)

    def destroy(self) -> None:
        """Sets the counter to 0."""
        self.set(0)

    def _long(self, number: int) -> int:
        if not isinstance(number, int) or isinstance(number, bool):
            raise RefusedError("VALUE_TYPE", f"{self._register.key!r} takes an int, not {type(number).__name__}.")
        if number != wrapped(number):
            raise RefusedError("VALUE_TYPE", f"{self._register.key!r} takes numbers from -2**63 to 2**63 - 1.")
        return int(number)  # A subclass, such as an IntEnum, may print as a name.
