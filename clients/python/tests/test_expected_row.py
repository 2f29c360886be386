import json
from itertools import product
from pathlib import Path
from typing import Any

import pytest
from throughline.expected_row import matches
from throughline.table_shape import TableColumn


@pytest.mark.parametrize("vector", json.loads((Path(__file__).parents[2] / "vectors" / "equal-fields.json").read_bytes()))
def test_two_spellings_match_only_if_they_are_in_one_group(vector: dict[str, Any]) -> None:
    columns = [TableColumn("a", "a", vector["type"], array=False, writable=True)]
    for left, right in product(vector["groups"], repeat=2):
        for one, other in product(left, right):
            assert matches(columns, f'{{"a": {one}}}', f'{{"a":{other}}}') == (left == right), (one, other)


@pytest.mark.parametrize("expected", ["{}", '{"a":null,"b":null}', "[]", "null"])
def test_a_value_with_other_fields_does_not_match(expected: str) -> None:
    assert not matches([TableColumn("a", "a", "text", array=False, writable=True)], expected, '{"a":null}')
