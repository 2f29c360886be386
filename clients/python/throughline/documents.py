"""A dict or a list as the value of a JSON map."""

import json

from hazelcast.core import HazelcastJsonValue

from throughline.exact_numbers import exact_text
from throughline.rows import InvalidRow


class Document(HazelcastJsonValue):
    """It has the text that HazelcastJsonValue gives the same object. The application has not chosen that text, so any spelling equals it."""

    def is_spelt_by(self, stored: object) -> bool:
        try:
            return isinstance(stored, HazelcastJsonValue) and _usual_text(stored) == _usual_text(self)
        except ValueError:  # Python refuses to read a very long number.
            return False


def as_document(value: object, is_row: bool = False) -> object:
    """Returns any other value as it is. Raises InvalidRow."""
    if not isinstance(value, (dict, list)):
        return value
    try:
        return Document(
            exact_text(value) if is_row else json.dumps(value, allow_nan=False)
        )
    except TypeError as error:
        raise InvalidRow("VALUE_TYPE", f"the value cannot be written as JSON: {error}") from None
    except (ValueError, RecursionError) as error:
        raise InvalidRow("VALUE_JSON_INVALID", f"the value cannot be written as JSON: {error}") from None


def _usual_text(value: HazelcastJsonValue) -> str:
    """Python's == would take true for 1."""
    return json.dumps(value.loads(), sort_keys=True)
