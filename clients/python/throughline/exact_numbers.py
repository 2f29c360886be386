"""Lets the numbers of a user's row keep all their digits from a get to a put."""

import json
from decimal import Decimal
from functools import partial
from typing import Any

from hazelcast.core import HazelcastJsonValue

_ENCODER = json.JSONEncoder(allow_nan=False)


class LongNumber(float):
    """A number with more digits than a float holds. It computes as the nearest float, and prints with all its digits."""

    def __init__(self, text: str):
        self._text = str(text)

    def __repr__(self) -> str:
        return self._text


def loading_exactly(row: HazelcastJsonValue) -> HazelcastJsonValue:
    """Replaces the method of this one object, because Hazelcast's client would pickle an instance of a subclass."""
    vars(row)["loads"] = partial(json.loads, row.to_string(), parse_float=_number)
    return row


def _number(text: str) -> float:
    nearest = float(text)
    try:
        return (
            nearest
            if repr(nearest) == text or Decimal(repr(nearest)) == Decimal(text)
            else LongNumber(text)
        )
    except ArithmeticError:  # The exponent is beyond those of a Decimal.
        return LongNumber(text)


def exact_text(value: Any) -> str:
    """As json.dumps, which cannot be told how to write a number."""
    if isinstance(value, LongNumber) or (
        isinstance(value, Decimal) and value.is_finite()
    ):
        return str(value)
    if isinstance(value, dict):
        return (
            "{"
            + ", ".join(
                [_name(name) + exact_text(each) for name, each in value.items()]
            )
            + "}"
        )
    if isinstance(value, (list, tuple)):
        return "[" + ", ".join([exact_text(each) for each in value]) + "]"
    return _ENCODER.encode(value)


def _name(name: Any) -> str:
    """Returns the name with its colon. The encoder knows which other types than str it takes as names."""
    return (
        _ENCODER.encode(name) + ": "
        if isinstance(name, str)
        else _ENCODER.encode({name: 0})[1:-2]
    )
